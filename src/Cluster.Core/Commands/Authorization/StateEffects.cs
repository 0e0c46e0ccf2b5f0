using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Finds the effects of commands that do more, or less, depending on what the room holds. Thread-safe.</summary>
/// <remarks>A room that exists goes on existing, and a message keeps its author, so no later change adds an effect.</remarks>
internal sealed class StateEffects(IChatHost host)
{
    private const int ConversationsMax = 10_000;

    /// <summary>Conversations that exist. It saves their messages a second call to the room.</summary>
    private readonly ConcurrentDictionary<string, bool> _conversations = new(StringComparer.Ordinal);

    /// <exception cref="HostException">The room or the database did not answer.</exception>
    public async ValueTask<RoomEffects> OfAsync(Caller caller, Request request)
    {
        if (request is not RoomRequest { Room: { } room, Command: var command })
            return request.Effects;
        return (command, RoomKey.KindOf(room)) switch
        {
            (JoinCommand, RoomKind.Public or RoomKind.Conference)
                when caller.Guest is null
                    && (await host.MembershipAsync(room, caller.User).ConfigureAwait(false)).Head == 0 =>
                command.Effects | RoomEffects.Create,
            (CreateCommand, RoomKind.Direct) => command.Effects | RoomEffects.Join,
            (SayCommand, RoomKind.Direct) when !await HasBegunAsync(room, caller.User).ConfigureAwait(false) =>
                command.Effects | RoomEffects.Join,
            (DeleteCommand delete, _) when await IsOwnAsync(room, delete).ConfigureAwait(false) => RoomEffects.None,
            _ => command.Effects,
        };
    }

    private async ValueTask<bool> HasBegunAsync(string conversation, string user)
    {
        if (_conversations.ContainsKey(conversation))
            return true;
        if ((await host.MembershipAsync(conversation, user).ConfigureAwait(false)).Members == 0)
            return false;
        if (_conversations.Count >= ConversationsMax)
            _conversations.Clear();
        return _conversations[conversation] = true;
    }

    private async Task<bool> IsOwnAsync(string room, DeleteCommand delete)
    {
        var items = await host.Store.ReadAsync(room, Math.Max(0, delete.Of - 1), limit: 1).ConfigureAwait(false)
            ?? throw new HostException(HostFailure.StoreUnavailable, "The database is unavailable.");
        return items is [{ Event: SaidEvent said } item] && item.Seq == delete.Of && said.User == delete.User;
    }
}
