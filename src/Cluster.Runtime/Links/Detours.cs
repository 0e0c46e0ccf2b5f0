using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics;
using ActorCluster.Events;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using Akka.Actor;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Links;

/// <summary>Leads the link to a member through a third one while it cannot be reached directly. Where that fails, nothing changes for the resolver.</summary>
/// <remarks>Thread-safe.</remarks>
internal sealed partial class Detours(
    MembershipAgent membership,
    LinkWays ways,
    LinkTransport transport,
    TimeSpan heartbeat,
    Action<ClusterEvent> tell,
    ILogger log
)
{
    /// <summary>The way back costs a pause too, so a link must be good for so many looks on end.</summary>
    private const int MendedAfter = 10;

    private static readonly TimeSpan AnswersWithin = TimeSpan.FromSeconds(0.5);
    private static readonly TimeSpan FoundWithin = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<long, Detour> _detours = [];

    public ImmutableArray<BrokenLinkLine> Status =>
        [
            .. _detours
                .Values.OrderBy(d => d.To.Ordinal)
                .Select(d => new BrokenLinkLine(
                    membership.Self.Name,
                    d.To.Name,
                    Stopwatch.GetElapsedTime(d.Since).TotalSeconds,
                    d.Through.Name
                )),
        ];

    /// <summary>For the diagnostics.</summary>
    public IEnumerable<string> Warnings => _detours.Values.Select(TextOf);

    public async Task RunAsync(CancellationToken stop)
    {
        await Task.Delay(4 * heartbeat, stop).ConfigureAwait(false); // A starting node reaches no member yet.
        for (var turn = 0L; !membership.Ended.IsCompleted; turn++)
        {
            await LookAsync(membership.Snapshot, turn).WaitAsync(stop).ConfigureAwait(false);
            await Task.Delay(heartbeat, stop).ConfigureAwait(false);
        }
    }

    private async Task LookAsync(MembershipSnapshot snapshot, long turn)
    {
        foreach (var gone in _detours.Values.Where(d => !IsIn(d.To) || !IsIn(d.Through)))
            End(gone);
        var doubted = snapshot
            .Members.Where(row => _detours.ContainsKey(row.Id) || !membership.IsReachable(row))
            .Select(row => (Incarnation: row, Knock: transport.Dialler.ReachesAsync(At(row))))
            .ToList();
        await ((Task)Task.WhenAll(doubted.Select(d => d.Knock)))
            .WaitAsync(AnswersWithin)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var broken = doubted.Where(d => !HasAnswered(d.Knock)).Select(d => d.Incarnation.Id).ToList();
        foreach (var detour in _detours.Values)
            Count(detour, isGood: !broken.Contains(detour.To.Id));
        var helpers = DetourRule.Helpers(snapshot, membership.Self.Id, broken, turn).ToList();
        await Task.WhenAll(
                doubted
                    .Where(d => broken.Contains(d.Incarnation.Id) && !membership.IsReachable(d.Incarnation))
                    .Select(async d =>
                    {
                        if (
                            _detours.TryGetValue(d.Incarnation.Id, out var known)
                            && await FindAsync(d.Incarnation, [known.Through]).ConfigureAwait(false) is not null
                        )
                            return;
                        // A node that is short of CPU may only have been late to see the answer.
                        if (
                            await FindAsync(d.Incarnation, helpers).ConfigureAwait(false) is { } through
                            && !HasAnswered(d.Knock)
                        )
                            Begin(d.Incarnation, through);
                    })
            )
            .ConfigureAwait(false);

        bool IsIn(Incarnation other) => snapshot.Find(other.Id) is { State: IncarnationState.Up };
    }

    /// <summary>The quickest of them to reach the peer; null for none.</summary>
    private async Task<Incarnation?> FindAsync(Incarnation peer, List<Incarnation> helpers)
    {
        var late = Task.Delay(FoundWithin);
        await foreach (var found in Task.WhenEach(helpers.Select(TryAsync)).ConfigureAwait(false))
            if (found.Result is { } helper)
                return helper;
        return null;

        async Task<Incarnation?> TryAsync(Incarnation helper)
        {
            var reaches = transport.Dialler.ReachesAsync(At(peer), At(helper));
            await Task.WhenAny(reaches, late).ConfigureAwait(false);
            return HasAnswered(reaches) ? helper : null;
        }
    }

    private void Begin(Incarnation peer, Incarnation through)
    {
        var detour = _detours[peer.Id] = new Detour(
            peer,
            through,
            _detours.GetValueOrDefault(peer.Id)?.Since ?? Stopwatch.GetTimestamp()
        );
        ways.Lead(At(peer), At(through));
        membership.Expect(peer);
        // A link that lives beats five times in that time.
        foreach (
            var link in transport.Links.Where(l => l.SilentFor > 2 * heartbeat && (!l.IsDialled || Leads(l, peer)))
        )
            link.HangUp();
        Begins(log, TextOf(detour));
        // Both ends tell of it, and a link may come and go.
        var id = FormattableString.Invariant(
            $"link-{Math.Min(peer.Id, membership.Self.Id)}-{Math.Max(peer.Id, membership.Self.Id)}-{TimeProvider.System.GetUtcNow():yyyyMMddHH}"
        );
        tell(new ClusterEvent(id, ClusterEvent.Link, peer.Name, TextOf(detour)));
    }

    private void Count(Detour detour, bool isGood)
    {
        detour = _detours[detour.To.Id] = detour with { GoodLooks = isGood ? detour.GoodLooks + 1 : 0 };
        if (detour.GoodLooks < (membership.IsReachable(detour.To) ? MendedAfter : 1))
            return;
        End(detour);
        Ends(log, detour.To.Name);
    }

    private void End(Detour detour)
    {
        _detours.TryRemove(detour.To.Id, out _);
        ways.Straighten(At(detour.To));
        foreach (var link in transport.Links.Where(l => l.IsDetour && Leads(l, detour.To)))
            link.HangUp();
    }

    private string TextOf(Detour detour) =>
        $"{membership.Self.Name} reaches {detour.To.Name} only through {detour.Through.Name}. Fix the network between the two before you stop that node.";

    private static bool Leads(Link link, Incarnation to) =>
        LinkWays.KeyOf(link.RemoteAddress) == LinkWays.KeyOf(At(to));

    private static Address At(Incarnation incarnation) => Address.Parse(incarnation.Address);

    private static bool HasAnswered(Task<bool> asked) => asked is { IsCompletedSuccessfully: true, Result: true };

    [LoggerMessage(1301, LogLevel.Warning, "{Text}")]
    private static partial void Begins(ILogger log, string text);

    [LoggerMessage(1302, LogLevel.Information, "{Node} is reached directly again")]
    private static partial void Ends(ILogger log, string node);

    private sealed record Detour(Incarnation To, Incarnation Through, long Since, int GoodLooks = 0);
}
