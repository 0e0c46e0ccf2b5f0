using System.Globalization;
using ActorCluster.Controller;
using ActorCluster.Membership;
using ActorCluster.Tests.Membership;

namespace ActorCluster.Tests.Controllers;

/// <summary>Three hosts and a store in a time of their own: a minute with faults, and half a minute without.</summary>
internal sealed class ControllerSimulation
{
    private const double FaultsUntil = 60;
    private const double End = 90;

    private readonly PriorityQueue<(SimulatedHost Host, int IncarnationId, IEnumerator<double> Task), double> _tasks =
        new();
    private readonly ControllerPlan _plan = new("c", [], SingletonMode.Sticky);
    private readonly ControllerTimes _times;
    private readonly SimulatedHost[] _hosts;
    private readonly bool _isCareful;
    private readonly Random _random;
    private ControllerRow _row = new("c");
    private MembershipSnapshot _snapshot = Rows.Of("ann bob carl");
    private double _now;
    private double _lastEffect;
    private long _highest;

    public ControllerSimulation(int seed, bool isCareful, TimeSpan? takenAfter = null)
    {
        _random = new Random(seed);
        _isCareful = isCareful;
        _times = ControllerTimes.Default with { FreeAfter = takenAfter ?? ControllerTimes.Default.FreeAfter };
        // A tenth between two clocks is a hundred times more than real ones drift.
        _hosts =
        [
            .. _snapshot.Incarnations.Select(row => new SimulatedHost(
                row.Name,
                row.Id,
                0.95 + (0.1 * _random.NextDouble()),
                _random.Next(1_000)
            )),
        ];
    }

    /// <summary>What went wrong first, in words; null for nothing.</summary>
    public string? Finding { get; private set; }

    public void Run()
    {
        foreach (var host in _hosts)
            Begin(host);
        while (Finding is null && _tasks.TryDequeue(out var next, out var at) && at < End)
        {
            _now = at;
            if (next.IncarnationId != next.Host.Starts)
                continue; // It was killed.
            if (next.Host.FrozenUntil > at)
                _tasks.Enqueue(next, next.Host.FrozenUntil);
            else if (next.Task.MoveNext())
                _tasks.Enqueue(next, at + next.Task.Current);
        }
        if (Finding is null && _now - _lastEffect > 2)
            Find($"nobody runs it since {_lastEffect:0.0} s; the row says {_row}");
    }

    private void Begin(SimulatedHost host)
    {
        host.Begin(new ControllerTracker(_plan, _times));
        foreach (var task in (IEnumerable<double>[])[Look(host), Act(host), Suffer(host)])
            _tasks.Enqueue((host, host.Starts, task.GetEnumerator()), _now + (_random.NextDouble() / 10));
    }

    /// <summary>As the real host does it: look at the row, ask the rule, do it.</summary>
    private IEnumerable<double> Look(SimulatedHost host)
    {
        while (true)
        {
            yield return Way();
            var (row, snapshot) = (_row with { Hosts = [.. _snapshot.Members.Select(entry => entry.Id)] }, _snapshot);
            yield return Way();
            var now = host.Time(_now);
            host.Memory.Observe(row, snapshot, "", now);
            if (host.HasEnded(now) && (row.IncarnationId, row.Token) != (host.IncarnationId, host.Token))
                host.Forget();
            var own =
                host.Token > 0
                    ? new OwnTerm(
                        host.Token,
                        host.HasEnded(now),
                        host.EndsAt is not null,
                        true,
                        now - host.RenewedAt,
                        now - host.HeldSince
                    )
                    : null;
            var step = ControllerRule.Next(
                host.Memory.GetObservation(
                    host.IncarnationId,
                    snapshot.Find(host.IncarnationId)?.State == IncarnationState.Up,
                    own,
                    now
                ),
                _plan.Mode,
                _times
            );
            if (step is ControllerStep.Stop or ControllerStep.Lose)
                host.EndsAt ??= now + TimeSpan.FromSeconds(_random.NextDouble());
            if (step == ControllerStep.Lose)
                host.OverAt = now;
            if (step is ControllerStep.Take or ControllerStep.Renew or ControllerStep.Release or ControllerStep.Stay)
            {
                yield return Way();
                var isDone = Store(host, step, row);
                yield return Way();
                if (step == ControllerStep.Release)
                    host.Forget();
                // Every tenth answer is lost: the next look has to tell.
                else if (isDone && step != ControllerStep.Stay && _random.Next(10) > 0)
                    host.Holds(step == ControllerStep.Take, row, now, _times.TermDuration);
            }
            yield return _times.PollInterval.TotalSeconds;
        }
    }

