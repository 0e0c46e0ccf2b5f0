using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Returns those of some users whose presence and name the caller must not see. A user directory decides that itself.
/// Without one, they are the users who share no room with the caller, and with whom the policy denies the caller a
/// direct conversation. So a policy alone keeps tenants apart.
/// </summary>
internal sealed record StrangersRequest(IReadOnlyCollection<string> Users) : Request<IReadOnlySet<string>>(Room: null)
{
    /// <summary>
    /// Whether the request is for the names that sign-ins have left, which nobody has chosen to publish. Even without
    /// a policy, the caller gets those only by an id that cannot be guessed.
    /// </summary>
    public bool IsForNames { get; init; }

    public override async Task<Result<IReadOnlySet<string>>> HandleAsync(RequestContext context)
    {
        var me = context.Caller.User;
        HashSet<string> strangers = context is { Users: null, Caller.Guest: null }
            ? [.. Users.Where(user => user != me && ChatNames.IsUser(user) && IsGuarded(user))]
            : [];
        if (strangers.Count == 0)
            return Result.Of<IReadOnlySet<string>>(strangers);
        if (await context.Host.Store.RoommatesAsync(me, strangers).ConfigureAwait(false) is not { } roommates)
            return Rejections.DatabaseUnavailable();
        strangers.ExceptWith(roommates);
        if (context.Authorizer is null)
            return Result.Of<IReadOnlySet<string>>(strangers);
        var allowed = await context
            .AllowedRoomsAsync(RoomEffects.Read, strangers.Select(user => RoomKey.Direct(me, user)))
            .ConfigureAwait(false);
        strangers.RemoveWhere(user => allowed.Contains(RoomKey.Direct(me, user)));
        return Result.Of<IReadOnlySet<string>>(strangers);

        bool IsGuarded(string user) =>
            context.Authorizer is not null || (IsForNames && !context.Caller.IsTrusted && !Guid.TryParse(user, out _));
    }
}
