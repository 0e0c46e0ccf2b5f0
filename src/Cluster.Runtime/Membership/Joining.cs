using ActorCluster.Common;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>Carries out what <see cref="JoinStep"/> decides, until this node is a member.</summary>
/// <remarks>Not thread-safe, but for <see cref="WaitsFor"/>.</remarks>
internal sealed class Joining(
    ActorSystem system, Cluster cluster, MembershipTable place, Life self, SharedSettings settings, IReadOnlyList<string> secretMarks, RuntimeOptions options,
    Task warm, OriginalWait? original) : IJoining
{
    /// <summary>A member that does not let this node in within that time is asked again, or another one.</summary>
    private static readonly TimeSpan LetInWithin = TimeSpan.FromSeconds(2);

    /// <summary>Most waits are over before an operator could read of them.</summary>
    private static readonly TimeSpan WorthTellingAfter = TimeSpan.FromSeconds(3);

    private readonly Greetings _greetings = new(system);
    private readonly Admission _admission = new(system, self);
    private string? _joins;
    private long _asked;
    private TimeSpan _askedAt;
    private TimeSpan _waitsSince;
    private bool _isTold;
    private volatile string? _waitsFor;

    public string? WaitsFor => _waitsFor;

    // With another secret it would get no answer, and is meant to be a cluster of its own.
    public bool HoldsVerdicts(Roster roster, LifeWatch watch, TimeSpan now) =>
        original is not null && secretMarks.Contains(roster.SecretMark) && original.Lasts(roster, watch, now);

    public async Task<JoinOutcome> NextAsync(Roster roster, LifeWatch watch, TimeSpan now)
    {
        if (_joins is not null && cluster.SelfMember.Status == MemberStatus.Up)
        {
            return await place.EnterAsync(_joins, secretMarks[0]).ConfigureAwait(false)
                ? new JoinOutcome(IsIn: true)
                : new JoinOutcome(End: Anew("the cluster that it joined is no more"));
        }
        if (!cluster.State.Members.IsEmpty)
        {
            // Let in, but not up yet: that takes a member that is.
            return roster.Find(self.Id) is { State: LifeState.Founding } || roster.In.Any() ? new JoinOutcome() : new JoinOutcome(End: Anew("everybody whom it joined is gone"));
        }
        if (roster.Find(self.Id) is { State: LifeState.Founding })
        {
            _joins = roster.Cluster;
            cluster.Join(cluster.SelfAddress);
            return new JoinOutcome();
        }
        if (roster.In.Where(member => !watch.HasMoved(member)).ToList().FindAll(_admission.IsUnknownTo) is [var other, ..])
        {
            // Read after the answer: a fail-over of the database may have lost this node's row for everybody.
            if ((await place.ReadAsync().ConfigureAwait(false)).Find(self.Id) is null) return new JoinOutcome();
            return new JoinOutcome(End: new NodeEnd(
                ExitCodes.StoreMismatch,
                $"This node's database is a copy: {other.Name} runs at {other.Address} on another one. Give Cluster:Store the cluster's database. " +
                "To run a separate cluster on the copy, give it another Cluster:Secret.",
                BeginsAnew: false));
        }

        if (roster.Live.Refusal(roster.In.Any()) is { } unobeyed) return new JoinOutcome(End: new NodeEnd(ExitCodes.Refused, unobeyed, BeginsAnew: false));
        switch (JoinStep.WithoutVoters(roster, self, options.Downing.Role, options.HostList) ?? JoinStep.Next(roster, self, settings, secretMarks, watch, _greetings.DoesAnswer))
        {
            case JoinStep.Refuse(var why):
                return new JoinOutcome(End: new NodeEnd(ExitCodes.Refused, why, BeginsAnew: false));
            case JoinStep.Found:
                await place.FoundAsync(Guid.NewGuid().ToString("n"), settings.ToString(), secretMarks[0]).ConfigureAwait(false);
                return new JoinOutcome(); // The next look tells who founds.
            case JoinStep.Join(var member):
                if (!warm.IsCompleted) return new JoinOutcome(); // Coordinators wait for a member from the moment that it is one, so its regions must follow at once.
                if (member.Id == _asked && now - _askedAt < LetInWithin) return new JoinOutcome();
                (_joins, _asked, _askedAt, _waitsFor) = (roster.Cluster, member.Id, now, null);
                cluster.Join(Address.Parse(member.Address));
                return new JoinOutcome();
            case JoinStep.Wait(var reason):
                if (_waitsFor != reason) (_waitsFor, _waitsSince, _isTold) = (reason, now, false);
                if (_isTold || now - _waitsSince < WorthTellingAfter) return new JoinOutcome();
                _isTold = true;
                return new JoinOutcome(News: reason);
            case var unknown:
                throw new System.Diagnostics.UnreachableException($"No way to carry out {unknown}.");
        }
    }

    private static NodeEnd Anew(string why) => new(ExitCodes.Down, why, BeginsAnew: true);
}
