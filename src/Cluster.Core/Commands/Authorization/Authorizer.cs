using System.Collections.Concurrent;
using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Rooms;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Commands;

/// <summary>Asks the application's policy. Each call throws a retryable <see cref="HostException"/> if that fails. Thread-safe.</summary>
/// <param name="calls">Gives each call a scope and a time limit.</param>
/// <param name="policyOf">Finds the policy in a scope.</param>
/// <param name="cursors">For lists that skip rooms of which the caller must not know.</param>
/// <param name="log">Gets the policy's failures.</param>
internal sealed class Authorizer(
    ApplicationCalls calls,
    Func<IServiceProvider, IApplicationPolicy> policyOf,
    ICursorSeal cursors,
    ILogger log
)
{
    private const int RoomsPerCall = 16;
    private const int CallsAtOnce = 8;

    private static readonly RoomEffects[] s_effects =
    [
        .. Enum.GetValues<RoomEffects>().Where(effect => effect != RoomEffects.None),
    ];

    private delegate ValueTask<bool> RoomTest(IApplicationPolicy policy, string room, CancellationToken cancel);

    public ICursorSeal Cursors => cursors;

    /// <summary>Who is an administrator, unless the policy says otherwise.</summary>
    public static bool HasAdminRole(ClaimsPrincipal user) => user.IsInRole("admin");

    /// <summary>Returns whether the caller is an administrator of the room, or the rejection of the first effect that is forbidden.</summary>
    /// <param name="caller">A client.</param>
    /// <param name="effects">None if there is no room.</param>
    /// <param name="room">Its key.</param>
    /// <param name="asksForAdmin">If false, the caller counts as no administrator.</param>
    public Task<Result<bool>> DecideAsync(Caller caller, RoomEffects effects, string? room, bool asksForAdmin)
    {
        asksForAdmin &= caller.Guest is null;
        if (effects == RoomEffects.None && !asksForAdmin)
            return Task.FromResult(Result.Of(false));
        return AskAsync<Result<bool>>(
            async (policy, cancel) =>
                await WhyNotAsync(policy, caller, effects, room!, cancel).ConfigureAwait(false) is { } reason
                    ? new Rejection(nameof(RoomRefusal.NotAllowed), reason)
                    : Result.Of(
                        asksForAdmin && await policy.IsAdminAsync(caller.Principal!, room, cancel).ConfigureAwait(false)
                    )
        );
    }

    /// <summary>The rooms in which the caller may have these effects, and with <paramref name="asAdmin"/> is an administrator.</summary>
    public Task<IReadOnlySet<string>> AllowedAsync(
        Caller caller,
        RoomEffects effects,
        IEnumerable<string> rooms,
        bool asAdmin = false
    ) =>
        WhereAsync(rooms, async (policy, room, cancel) =>
            (!asAdmin || await policy.IsAdminAsync(caller.Principal!, room, cancel).ConfigureAwait(false))
            && await WhyNotAsync(policy, caller, effects, room, cancel).ConfigureAwait(false) is null
        );

    private static async ValueTask<string?> WhyNotAsync(
        IApplicationPolicy policy,
        Caller caller,
        RoomEffects effects,
        string room,
        CancellationToken cancel
    )
    {
        foreach (var effect in s_effects)
        {
            if (!effects.HasFlag(effect))
                continue;
            if (await policy.WhyNotAsync(caller.Principal!, effect, room, cancel).ConfigureAwait(false) is { } reason)
                return reason;
        }

        return null;
    }

    private async Task<IReadOnlySet<string>> WhereAsync(IEnumerable<string> rooms, RoomTest passes)
    {
        var passed = new ConcurrentBag<string>();
        var limits = new ParallelOptions { MaxDegreeOfParallelism = CallsAtOnce };
        await Parallel
            .ForEachAsync(rooms.Distinct().Chunk(RoomsPerCall), limits, (some, _) => new(
                    AskAsync(
                        async (policy, cancel) =>
                        {
                            foreach (var room in some)
                            {
                                cancel.ThrowIfCancellationRequested();
                                if (await passes(policy, room, cancel).ConfigureAwait(false))
                                    passed.Add(room);
                            }

                            return true;
                        }
                    )
                ))
            .ConfigureAwait(false);
        return passed.ToHashSet();
    }

    private async Task<T> AskAsync<T>(Func<IApplicationPolicy, CancellationToken, Task<T>> ask)
    {
        try
        {
            return await calls.RunAsync((scope, cancel) => ask(policyOf(scope), cancel)).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            if (calls.IsTimeToReport())
                log.PolicyFailed(cause);
            throw new HostException(HostFailure.Unavailable, "Your permissions could not be checked; ask again.");
        }
    }
}
