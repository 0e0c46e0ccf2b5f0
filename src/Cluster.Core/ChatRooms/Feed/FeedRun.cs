using System.Diagnostics;
using ActorCluster.Controller;
using ActorCluster.Storage;

namespace ActorCluster.Feed;

/// <summary>
/// One run of a feed handler, which starts from the stored progress. It reads the journal ahead of the workers, saves
/// the progress, and carries out operators' requests to retry or skip stuck events.
/// </summary>
internal sealed class FeedRun : IAsyncDisposable
{
    private static readonly TimeSpan s_saveInterval = TimeSpan.FromMilliseconds(500);

    private readonly string _name;
    private readonly FeedPace _pace;
    private readonly StoreConnection _connection;
    private readonly FeedDelivery _delivery;
    private readonly ControllerTerm _term;
    private readonly FeedCursor _cursor;
    private readonly FeedProgressTable _progressTable;
    private readonly StuckEventTable _stuckTable;
    private readonly FeedReader _reader;
    private readonly FeedWorkers _workers;

    private FeedProgress _saved = new(0, []);
    private List<StuckEvent> _savedStuck = [];
    private long _savedAt = Stopwatch.GetTimestamp();
    private long _busyAt = Stopwatch.GetTimestamp();

    /// <summary>The journal position up to which rows have been read into the backlog.</summary>
    private long _readTo;

    /// <summary>
    /// The approximate time, in ticks, of the oldest row that exists but is not read yet, or 0 if there is none.
    /// </summary>
    private long _unreadSince;
    private FeedRow _newest;
    private FeedRow _newestRoomRow;

    public FeedRun(
        FeedSetup setup,
        StoreConnection connection,
        FeedDelivery delivery,
        ControllerTerm term,
        CancellationToken stop
    )
    {
        _name = setup.Name;
        _pace = new FeedPace(setup.Delay);
        _connection = connection;
        _delivery = delivery;
        _term = term;
        _cursor = new FeedCursor(connection, setup.Name);
        _progressTable = new FeedProgressTable(connection.Store);
        _stuckTable = new StuckEventTable(connection.Store);
        _reader = new FeedReader(connection.Store, setup.Entities?.Kind, setup.Notices);
        _workers = new FeedWorkers(setup, delivery, _reader, term, stop);
    }

    /// <summary>The events that wait for delivery. Thread-safe.</summary>
    public FeedBacklog Backlog => _workers.Backlog;

    /// <summary>When the oldest unhandled event was written, in ticks, or 0 if there is none. Thread-safe.</summary>
    public long OldestUnhandledAt =>
        Backlog.Heads() is [var oldest, ..] ? oldest.Slot.Created : Volatile.Read(ref _unreadSince);

    /// <summary>
    /// A recently read row by which a rollback of the database is detected: as long as the database has this row, it
    /// has lost none of the earlier ones. While deliveries are pending, it is the newest row of a room instead of the
    /// newest row of any kind. The application's own persistent actors may delete their rows at any time, and the loss
    /// of such a row would look like a rollback and cancel the calls in progress.
    /// </summary>
    private FeedRow RollbackCheckRow => Backlog.IsEmpty ? _newest : _newestRoomRow;

    public async Task LoadAsync()
    {
        var cursor = await _cursor.LoadAsync().ConfigureAwait(false);
        _saved = await _connection.ReadAsync(db => _progressTable.LoadAsync(db, _name, cursor)).ConfigureAwait(false);
        _savedStuck = await _connection.WriteAsync(db => _stuckTable.LoadAsync(db, _name)).ConfigureAwait(false);
        var heads = await _reader.ReadAllAtAsync(_saved.Waiting).ConfigureAwait(false);

        // A waiting event's room is known only from its row, which the retention deletes if the handler has not run for
        // a long time. In that case, start again from the cursor.
        if (heads.Count(head => head.Room is not null) < _saved.Waiting.Count)
        {
            _saved = new FeedProgress(cursor, []);
            heads = [];
        }

        _readTo = _saved.ReadTo;
        if (heads.Count == 0)
            return;
        RememberNewest([.. heads, .. await _reader.ReadAtAsync([_readTo]).ConfigureAwait(false)]);
        await _workers.ResumeAsync(heads, _readTo, _savedStuck).ConfigureAwait(false);
    }

    /// <summary>Reads, delivers and saves once, and returns how long to pause before the next step.</summary>
    /// <exception cref="FeedOutdatedException">This run must end.</exception>
    public async Task<TimeSpan> StepAsync()
    {
        var began = Stopwatch.GetTimestamp();
        var hasMore = Backlog.WantsMore && await ReadAsync().ConfigureAwait(false);
        await _workers.WorkAsync(_pace.Period - Stopwatch.GetElapsedTime(began)).ConfigureAwait(false);
        if (!_term.IsOver)
            await SaveIfDueAsync().ConfigureAwait(false);
        var pause = _pace.PeriodAfter(Stopwatch.GetElapsedTime(_busyAt)) - Stopwatch.GetElapsedTime(began);
        var continuesAtOnce = hasMore || pause < TimeSpan.Zero;
        return continuesAtOnce ? TimeSpan.Zero : pause;
    }

