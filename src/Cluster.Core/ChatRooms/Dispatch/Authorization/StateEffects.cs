using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>
/// Determines the effects to authorize for commands whose effects depend on the room's state, such as a join that
/// creates its room. Thread-safe.
/// </summary>
/// <remarks>
/// The state may change between this check and the command. Only one such change adds an effect: a join that races
/// with the deletion of a public room creates a new, empty one.
/// </remarks>
internal sealed class StateEffects(IChatHost host)
{
    private const int ConversationsMax = 10_000;

    /// <summary>
    /// The set of direct conversations that are known to exist. Without this cache, each message would need an extra
    /// call to its room. The values have no meaning.
    /// </summary>
    private readonly ConcurrentDictionary<string, bool> _existingConversations = new(StringComparer.Ordinal);

    /// <summary>Returns the effects that the policy must allow for a request.</summary>
    /// <exception cref="CallFailedException">The room or the database did not reply.</exception>
    public async ValueTask<RoomEffects> GetEffectsAsync(Caller caller, Request request)
    {
        if (request is not RoomRequest { Room: { } room, Command: var command })
            return request.Effects;
        return (command, RoomKey.KindOf(room)) switch
        {
            // A join creates a room that does not exist.
            (JoinCommand, RoomKind.Public or RoomKind.Conference)
                when caller.Guest is null
                    && !(await host.MembershipAsync(room, caller.User).ConfigureAwait(false)).Exists => command.Effects
                | RoomEffects.Create,
            (CreateCommand, RoomKind.Direct) => command.Effects | RoomEffects.Join,
            (SayCommand, RoomKind.Direct)
                when !await ConversationExistsAsync(room, caller.User).ConfigureAwait(false) => command.Effects
                | RoomEffects.Join,
            (DeleteCommand delete, _) when await IsOwnMessageAsync(room, delete).ConfigureAwait(false) =>
                RoomEffects.None,
            _ => command.Effects,
        };
    }

    private async ValueTask<bool> ConversationExistsAsync(string conversation, string user)
    {
        if (_existingConversations.ContainsKey(conversation))
            return true;
        if ((await host.MembershipAsync(conversation, user).ConfigureAwait(false)).Members == 0)
            return false;
        if (_existingConversations.Count >= ConversationsMax)
            _existingConversations.Clear();
        return _existingConversations[conversation] = true;
    }

    private async Task<bool> IsOwnMessageAsync(string room, DeleteCommand delete)
    {
        var items = await host.Store.ReadAsync(room, Math.Max(0, delete.MessageSeq - 1), limit: 1).ConfigureAwait(false)
            ?? throw new CallFailedException(CallFailure.StoreUnavailable, "The database is unavailable.");
        return items is [{ Event: SaidEvent message } item]
            && item.Seq == delete.MessageSeq
            && message.User == delete.User;
    }
}
