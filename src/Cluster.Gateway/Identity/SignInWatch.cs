using System.Diagnostics;
using ActorCluster.Background;
using ActorCluster.UserData;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway;

/// <summary>Closes this node's connections whose sign-in has ended.</summary>
internal sealed class SignInWatch(
    ClusterGateway gateway,
    SignInCheck check,
    AccountEventTable events,
    ILogger<ClusterGateway> log
)
{
    private const int SweptPerSecond = 50;

    /// <summary>
    /// An event is acted on for this long, because a connection may be between its check and its opening, and the
    /// application's transaction may commit after the event.
    /// </summary>
    private static readonly TimeSpan s_overlap = TimeSpan.FromSeconds(5);

    private readonly Queue<AccountSignIn[]> _unswept = [];
    private bool _hasWarnedOfUnchecked;
    private long _polledAt = Stopwatch.GetTimestamp();

    /// <summary>Checks the users who have a recent event.</summary>
    public async Task<NextStep> PollAsync(CancellationToken stop)
    {
        var began = Stopwatch.GetTimestamp();
        var age = Stopwatch.GetElapsedTime(_polledAt) + s_overlap;
        if (
            gateway.OpenCredentials().Any() && await events.RecentUsersAsync(age).ConfigureAwait(false) is [_, ..] users
        )
            await CheckAsync([.. SignInsOf(users.ToHashSet().Contains)], stop).ConfigureAwait(false);
        _polledAt = began;
        return NextStep.AfterPeriod;
    }

    /// <summary>Checks all users in turn, to find changes without an event, such as those by SQL.</summary>
    public async Task<NextStep> SweepAsync(CancellationToken stop)
    {
        if (_unswept.Count == 0)
        {
            WarnOfUnchecked();
            foreach (var batch in SignInsOf(_ => true).Chunk(SweptPerSecond))
                _unswept.Enqueue(batch);
        }
        if (_unswept.TryDequeue(out var next))
            await CheckAsync(next, stop).ConfigureAwait(false);
        return _unswept.Count > 0 ? NextStep.After(TimeSpan.FromSeconds(1)) : NextStep.AfterPeriod;
    }

    private void WarnOfUnchecked()
    {
        var others = gateway
            .OpenCredentials()
            .Where(open => open.Guest is null && check.SignInOf(open.Principal) is null);
        if (_hasWarnedOfUnchecked || others.FirstOrDefault() is not { } other)
            return;
        _hasWarnedOfUnchecked = true;
        log.SignInUnchecked(other.User!, other.Principal.Identity?.AuthenticationType);
    }

    private IEnumerable<AccountSignIn> SignInsOf(Func<string, bool> isWanted) =>
        gateway
            .OpenCredentials()
            .Where(open => isWanted(open.User!))
            .Select(open => check.SignInOf(open.Principal))
            .OfType<AccountSignIn>()
            .Distinct();

    private Task CheckAsync(AccountSignIn[] signIns, CancellationToken stop) =>
        EachItem.RunAsync(
            signIns,
            async signIn =>
            {
                if (await check.StateOfAsync(signIn).ConfigureAwait(false) != SignInState.Valid)
                    gateway.SignOut(signIn.User, open => check.SignInOf(open.Principal) == signIn);
            },
            stop
        );
}
