using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics;
using ActorCluster.Events;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using Akka.Actor;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Links;

/// <summary>
/// Relays the link to a member through an intermediate node while the member cannot be reached directly. If no relayed
/// link can be established, the split-brain resolver decides as usual.
/// </summary>
/// <remarks>Thread-safe.</remarks>
internal sealed partial class RelayedLinks(
    MembershipAgent membership,
    LinkRoutes routes,
    LinkTransport transport,
    TimeSpan heartbeat,
    Action<ClusterEvent> reportEvent,
    ILogger log
)
{
    /// <summary>
    /// Switching from a relayed link back to the direct one interrupts traffic, so the direct link must first pass this
    /// many checks in a row.
    /// </summary>
    private const int ChecksUntilRepaired = 10;

    private static readonly TimeSpan DirectProbeTimeout = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan RelayProbeTimeout = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<long, RelayedLink> _relayedLinks = [];

    public ImmutableArray<BrokenLinkLine> Status =>
        [
            .. _relayedLinks
                .Values.OrderBy(relayed => relayed.To.Ordinal)
                .Select(relayed => new BrokenLinkLine(
                    membership.Self.Name,
                    relayed.To.Name,
                    Stopwatch.GetElapsedTime(relayed.Since).TotalSeconds,
                    relayed.Through.Name
                )),
        ];

    /// <summary>A warning for each relayed link, for the diagnostics.</summary>
    public IEnumerable<string> Warnings => _relayedLinks.Values.Select(Describe);

    /// <summary>Checks the links once per heartbeat interval, until this node's incarnation ends.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        await Task.Delay(4 * heartbeat, stop).ConfigureAwait(false); // A starting node reaches no member yet.
        for (var round = 0L; !membership.Ended.IsCompleted; round++)
        {
            await CheckLinksAsync(membership.Snapshot, round).WaitAsync(stop).ConfigureAwait(false);
            await Task.Delay(heartbeat, stop).ConfigureAwait(false);
        }
    }

    private async Task CheckLinksAsync(MembershipSnapshot snapshot, long round)
    {
        foreach (var obsolete in _relayedLinks.Values.Where(relayed => !IsUp(relayed.To) || !IsUp(relayed.Through)))
            StopRelaying(obsolete);
        var probes = snapshot
            .Members.Where(row => _relayedLinks.ContainsKey(row.Id) || !membership.IsReachable(row))
            .Select(row => (Peer: row, Direct: transport.Dialler.CanReachAsync(AddressOf(row))))
            .ToList();
        await ((Task)Task.WhenAll(probes.Select(probe => probe.Direct)))
            .WaitAsync(DirectProbeTimeout)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var broken = probes.Where(probe => !HasSucceeded(probe.Direct)).Select(probe => probe.Peer.Id).ToList();
        foreach (var relayed in _relayedLinks.Values)
            RecordDirectCheck(relayed, hasPassed: !broken.Contains(relayed.To.Id));
        var candidates = RelayedLinkRule.SelectIntermediates(snapshot, membership.Self.Id, broken, round).ToList();
        var repairs = probes
            .Where(probe => broken.Contains(probe.Peer.Id) && !membership.IsReachable(probe.Peer))
            .Select(probe => TryRelayAsync(probe.Peer, probe.Direct, candidates));
        await Task.WhenAll(repairs).ConfigureAwait(false);

        bool IsUp(Incarnation other) => snapshot.Find(other.Id) is { State: IncarnationState.Up };
    }

    /// <summary>
    /// Relays the link to an unreachable peer through one of the candidates, unless its current intermediate node still
    /// reaches it.
    /// </summary>
    private async Task TryRelayAsync(Incarnation peer, Task<bool> directProbe, List<Incarnation> candidates)
    {
        if (
            _relayedLinks.TryGetValue(peer.Id, out var current)
            && await FindIntermediateAsync(peer, [current.Through]).ConfigureAwait(false) is not null
        )
            return;
        // The direct probe is checked again, because it may have succeeded in the meantime. On a node that is short of
        // CPU, its result can arrive after the timeout although the link works.
        if (
            await FindIntermediateAsync(peer, candidates).ConfigureAwait(false) is { } through
            && !HasSucceeded(directProbe)
        )
            StartRelaying(peer, through);
    }

    /// <summary>Returns the first candidate through which the peer can be reached; null if there is none.</summary>
    private async Task<Incarnation?> FindIntermediateAsync(Incarnation peer, List<Incarnation> candidates)
    {
        var timeout = Task.Delay(RelayProbeTimeout);
        await foreach (var found in Task.WhenEach(candidates.Select(TryAsync)).ConfigureAwait(false))
            if (found.Result is { } candidate)
                return candidate;
        return null;

        async Task<Incarnation?> TryAsync(Incarnation candidate)
        {
            var reaches = transport.Dialler.CanReachAsync(AddressOf(peer), AddressOf(candidate));
            await Task.WhenAny(reaches, timeout).ConfigureAwait(false);
            return HasSucceeded(reaches) ? candidate : null;
        }
    }

    private void StartRelaying(Incarnation peer, Incarnation through)
    {
        var relayed = _relayedLinks[peer.Id] = new RelayedLink(
            peer,
            through,
            _relayedLinks.GetValueOrDefault(peer.Id)?.Since ?? Stopwatch.GetTimestamp()
        );
        routes.RouteThrough(AddressOf(peer), AddressOf(through));
        membership.ExpectRecovery(peer);
        // Close the silent links to the peer, so that Akka.Remote reconnects by the new route. A working link is never
        // silent for two heartbeat intervals. The transport does not know which peer an inbound link belongs to, so all
        // silent inbound links are closed.
        var silentLinks = transport.Links.Where(link =>
            link.SilentFor > 2 * heartbeat && (!link.IsOutbound || IsLinkTo(link, peer))
        );
        foreach (var silent in silentLinks)
            silent.HangUp();
        LogRelayed(log, Describe(relayed));
        // Both ends report the event, and a link may flap, so the id is the same for a pair of nodes within an hour.
        var lowerId = Math.Min(peer.Id, membership.Self.Id);
        var higherId = Math.Max(peer.Id, membership.Self.Id);
        var id = FormattableString.Invariant($"link-{lowerId}-{higherId}-{TimeProvider.System.GetUtcNow():yyyyMMddHH}");
        reportEvent(new ClusterEvent(id, ClusterEvent.Link, peer.Name, Describe(relayed)));
    }

    /// <summary>
    /// Counts a check of the direct link, and switches back to it after enough successes. One success is enough if the
    /// relayed link does not work either.
    /// </summary>
    private void RecordDirectCheck(RelayedLink relayed, bool hasPassed)
    {
        relayed = _relayedLinks[relayed.To.Id] = relayed with
        {
            PassedChecks = hasPassed ? relayed.PassedChecks + 1 : 0,
        };
        if (relayed.PassedChecks < (membership.IsReachable(relayed.To) ? ChecksUntilRepaired : 1))
            return;
        StopRelaying(relayed);
        LogDirectAgain(log, relayed.To.Name);
    }

    private void StopRelaying(RelayedLink relayed)
    {
        _relayedLinks.TryRemove(relayed.To.Id, out _);
        routes.RouteDirectly(AddressOf(relayed.To));
        foreach (var link in transport.Links.Where(l => l.IsRelayed && IsLinkTo(l, relayed.To)))
            link.HangUp();
    }

    private string Describe(RelayedLink relayed) =>
        $"{membership.Self.Name} reaches {relayed.To.Name} only through {relayed.Through.Name}. "
        + $"Fix the network between {membership.Self.Name} and {relayed.To.Name} "
        + $"before you stop {relayed.Through.Name}.";

    private static bool IsLinkTo(Link link, Incarnation to) =>
        LinkRoutes.KeyOf(link.RemoteAddress) == LinkRoutes.KeyOf(AddressOf(to));

    private static Address AddressOf(Incarnation incarnation) => Address.Parse(incarnation.Address);

    private static bool HasSucceeded(Task<bool> probe) => probe is { IsCompletedSuccessfully: true, Result: true };

    [LoggerMessage(1301, LogLevel.Warning, "{Text}", EventName = "Begins")]
    private static partial void LogRelayed(ILogger log, string text);

    [LoggerMessage(1302, LogLevel.Information, "{Node} is reached directly again", EventName = "Ends")]
    private static partial void LogDirectAgain(ILogger log, string node);

    /// <summary>A link that is currently relayed.</summary>
    /// <param name="To">The member that this node cannot reach directly.</param>
    /// <param name="Through">The intermediate node.</param>
    /// <param name="Since">The <see cref="Stopwatch"/> timestamp at which relaying began.</param>
    /// <param name="PassedChecks">How many checks in a row the direct link has passed.</param>
    private sealed record RelayedLink(Incarnation To, Incarnation Through, long Since, int PassedChecks = 0);
}
