using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>Resolves the names that one client uses to room keys and user ids.</summary>
/// <remarks>
/// Thread-safe. The asynchronous methods throw <see cref="CallFailedException"/> if a room or the directory does not
/// reply.
/// </remarks>
/// <param name="user">The id of the client's user.</param>
/// <param name="host">The host of the rooms.</param>
/// <param name="directory">
/// The application's user directory. If it is null, user names are used as ids unchanged.
/// </param>
/// <param name="mistakes">Checks those names, in place of a directory.</param>
internal sealed class ClientNames(string user, IChatHost host, UserLookup? directory, MistakenNames? mistakes)
{
    /// <summary>The maximum number of entries in the cache of direct conversation partners.</summary>
    private const int PartnersMax = 2 * GatewayLimits.RoomsPerSession;

    /// <summary>
    /// The ids of direct conversation partners, by name. A stream keeps the name by which the client opened it, so an
    /// entry never changes during a connection.
    /// </summary>
    private ImmutableDictionary<string, string> _partners = ImmutableDictionary<string, string>.Empty;

    /// <summary>
    /// The ids of cached partners whose data was erased. Their accounts are probably about to be deleted. If the
    /// application then gave such an id to a new user, messages for the old partner would reach that new user.
    /// </summary>
    private ImmutableHashSet<string> _erased = [];

    private PinnedNames _pinned = PinnedNames.None;

    public PinnedNames Pinned
    {
        get => Volatile.Read(ref _pinned);
        set => Volatile.Write(ref _pinned, value);
    }

    /// <summary>Is called when a name has been added to <see cref="Pinned"/>.</summary>
    public Action? OnPinned { get; init; }

    /// <summary>
    /// Records that a user was erased. From then on, the directory is asked before each message to that user.
    /// </summary>
    public void NoteUserErased(string id)
    {
        if (_partners.ContainsValue(id))
            ImmutableInterlocked.Update(ref _erased, static (known, one) => known.Add(one), id);
    }

    /// <summary>
    /// Returns the key of the room that a client's address refers to, in any spelling; null if the name is invalid.
    /// </summary>
    public string? KeyOf(string room)
    {
        var name = RoomKey.NameOf(room);
        return RoomKey.KindOf(room) switch
        {
            RoomKind.Direct => ChatNames.IsUser(name)
                ? RoomKey.Direct(user, _partners.GetValueOrDefault(name, name))
                : null,
            RoomKind.Private => ChatNames.TryNormalize(name) is { } id ? RoomKey.Private(id) : null,
            RoomKind.Conference => ChatNames.TryNormalize(name) is { } conference ? ConferenceKey.Of(conference) : null,
            _ => host.RenamedRooms.GetValueOrDefault(name) ?? ChatNames.TryNormalize(name),
        };
    }

    /// <summary>
    /// Resolves and caches the other user of a direct conversation. Returns false if there is no such user.
    /// </summary>
    /// <remarks>
    /// The name may be both the id of a deleted account and the name of another, existing user. If the caller already
    /// has a conversation with the deleted account, the name must keep referring to that conversation. So this method
    /// ignores the directory's result and returns false, as for any deleted user.
    /// </remarks>
    public async ValueTask<bool> ResolvePartnerAsync(Caller caller, string room)
    {
        if (!IsUnresolved(room))
            return true;
        var name = RoomKey.NameOf(room);
        if (!(await directory!.ResolveAsync(caller, [name]).ConfigureAwait(false)).TryGetValue(name, out var id))
            return false;
        if (Pinned.Contradicts(name, id) || (id != name && await HasConversationWithAsync(name).ConfigureAwait(false)))
            return false;
        if (_partners.Count < PartnersMax)
            ImmutableInterlocked.TryAdd(ref _partners, name, id);
        else if (name != id)
            throw new CallFailedException(
                CallFailure.Faulted,
                $"This connection has reached its limit of {PartnersMax} user names; use their ids, or reconnect."
            );
        if (ImmutableInterlocked.Update(ref _pinned, pinned => pinned.With(name, id)))
            OnPinned?.Invoke();
        return true;
    }

    /// <summary>
    /// Returns true if the command contains a user name that <see cref="ResolveAsync"/> must look up.
    /// </summary>
    public bool NeedsLookup(ClientFrame.Command command) =>
        directory is null
            ? mistakes?.UncheckedNameIn(command) is not null
            : (
                (command.Room is { } room && IsUnresolved(room))
                || (command.Name == CommandNames.Do && TargetUserOf(command).Length > 0)
                || HasUsers(command)
                || HasAuthor(command)
                || ErasedRecipientOf(command) is not null
            );

    /// <summary>
    /// Returns the command with user ids in place of names, or a rejection if a required user is unknown.
    /// </summary>
    public async Task<Result<ClientFrame.Command>> ResolveAsync(Caller caller, ClientFrame.Command command)
    {
        if (mistakes?.UncheckedNameIn(command) is { } name)
            return await mistakes.CheckAsync(caller, name).ConfigureAwait(false) ?? Result.Of(command);
        if (directory is null || !NeedsLookup(command))
            return Result.Of(command);
        // A conversation with a deleted user can still be read, but not written to.
        if (
            command.Room is { } room
            && !await ResolvePartnerAsync(caller, room).ConfigureAwait(false)
            && (IsWrite(command) || !await HasConversationWithAsync(RoomKey.NameOf(room)).ConfigureAwait(false))
            && !(command.Name == CommandNames.Block && await IsShownAsync(RoomKey.NameOf(room)).ConfigureAwait(false))
        )
            return UserLookup.Unknown(RoomKey.NameOf(room));
        if (ErasedRecipientOf(command) is { } erased)
        {
            var recipients = await directory.ResolveAsync(caller, [erased]).ConfigureAwait(false);
            if (recipients.GetValueOrDefault(erased) != erased)
                return UserLookup.Unknown(RoomKey.NameOf(command.Room!));
        }

        // An author that the directory does not know is searched for unchanged, because the account may have been
        // deleted.
        if (HasAuthor(command))
        {
            var authors = await directory.ResolveAsync(caller, [command.Fields.Author]).ConfigureAwait(false);
            if (
                (authors.Values.FirstOrDefault() ?? await ShownAsAsync(command.Fields.Author).ConfigureAwait(false)) is
                { } author
            )
                return Result.Of(command with { Fields = command.Fields with { Author = author } });
        }

        if (HasUsers(command))
            return Result.Of(await ResolveUsersAsync(caller, command).ConfigureAwait(false));
        if (command.Name == CommandNames.Do && ChatNames.IsUser(TargetUserOf(command)))
            return await ResolveTargetUserAsync(caller, command).ConfigureAwait(false);
        return Result.Of(command);
    }