    private bool Store(SimulatedHost host, ControllerStep step, ControllerRow seen)
    {
        var isMember = _snapshot.Find(host.IncarnationId)?.State == IncarnationState.Up;
        var isHolder = (_row.IncarnationId, _row.Token) == (host.IncarnationId, seen.Token);
        ControllerRow? next = step switch
        {
            ControllerStep.Take when isMember && (_row.Token, _row.Renewal) == (seen.Token, seen.Renewal) => _row with
            {
                Node = host.Name,
                IncarnationId = host.IncarnationId,
                Token = _row.Token + 1,
                RequestedNode = "",
            },
            ControllerStep.Renew when isMember && isHolder => _row,
            ControllerStep.Release when isHolder => _row with { Node = "", IncarnationId = 0 },
            ControllerStep.Stay when isHolder => _row with { RequestedNode = "" },
            _ => null,
        };
        if (next is null)
            return false;
        _row = next with { Renewal = _row.Renewal + 1 };
        return true;
    }

    /// <summary>The work: an effect every 50 ms, which must never be of an older term than the one before.</summary>
    private IEnumerable<double> Act(SimulatedHost host)
    {
        while (true)
        {
            var now = host.Time(_now);
            if (host.Token > 0 && !host.HasEnded(now))
            {
                if (now >= host.OverAt)
                    host.EndsAt ??= host.OverAt + _times.StopTimeout; // Then its process is ended.
                if (now < host.OverAt || !_isCareful)
                {
                    if (host.Token < _highest)
                        Find($"{host.Name} acts in term {host.Token} after somebody did in {_highest}");
                    (_highest, _lastEffect) = (Math.Max(_highest, host.Token), _now);
                }
            }
            yield return 0.05;
        }
    }

    private IEnumerable<double> Suffer(SimulatedHost host)
    {
        while (_now < FaultsUntil)
        {
            yield return 10 * _random.NextDouble();
            switch (_random.Next(4))
            {
                case 0 when _isCareful:
                    host.FrozenUntil = _now + (12 * _random.NextDouble());
                    break;
                case 1: // Killed: the others find it, and it comes back as another life.
                    var dead = host.IncarnationId;
                    host.Die(_random.Next());
                    _tasks.Enqueue(
                        (host, host.Starts, Return(host, dead).GetEnumerator()),
                        _now + _random.NextDouble()
                    );
                    yield break;
                case 2: // Cut off: it finds out by itself.
                    Mark(host.IncarnationId, "other members did not hear it, says somebody");
                    yield return 4;
                    host.Die(_random.Next());
                    _tasks.Enqueue((host, host.Starts, Return(host, 0).GetEnumerator()), _now);
                    yield break;
                default:
                    _row = _row with { RequestedNode = _hosts[_random.Next(3)].Name };
                    break;
            }
        }
    }

    private IEnumerable<double> Return(SimulatedHost host, long dead)
    {
        Mark(dead, "its process has ended, says somebody");
        yield return 3 * _random.NextDouble();
        _snapshot = _snapshot with
        {
            Incarnations = _snapshot.Incarnations.Add(
                _snapshot.Incarnations[0] with
                {
                    Id = host.IncarnationId,
                    Name = host.Name,
                    State = IncarnationState.Up,
                    DownReason = "",
                    Ordinal = _snapshot.Incarnations.Length + 1,
                }
            ),
        };
        Begin(host);
    }

    private void Mark(long incarnationId, string why) =>
        _snapshot = _snapshot with
        {
            Incarnations =
            [
                .. _snapshot.Incarnations.Select(row =>
                    row.Id == incarnationId ? row with { State = IncarnationState.Down, DownReason = why } : row
                ),
            ],
        };

    /// <summary>One way to the store or back: milliseconds as a rule, sometimes seconds.</summary>
    private double Way() =>
        _now < FaultsUntil && _random.Next(20) == 0 ? 3 * _random.NextDouble() : 0.01 * _random.NextDouble();

    private void Find(string finding) =>
        Finding ??= string.Create(CultureInfo.InvariantCulture, $"at {_now:0.00} s {finding}.");
}
