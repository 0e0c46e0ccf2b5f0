using ActorCluster.Presence;

namespace ActorCluster.Commands;

/// <summary>A blocked user gets neither the presence nor the receipts of those who have blocked them.</summary>
internal static class Blockers
{
    /// <summary>Returns what a blocked user sees of a blocker: the presence of a user who has never been seen.</summary>
    public static PersonPresence PresenceOf(string blocker) => new(blocker, IsOnline: false);

    /// <summary>Returns the users who have blocked the caller; null if the database is unavailable.</summary>
    public static async Task<HashSet<string>?> OfCallerAsync(RequestContext context) =>
        context.Caller.IsTrusted
            ? []
            : (await context.Host.Store.BlockersOfAsync(context.Caller.User).ConfigureAwait(false))?.ToHashSet();
}