    private static bool IsWrite(ClientFrame.Command command) => command.Name is CommandNames.Say or CommandNames.Attach;

    private static string TargetUserOf(ClientFrame.Command command) => command.Conference?.Whom ?? command.Fields.Whom;

    private static bool HasAuthor(ClientFrame.Command command) =>
        command.Name == CommandNames.Search && ChatNames.IsUser(command.Fields.Author);

    private static bool HasUsers(ClientFrame.Command command) =>
        command
            is {
                Name: CommandNames.Presence or CommandNames.Watch or CommandNames.Users,
                Users.Length: > 0 and <= GatewayLimits.WatchedMax
            };

    private string? ErasedRecipientOf(ClientFrame.Command command) =>
        !_erased.IsEmpty
        && IsWrite(command)
        && command.Room is { } room
        && RoomKey.KindOf(room) == RoomKind.Direct
        && _partners.TryGetValue(RoomKey.NameOf(room), out var id)
        && _erased.Contains(id)
            ? id
            : null;

    private async Task<bool> HasConversationWithAsync(string id) =>
        (await host.MembershipAsync(RoomKey.Direct(user, id), user).ConfigureAwait(false)).JoinedSeq > 0;

    /// <summary>
    /// Returns whether pages show a user by name who has no account, such as an imported author. They cannot be written
    /// to, but can be blocked, banned and searched for.
    /// </summary>
    private async Task<bool> IsShownAsync(string id) =>
        directory!.HidesNobody
        && (await host.Store.DisplayNamesAsync([id]).ConfigureAwait(false) ?? throw DatabaseUnavailable()).Count > 0;

    /// <summary>Returns the only such user who has this name, or null.</summary>
    private async Task<string?> ShownAsAsync(string name) =>
        directory!.HidesNobody
        && (await host.Store.BearersOfNameAsync(name).ConfigureAwait(false) ?? throw DatabaseUnavailable())
            is [var only]
            ? only
            : null;

    private static CallFailedException DatabaseUnavailable() =>
        new(CallFailure.StoreUnavailable, Rejections.DatabaseUnavailable().Message);

    private bool IsUnresolved(string room) =>
        directory is not null
        && RoomKey.KindOf(room) == RoomKind.Direct
        && RoomKey.NameOf(room) is var name
        && name != user
        && ChatNames.IsUser(name)
        && !_partners.ContainsKey(name);

    private async Task<ClientFrame.Command> ResolveUsersAsync(Caller caller, ClientFrame.Command command)
    {
        List<string> names = [.. command.Users.Where(ChatNames.IsUser).Distinct(StringComparer.Ordinal)];
        var ids = await directory!.ResolveAsync(caller, names, isOnlyShown: true).ConfigureAwait(false);

        // The authors of old messages, such as imported ones, need their names although they have no account.
        if (command.Name == CommandNames.Users && directory.HidesNobody && ids.Count < names.Count)
        {
            var stored = await host.Store.DisplayNamesAsync([.. names.Except(ids.Keys)]).ConfigureAwait(false)
                ?? throw DatabaseUnavailable();
            ids = ids.Concat(stored.Select(known => KeyValuePair.Create(known.User, known.User))).ToDictionary();
            command = command with
            {
                WithoutAccount = await SuccessorsOfAsync([.. stored.Select(known => known.User)]).ConfigureAwait(false),
            };
        }

        return command with
        {
            Users = [.. command.Users.Where(ids.ContainsKey).Select(name => ids[name])],
            UnknownUsers = [.. command.Users.Where(name => !ids.ContainsKey(name))],
        };
    }

    private async Task<Dictionary<string, string>> SuccessorsOfAsync(List<string> users)
    {
        var successors = users.ToDictionary(id => id, _ => "");
        if (users.Count == 0)
            return successors;
        foreach (
            var (former, id) in await host.Store.SuccessorsAsync(users).ConfigureAwait(false)
                ?? throw DatabaseUnavailable()
        )
            successors[former] = id;
        return successors;
    }

    private async Task<Result<ClientFrame.Command>> ResolveTargetUserAsync(Caller caller, ClientFrame.Command command)
    {
        var name = TargetUserOf(command);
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
        // The directory does not know the name. An invitation or a ban is rejected here. Other actions are passed on
        // unchanged, because the room rejects them unless it knows that exact id. That lets a moderator act on a member
        // whose account was deleted.
        return
            command.Fields.Act == RoomAct.Invite
            || (
                command is { Conference: null, Fields.Act: RoomAct.Ban }
                && !await IsShownAsync(name).ConfigureAwait(false)
            )
            ? UserLookup.Unknown(name)
            : Result.Of(command);
    }
}
