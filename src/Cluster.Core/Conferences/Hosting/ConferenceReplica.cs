using ActorCluster.ChatRooms;
using ActorCluster.Placement;

namespace ActorCluster.Conferences;

/// <summary>
/// A media room's replica of its conference's state, kept up to date by the conference's events. Thread-safe.
/// </summary>
internal sealed class ConferenceReplica
{
    private readonly Conference _conference = new();
    private TaskCompletionSource _changed = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>
    /// The sequence number of the last applied event; <see cref="long.MaxValue"/> once the replica is closed.
    /// </summary>
    private long _head;

    public bool IsClosed => Read(_ => _head == long.MaxValue);

    public void Restore(ConferenceState state, long head) =>
        Change(head, () => _conference.Restore(new RoomSnapshot(null, [], [], state)));

    public void Apply(RoomItem item) => Change(item.Seq, () => _conference.Apply(item.Event, item.Seq));

    /// <summary>Marks that no further event will arrive, which ends all waits for one.</summary>
    public void Close() => Change(long.MaxValue, () => { });

    public T Read<T>(Func<Conference, T> read)
    {
        lock (_conference)
            return read(_conference);
    }

    /// <summary>
    /// Returns how many participants are present and what they send, on all of the conference's servers.
    /// </summary>
    public MediaUse CurrentUse() =>
        Read(conference =>
            conference
                .Participants.All.Where(participant => participant.Status == ParticipantStatus.Here)
                .Aggregate(default(MediaUse), (use, participant) => use.Plus(participant.UseIn(conference.Plan)))
        );

    /// <summary>
    /// Waits until the event with this sequence number is applied, or the replica is closed. Returns false on a
    /// timeout.
    /// </summary>
    public async Task<bool> WaitForAsync(long seq, TimeSpan within)
    {
        using var timeout = new CancellationTokenSource(within);
        while (Read(_ => _head < seq ? _changed.Task : null) is { } changed)
        {
            await changed.WaitAsync(timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (timeout.IsCancellationRequested)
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
