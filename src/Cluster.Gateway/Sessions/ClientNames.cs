using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Turns the names that one client uses into the keys of rooms and the ids of users.</summary>
/// <remarks>Thread-safe. Asynchronous calls throw <see cref="HostException"/> if there is no answer.</remarks>
/// <param name="user">The client's user.</param>
/// <param name="host">Has the rooms.</param>
/// <param name="directory">Null if the application has none: names of users are then taken as they are.</param>
internal sealed class ClientNames(string user, IChatHost host, UserLookup? directory)
{
    private const int PartnersMax = 2 * GatewayLimits.RoomsPerSession;

    /// <summary>A stream keeps the name by which the client opened it, so what a name means does not change on a connection.</summary>
    private ImmutableDictionary<string, string> _partners = ImmutableDictionary<string, string>.Empty;

    /// <summary>Partners whose accounts are probably about to be deleted. The id's next owner would get what is written to them.</summary>
    private ImmutableHashSet<string> _erased = [];

    /// <summary>From now on the directory is asked before each message to this user.</summary>
    public void Erased(string id)
    {
        if (_partners.ContainsValue(id))
            ImmutableInterlocked.Update(ref _erased, static (known, one) => known.Add(one), id);
    }

    /// <summary>The room that the client means, however it spells the name; null if no room can have that name.</summary>
    public string? KeyOf(string room)
    {
        var name = RoomKey.NameOf(room);
        return RoomKey.KindOf(room) switch
        {
            RoomKind.Direct => ChatNames.IsUser(name)
                ? RoomKey.Direct(user, _partners.GetValueOrDefault(name, name))
                : null,
            RoomKind.Private => ChatNames.TryForm(name) is { } id ? RoomKey.Private(id) : null,
            RoomKind.Conference => ChatNames.TryForm(name) is { } conference ? ConferenceKey.Of(conference) : null,
            _ => host.FormerNames.GetValueOrDefault(name) ?? ChatNames.TryForm(name),
        };
    }

    /// <summary>Resolves the other user of a direct conversation. False if there is no such user.</summary>
    /// <remarks>The id of a conversation that exists keeps its meaning, even if the directory now takes it for another user.</remarks>
    public async ValueTask<bool> LearnAsync(Caller caller, string room)
    {
        if (!IsUnresolved(room))
            return true;
        var name = RoomKey.NameOf(room);
        if (!(await directory!.ResolveAsync(caller, [name]).ConfigureAwait(false)).TryGetValue(name, out var id))
            return false;
        if (id != name && await TalksToAsync(name).ConfigureAwait(false))
            return false;
        if (_partners.Count < PartnersMax)
            ImmutableInterlocked.TryAdd(ref _partners, name, id);
        else if (name != id)
            throw new HostException(
                HostFailure.Faulted,
                $"This connection has named {PartnersMax} users; use their ids, or reconnect."
            );
        return true;
    }

    public bool NeedsDirectory(ClientFrame.Command command) =>
        directory is not null
        && (
            (command.Room is { } room && IsUnresolved(room))
            || (command.Name == "do" && WhomOf(command).Length > 0)
            || HasUsers(command)
            || HasAuthor(command)
            || ErasedRecipientOf(command) is not null
        );

    /// <summary>The command with ids in place of names.</summary>
    public async Task<Result<ClientFrame.Command>> ResolveAsync(Caller caller, ClientFrame.Command command)
    {
        if (!NeedsDirectory(command))
            return Result.Of(command);
        // A conversation with a user who was deleted since can still be read.
        if (
            command.Room is { } room
            && !await LearnAsync(caller, room).ConfigureAwait(false)
            && (Writes(command) || !await TalksToAsync(RoomKey.NameOf(room)).ConfigureAwait(false))
        )
            return UserLookup.Unknown(RoomKey.NameOf(room));
        if (
            ErasedRecipientOf(command) is { } erased
            && (await directory!.ResolveAsync(caller, [erased]).ConfigureAwait(false)).GetValueOrDefault(erased)
                != erased
        )
            return UserLookup.Unknown(RoomKey.NameOf(command.Room!));
        if (
            HasAuthor(command)
            && (
                await directory!.ResolveAsync(caller, [command.Fields.Author]).ConfigureAwait(false)
            ).Values.FirstOrDefault()
                is { } author
        )
            return Result.Of(command with { Fields = command.Fields with { Author = author } });
        return HasUsers(command) ? Result.Of(await WithUsersAsync(caller, command).ConfigureAwait(false))
            : command.Name == "do" && ChatNames.IsUser(WhomOf(command))
                ? await WithWhomAsync(caller, command).ConfigureAwait(false)
            : Result.Of(command);
    }

    private static bool Writes(ClientFrame.Command command) => command.Name is "say" or "attach";

    private static string WhomOf(ClientFrame.Command command) => command.Conference?.Whom ?? command.Fields.Whom;

    /// <summary>One whom the directory does not know is taken as it is: the account may have been deleted.</summary>
    private static bool HasAuthor(ClientFrame.Command command) =>
        command.Name == "search" && ChatNames.IsUser(command.Fields.Author);

    private static bool HasUsers(ClientFrame.Command command) =>
        command is { Name: "presence" or "watch" or "users", Users.Length: > 0 and <= GatewayLimits.WatchedMax };

    private string? ErasedRecipientOf(ClientFrame.Command command) =>
        !_erased.IsEmpty
        && Writes(command)
        && command.Room is { } room
        && RoomKey.KindOf(room) == RoomKind.Direct
        && _partners.TryGetValue(RoomKey.NameOf(room), out var id)
        && _erased.Contains(id)
            ? id
            : null;

    private async Task<bool> TalksToAsync(string id) =>
        (await host.MembershipAsync(RoomKey.Direct(user, id), user).ConfigureAwait(false)).JoinedSeq > 0;

    private bool IsUnresolved(string room) =>
        directory is not null
        && RoomKey.KindOf(room) == RoomKind.Direct
        && RoomKey.NameOf(room) is var name
        && name != user
        && ChatNames.IsUser(name)
        && !_partners.ContainsKey(name);

    private async Task<ClientFrame.Command> WithUsersAsync(Caller caller, ClientFrame.Command command)
    {
        var ids = await directory!
            .ResolveAsync(caller, [.. command.Users.Where(ChatNames.IsUser).Distinct(StringComparer.Ordinal)])
            .ConfigureAwait(false);
        return command with
        {
            Users = [.. command.Users.Where(ids.ContainsKey).Select(name => ids[name])],
            Unknown = [.. command.Users.Where(name => !ids.ContainsKey(name))],
        };
    }

    private async Task<Result<ClientFrame.Command>> WithWhomAsync(Caller caller, ClientFrame.Command command)
    {
        var name = WhomOf(command);
        if ((await directory!.ResolveAsync(caller, [name]).ConfigureAwait(false)).TryGetValue(name, out var id))
            return Result.Of(
                command.Conference is { } act
                    ? command with
                    {
                        Conference = act with { Whom = id },
                    }
                    : command with
                    {
                        Fields = command.Fields with { Whom = id },
                    }
            );
        // The room rejects the other acts unless it knows that exact name, as it does that of a member who was deleted since.
        return command is { Conference: null, Fields.Act: RoomAct.Ban } or { Fields.Act: RoomAct.Invite }
            ? UserLookup.Unknown(name)
            : Result.Of(command);
    }
}
