using ActorCluster.Placement;
using ActorCluster.Rooms;

namespace ActorCluster.Conferences;

/// <summary>A media room's copy of its conference, kept up to date by the conference's events. Thread-safe.</summary>
internal sealed class ConferenceCopy
{
    private readonly Conference _conference = new();
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _head;

    public bool IsClosed => Read(_ => _head == long.MaxValue);

    public void Restore(ConferenceState state, long head) =>
        Change(head, () => _conference.Restore(new RoomSnapshot(null, [], [], state)));

    public void Apply(RoomItem item) => Change(item.Seq, () => _conference.Apply(item.Event, item.Seq));

    /// <summary>No event follows, so nobody waits for one.</summary>
    public void Close() => Change(long.MaxValue, () => { });

    public T Read<T>(Func<Conference, T> read)
    {
        lock (_conference)
            return read(_conference);
    }

    /// <summary>Who is in the conference and sends, on all of its servers.</summary>
    public MediaUse Use() =>
        Read(conference =>
            conference
                .People.All.Where(person => person.Standing == PersonStanding.Here)
                .Aggregate(default(MediaUse), (use, person) => use.Plus(person.UseIn(conference.Plan)))
        );

    /// <summary>False if that event has not arrived in time.</summary>
    public async Task<bool> ReachAsync(long seq, TimeSpan within)
    {
        using var patience = new CancellationTokenSource(within);
        while (Read(_ => _head < seq ? _changed.Task : null) is { } changed)
        {
            await changed.WaitAsync(patience.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (patience.IsCancellationRequested)
                return false;
        }
        return true;
    }

    private void Change(long head, Action change)
    {
        lock (_conference)
        {
            change();
            _head = head;
            _changed.SetResult();
            _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);
        }
    }
}