    public ValueTask DisposeAsync() => _workers.DisposeAsync();

    /// <summary>Reads the next rows into the backlog. Returns whether more rows are likely to be waiting.</summary>
    private async Task<bool> ReadAsync()
    {
        var rows = await _reader.ReadAsync(_readTo).ConfigureAwait(false);
        if (rows.Count > 0)
        {
            // A database that was rolled back reuses positions that were already read, so new events could be skipped.
            // No check is needed if the saved cursor equals the read position: a rollback would have reset the stored
            // cursor too, and the next compare-and-set of it fails.
            var isSaved = _saved.Cursor == _readTo;
            if (!isSaved && !await _reader.ExistsAsync(RollbackCheckRow).ConfigureAwait(false))
                throw new FeedOutdatedException();
            await _workers.AddAsync(rows).ConfigureAwait(false);
            RememberNewest(rows);
            _readTo = rows[^1].Position;
        }

        if (rows.Count > 0 || _reader.HeldBackSince > 0)
            _busyAt = Stopwatch.GetTimestamp();
        var hasMore = rows.Count == FeedReader.RowsMax;
        Volatile.Write(ref _unreadSince, hasMore ? rows[^1].WaitsSince : _reader.HeldBackSince);
        return hasMore;
    }

    private void RememberNewest(List<FeedRow> rows)
    {
        _newest = rows[^1];
        if (rows.FindLastIndex(row => row.Room is not null) is >= 0 and var last)
            _newestRoomRow = rows[last];
    }

    /// <summary>
    /// Saves the progress. While no room is waiting, only the cursor needs saving, and it is moved immediately.
    /// </summary>
    private async Task SaveIfDueAsync()
    {
        if (Backlog.IsEmpty && _savedStuck.Count == 0)
        {
            if (_saved.Cursor == _readTo)
                return;
            if (!await _cursor.TryMoveAsync(_saved.Cursor, _readTo, RollbackCheckRow).ConfigureAwait(false))
                throw new FeedOutdatedException();
            _saved = new FeedProgress(_readTo, []);
        }
        else
        {
            if (Stopwatch.GetElapsedTime(_savedAt) < s_saveInterval)
                return;
            await _connection.TransactAsync(SaveAsync).ConfigureAwait(false);
        }
        _savedAt = Stopwatch.GetTimestamp();
    }

    /// <summary>
    /// Saves the cursor, the progress, the stuck events and the replies to operators in one transaction. An operator
    /// thus sees a skip confirmed only once it is stored, so that a node which takes over does not deliver the event.
    /// </summary>
    private async Task SaveAsync(StoreSession db)
    {
        if (_savedStuck.Count > 0)
            await ApplyOperatorRequestsAsync(db).ConfigureAwait(false);
        var heads = Backlog.Heads();
        var progress = new FeedProgress(_readTo, heads.ConvertAll(turn => turn.Slot.Position));
        if (!progress.IsSameAs(_saved))
        {
            if (!await _cursor.TryMoveAsync(db, _saved.Cursor, progress.Cursor, RollbackCheckRow).ConfigureAwait(false))
                throw new FeedOutdatedException();
            await _progressTable.SaveAsync(db, _name, progress).ConfigureAwait(false);
        }

        List<StuckEvent> stuck =
        [
            .. heads.Select(turn => turn.Stuck).OfType<StuckEvent>().Take(StuckEventTable.RowsPerHandler),
        ];
        await _stuckTable.SaveAsync(db, _name, _savedStuck, stuck).ConfigureAwait(false);
        _saved = progress;
        _savedStuck = stuck;
    }

    private async Task ApplyOperatorRequestsAsync(StoreSession db)
    {
        foreach (var (id, request) in await _stuckTable.RequestsAsync(db, _name).ConfigureAwait(false))
        {
            string reply;
            if (request == StuckRequest.Retry && Backlog.Retry(id))
            {
                reply = StuckRequest.None;
            }
            else if (request == StuckRequest.Skip && Backlog.Skip(id) is { } skipped)
            {
                reply = StuckRequest.Skipped;
                _delivery.ReportSkipped(skipped);
            }
            else
            {
                continue; // The event is no longer stuck, so this save deletes its row.
            }

            _delivery.EndPause();
            await _stuckTable.TrySetAsync(db, _name, id, request, reply).ConfigureAwait(false);
        }
    }
}
