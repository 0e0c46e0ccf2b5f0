using ActorCluster.ChatRooms;
using ActorCluster.Presence;

namespace ActorCluster.Commands;

/// <summary>Returns the presence of users as others may see it, each user once and in ordinal order.</summary>
internal sealed record PresenceQuery(IReadOnlyCollection<string> Users)
    : Request<IReadOnlyList<PersonPresence>>(Room: null)
{
    private const int UsersMax = 500;

    /// <summary>
    /// The number of names that the client sent, but that the user directory did not know. They were dropped from the
    /// list, but count towards its size limit.
    /// </summary>
    public int UnknownCount { get; init; }

    public override Rejection? Validate(Caller caller) =>
        caller.IsTrusted || Users.Count + UnknownCount is >= 1 and <= UsersMax
            ? null
            : Rejection.Invalid("users", $"A presence query needs 1 to {UsersMax} users.");

    public override async Task<Result<IReadOnlyList<PersonPresence>>> HandleAsync(RequestContext context)
    {
        var people = await context.Host.Presence.PresenceOfAsync(Users).ConfigureAwait(false);
        if (await Blockers.OfCallerAsync(context).ConfigureAwait(false) is not { } blockers)
            return Rejections.DatabaseUnavailable();
        var (strangers, failure) = await new StrangersRequest(Users).HandleAsync(context).ConfigureAwait(false);
        if (failure is not null)
            return failure;
        blockers.UnionWith(strangers);
        return Result.Of<IReadOnlyList<PersonPresence>>([
            .. people.Select(person => blockers.Contains(person.User) ? Blockers.PresenceOf(person.User) : person),
        ]);
    }
}
