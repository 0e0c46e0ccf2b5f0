using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Notifies the users of one direct conversation when an event changes their lists of rooms without changing a
/// membership.
/// </summary>
/// <remarks>
/// It belongs to the conversation's actor, and may be used only while that actor handles a message. Leaving a
/// conversation only hides it, and is not an event. So the database is queried for users who have hidden it: at the
/// first message after the actor starts, and at the first after a leave. Other messages need no query. The end of a
/// streamed message counts as a message.
/// </remarks>
internal sealed class ConversationNotices(string room, RoomActorSetup setup, JournalStore store)
{
    /// <summary>
    /// For each user who left since the last message, the sequence number of the room's newest event at that time. The
    /// database query may miss these users, because the node that handled the leave may still be writing the row that
    /// hides the conversation.
    /// </summary>
    private readonly Dictionary<string, long> _leftAt = new(StringComparer.Ordinal);
    private bool _mayBeHidden = true;

    /// <summary>Whether a page has shown the conversation, which hides a new one from the other user.</summary>
    private bool _isVisited;

    /// <summary>Creates an instance; null for a room that is not a direct conversation.</summary>
    public static ConversationNotices? Of(string room, RoomActorSetup setup, JournalStore store) =>
        RoomKey.KindOf(room) == RoomKind.Direct ? new(room, setup, store) : null;

    /// <summary>
    /// Called after the room has decided on a command. <paramref name="head"/> is the room's newest event.
    /// </summary>
    public void OnDecided(RoomCommand command, long head)
    {
        _isVisited |= command is JoinCommand { CreatesUnowned: true };
        if (command is LeaveCommand && RoomKey.IsConversationOf(room, command.User))
            _leftAt[command.User] = head;
        else if (command is JoinCommand && _leftAt.Remove(command.User))
            // The node that handles the join may fail before it has shown the conversation again.
            _mayBeHidden = true;
    }

    public void OnCommitted(StoredEvent stored, long seq)
    {
        // A creation or join without a command id was caused by a message, so the user must be notified here. After an
        // explicit join command, the node that handled the command notifies the user.
        if (stored.Event is CreatedEvent or JoinedEvent && stored.Command == default)
            setup.NotifyRoomsChanged(stored.Event.User);
        switch (stored.Event)
        {
            case CreatedEvent:
                _leftAt.Clear();
                _mayBeHidden = false;
                if (_isVisited && RoomKey.UsersOf(room).FirstOrDefault(user => user != stored.Event.User) is { } other)
                    _leftAt[other] = seq;
                break;
            case BlockedEvent: // The blocker's list of invitations changes, and so does what the other may see of them.
                foreach (var user in RoomKey.UsersOf(room))
                    setup.NotifyRoomsChanged(user);
                break;
            case SaidEvent or EditedEvent { EndsStream: true } when _mayBeHidden || _leftAt.Count > 0:
                var left = _leftAt.Where(leave => leave.Value < seq).Select(leave => leave.Key).ToList();
                foreach (var user in left)
                    _leftAt.Remove(user);
                _mayBeHidden = false;
                _ = UnhideAsync(seq, left);
                break;
        }
    }

    /// <summary>
    /// Unhides the conversation and notifies its users. It runs outside the actor, so it uses only immutable state.
    /// </summary>
    private async Task UnhideAsync(long seq, List<string> left)
    {
        var conversations = setup.Journal.Conversations;
        IReadOnlyList<string> hiders = RoomKey.UsersOf(room);
        try
        {
            hiders = await conversations.UsersWhoHidAsync(room, seq).ConfigureAwait(false);
            // A hidden conversation is listed as long as it has a later message. Delete the row that hides it anyway,
            // or the conversation would disappear again when the retention deletes that message.
            foreach (var user in hiders)
                await store
                    .WriteAsync(new StatementWork(conversations.Show(room, user, seq), CancellationToken.None))
                    .ConfigureAwait(false);
        }
        catch (Exception cause) when (StoreErrors.IsDatabaseFailure(cause))
        {
            // If the query failed, both users are notified. A needless notification does no harm.
        }
        foreach (var user in hiders.Union(left))
            setup.NotifyRoomsChanged(user);
    }
}
