using System.Collections.Concurrent;
using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Commands;

/// <summary>Checks clients' requests against the application's authorization policy. Thread-safe.</summary>
/// <remarks>
/// If the policy throws or times out, each method throws a retryable <see cref="CallFailedException"/>.
/// </remarks>
/// <param name="calls">Runs each call of the policy in its own service scope and with a time limit.</param>
/// <param name="policyOf">Resolves the policy from a service scope.</param>
/// <param name="cursors">
/// Makes the cursors of room lists unreadable, because a cursor may name a room that the policy hides from the caller.
/// </param>
/// <param name="log">Receives the policy's failures.</param>
internal sealed class Authorizer(
    ApplicationCalls calls,
    Func<IServiceProvider, IApplicationPolicy> policyOf,
    ICursorSeal cursors,
    ILogger log
)
{
    /// <summary>When a list of rooms is checked, this many share one service scope and one time limit.</summary>
    private const int RoomsPerCall = 16;
    private const int ConcurrentCallsMax = 8;

    private static readonly RoomEffects[] s_effects =
    [
        .. Enum.GetValues<RoomEffects>().Where(effect => effect != RoomEffects.None),
    ];

    private delegate ValueTask<bool> RoomTest(IApplicationPolicy policy, string room, CancellationToken cancel);

    public ICursorSeal Cursors => cursors;

    /// <summary>
    /// Returns whether the user has the role <c>admin</c>, which is the default rule for administrators.
    /// </summary>
    public static bool HasAdminRole(ClaimsPrincipal user) => user.IsInRole("admin");

    /// <summary>Authorizes one request.</summary>
    /// <param name="caller">A signed-in client.</param>
    /// <param name="effects">The effects to check; <see cref="RoomEffects.None"/> if there is no room.</param>
    /// <param name="room">The room's key; null if the request concerns no room.</param>
    /// <param name="asksForAdmin">Whether to check for administrator rights. If false, the caller has none.</param>
    /// <returns>
    /// The rejection for the first forbidden effect, or else whether the caller is an administrator of the room.
    /// </returns>
    public Task<Result<bool>> DecideAsync(Caller caller, RoomEffects effects, string? room, bool asksForAdmin)
    {
        asksForAdmin &= caller.Guest is null;
        if (effects == RoomEffects.None && !asksForAdmin)
            return Task.FromResult(Result.Of(false));
        return CallPolicyAsync<Result<bool>>(
            async (policy, cancel) =>
            {
                var reason = await FindRejectionReasonAsync(policy, caller, effects, room!, cancel)
                    .ConfigureAwait(false);
                if (reason is not null)
                    return new Rejection(nameof(RoomRefusal.NotAllowed), reason);
                var isAdmin =
                    asksForAdmin && await policy.IsAdminAsync(caller.Principal!, room, cancel).ConfigureAwait(false);
                return Result.Of(isAdmin);
            }
        );
    }

    /// <summary>
    /// Returns the rooms in which the policy allows the caller these effects. With <paramref name="asAdmin"/>, the
    /// caller must also be an administrator of each room.
    /// </summary>
    public Task<IReadOnlySet<string>> AllowedRoomsAsync(
        Caller caller,
        RoomEffects effects,
        IEnumerable<string> rooms,
        bool asAdmin = false
    ) =>
        FilterRoomsAsync(rooms, async (policy, room, cancel) =>
            (!asAdmin || await policy.IsAdminAsync(caller.Principal!, room, cancel).ConfigureAwait(false))
            && await FindRejectionReasonAsync(policy, caller, effects, room, cancel).ConfigureAwait(false) is null
        );

    /// <summary>Returns the policy's reason for the first effect that it forbids, or null if it allows all.</summary>
    private static async ValueTask<string?> FindRejectionReasonAsync(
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
            if (
                await policy.FindRejectionReasonAsync(caller.Principal!, effect, room, cancel).ConfigureAwait(false) is
                { } reason
            )
                return reason;
        }

        return null;
    }

    private async Task<IReadOnlySet<string>> FilterRoomsAsync(IEnumerable<string> rooms, RoomTest passes)
    {
        var passed = new ConcurrentBag<string>();
        var limits = new ParallelOptions { MaxDegreeOfParallelism = ConcurrentCallsMax };
        await Parallel
            .ForEachAsync(rooms.Distinct().Chunk(RoomsPerCall), limits, (chunk, _) => new(TestChunkAsync(chunk)))
            .ConfigureAwait(false);
        return passed.ToHashSet();

        Task<bool> TestChunkAsync(string[] chunk) =>
            CallPolicyAsync(
                async (policy, cancel) =>
                {
                    foreach (var room in chunk)
                    {
                        cancel.ThrowIfCancellationRequested();
                        if (await passes(policy, room, cancel).ConfigureAwait(false))
                            passed.Add(room);
                    }

                    return true;
                }
            );
    }

    private async Task<T> CallPolicyAsync<T>(Func<IApplicationPolicy, CancellationToken, Task<T>> ask)
    {
        try
        {
            return await calls.RunAsync((scope, cancel) => ask(policyOf(scope), cancel)).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            if (calls.IsTimeToReport())
                log.PolicyFailed(cause);
            throw new CallFailedException(CallFailure.Unavailable, "Your permissions could not be checked; try again.");
        }
    }
}
