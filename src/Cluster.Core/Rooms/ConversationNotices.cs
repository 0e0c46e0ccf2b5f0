using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Tells the users of one conversation when it changes their lists of rooms, although no membership changes.</summary>
/// <remarks>
/// Belongs to the conversation's actor, and is used on its turn only. Hiding is no event, so the database is asked who has hidden the
/// conversation: with the first message after the actor starts, and with the first after a leave. Other messages cost nothing.
/// </remarks>
internal sealed class ConversationNotices(string room, RoomOwnerSetup setup, JournalStore store)
{
    /// <summary>The newest event at each leave since the last message. The node that took the leave may still be writing its row.</summary>
    private readonly Dictionary<string, long> _leftAt = new(StringComparer.Ordinal);
    private bool _mayBeHidden = true;

    /// <summary>Null for a room that is no conversation.</summary>
    public static ConversationNotices? Of(string room, RoomOwnerSetup setup, JournalStore store) =>
        RoomKey.KindOf(room) == RoomKind.Direct ? new(room, setup, store) : null;

    /// <summary>The room has decided on a command, and <paramref name="head"/> is its newest event.</summary>
    public void Decided(RoomCommand command, long head)
    {
        if (command is LeaveCommand && RoomKey.IsConversationOf(room, command.User))
            _leftAt[command.User] = head;
        else if (command is JoinCommand && _leftAt.Remove(command.User))
            _mayBeHidden = true; // A join through a 0.2.1 node leaves it hidden.
    }

    public void Committed(StoredEvent stored, long seq)
    {
        // A message has made its author a member. After a join command, the node that took it tells the user.
        if (stored.Event is CreatedEvent or JoinedEvent && stored.Command == default)
            setup.Notice(stored.Event.User);
        switch (stored.Event)
        {
            case CreatedEvent:
                _leftAt.Clear();
                _mayBeHidden = false;
                break;
            case BlockedEvent blocked: // The other user's invitations go, or come back.
                setup.Notice(blocked.User);
                break;
            case SaidEvent when _mayBeHidden || _leftAt.Count > 0:
                var left = _leftAt.Where(leave => leave.Value < seq).Select(leave => leave.Key).ToList();
                foreach (var user in left)
                    _leftAt.Remove(user);
                _mayBeHidden = false;
                _ = ShowAsync(seq, left);
                break;
        }
    }

    /// <summary>Runs beside the actor, so it uses only what never changes.</summary>
    private async Task ShowAsync(long seq, List<string> left)
    {
        var conversations = setup.Journal.Conversations;
        IReadOnlyList<string> hiders = RoomKey.PeopleOf(room);
        try
        {
            hiders = await conversations.HidersAsync(room, seq).ConfigureAwait(false);
            // Lists show it by the message alone, but only until the retention deletes that.
            foreach (var user in hiders)
                await store
                    .WriteAsync(new StatementWork(conversations.Show(room, user, seq), CancellationToken.None))
                    .ConfigureAwait(false);
        }
        catch (Exception cause) when (StoreErrors.IsOfTheStore(cause))
        {
            // A needless notification does no harm.
        }
        foreach (var user in hiders.Union(left))
            setup.Notice(user);
    }
}
