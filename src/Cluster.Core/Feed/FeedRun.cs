using System.Diagnostics;
using ActorCluster.Controller;
using ActorCluster.Storage;

namespace ActorCluster.Feed;

/// <summary>Follows the journal from what is stored: reads ahead, saves the progress, and obeys operators.</summary>
internal sealed class FeedRun : IAsyncDisposable
{
    private static readonly TimeSpan s_busyPause = TimeSpan.FromMilliseconds(40);
    private static readonly TimeSpan s_idlePause = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan s_idleAfter = TimeSpan.FromSeconds(4);
    private static readonly TimeSpan s_saveEvery = TimeSpan.FromMilliseconds(500);

    private readonly string _name;
    private readonly StoreLine _line;
    private readonly FeedDelivery _delivery;
    private readonly ControllerTerm _term;
    private readonly FeedCursor _cursor;
    private readonly FeedProgressTable _progressTable;
    private readonly StuckTable _stuckTable;
    private readonly FeedReader _reader;
    private readonly FeedWorkers _workers;

    private FeedProgress _saved = new(0, []);
    private List<StuckEvent> _savedStuck = [];
    private long _savedAt = Stopwatch.GetTimestamp();
    private long _busyAt = Stopwatch.GetTimestamp();
    private long _readTo;
    private long _unreadSince;
    private FeedRow _newest;
    private FeedRow _newestOfARoom;

    public FeedRun(FeedSetup setup, StoreLine line, FeedDelivery delivery, ControllerTerm term, CancellationToken stop)
    {
        _name = setup.Name;
        _line = line;
        _delivery = delivery;
        _term = term;
        _cursor = new FeedCursor(line, setup.Name);
        _progressTable = new FeedProgressTable(line.Store);
        _stuckTable = new StuckTable(line.Store);
        _reader = new FeedReader(line.Store);
        _workers = new FeedWorkers(setup, delivery, _reader, term, stop);
    }

    /// <summary>Thread-safe.</summary>
    public FeedBacklog Backlog => _workers.Backlog;

    /// <summary>When the oldest event was written that is not handled, in ticks; 0 for none. Thread-safe.</summary>
    public long BehindSince =>
        Backlog.Heads() is [var oldest, ..] ? oldest.Slot.Created : Volatile.Read(ref _unreadSince);

    /// <summary>
    /// A row that was read last: while the database has it, it has lost none of the earlier ones. The application's
    /// actors delete their rows at any time, and that must not end a run that has calls under way.
    /// </summary>
    private FeedRow Witness => Backlog.IsEmpty ? _newest : _newestOfARoom;

    public async Task LoadAsync()
    {
        var cursor = await _cursor.LoadAsync().ConfigureAwait(false);
        _saved = await _line.ReadAsync(db => _progressTable.LoadAsync(db, _name, cursor)).ConfigureAwait(false);
        _savedStuck = await _line.WriteAsync(db => _stuckTable.LoadAsync(db, _name)).ConfigureAwait(false);
        var heads = await _reader.AllAtAsync(_saved.Waiting).ConfigureAwait(false);

        // Only its row tells an event's room. The retention deletes it once a handler has not run for long.
        if (heads.Count(head => head.Room is not null) < _saved.Waiting.Count)
        {
            _saved = new FeedProgress(cursor, []);
            heads = [];
        }

        _readTo = _saved.ReadTo;
        if (heads.Count == 0)
            return;
        NoteRead([.. heads, .. await _reader.AtAsync([_readTo]).ConfigureAwait(false)]);
        await _workers.ResumeAsync(heads, _readTo, _savedStuck).ConfigureAwait(false);
    }

    /// <summary>Reads, delivers and saves once, and returns how long to pause before the next step.</summary>
    /// <exception cref="FeedOutdatedException">This run must end.</exception>
    public async Task<TimeSpan> StepAsync()
    {
        var began = Stopwatch.GetTimestamp();
        var hasMore = Backlog.WantsMore && await ReadAsync().ConfigureAwait(false);
        await _workers.WorkAsync(s_busyPause - Stopwatch.GetElapsedTime(began)).ConfigureAwait(false);
        if (!_term.IsOver)
            await SaveIfDueAsync().ConfigureAwait(false);
        var period = Stopwatch.GetElapsedTime(_busyAt) > s_idleAfter ? s_idlePause : s_busyPause;
        var pause = period - Stopwatch.GetElapsedTime(began);
        return hasMore || pause < TimeSpan.Zero ? TimeSpan.Zero : pause;
    }

    public ValueTask DisposeAsync() => _workers.DisposeAsync();

    /// <summary>Returns whether more rows are likely to wait.</summary>
    private async Task<bool> ReadAsync()
    {
        var rows = await _reader.ReadAsync(_readTo).ConfigureAwait(false);
        if (rows.Count > 0)
        {
            // A database that has gone back gives positions that were read already to other rows.
            var isSaved = _saved.Cursor == _readTo; // Then the cursor has gone back too, and cannot be moved.
            if (!isSaved && !await _reader.HasAsync(Witness).ConfigureAwait(false))
                throw new FeedOutdatedException();
            _workers.Add(rows);
            NoteRead(rows);
            _readTo = rows[^1].Position;
        }

        if (rows.Count > 0 || _reader.HeldBackSince > 0)
            _busyAt = Stopwatch.GetTimestamp();
        var hasMore = rows.Count == FeedReader.RowsMax;
        Volatile.Write(ref _unreadSince, hasMore ? rows[^1].Created : _reader.HeldBackSince);
        return hasMore;
    }

    private void NoteRead(List<FeedRow> rows)
    {
        _newest = rows[^1];
        if (rows.FindLastIndex(row => row.Room is not null) is >= 0 and var last)
            _newestOfARoom = rows[last];
    }

    /// <summary>While no room waits, the cursor is all there is to save, and it is moved at once.</summary>
    private async Task SaveIfDueAsync()
    {
        if (Backlog.IsEmpty && _savedStuck.Count == 0)
        {
            if (_saved.Cursor == _readTo)
                return;
            if (!await _cursor.TryMoveAsync(_saved.Cursor, _readTo, Witness).ConfigureAwait(false))
                throw new FeedOutdatedException();
            _saved = new FeedProgress(_readTo, []);
        }
        else
        {
            if (Stopwatch.GetElapsedTime(_savedAt) < s_saveEvery)
                return;
            await _line.TransactAsync(SaveAsync).ConfigureAwait(false);
        }
        _savedAt = Stopwatch.GetTimestamp();
    }

    /// <summary>In one transaction, so that an operator learns of a skip only once the next node would honour it.</summary>
    private async Task SaveAsync(StoreSession db)
    {
        if (_savedStuck.Count > 0)
            await ObeyAsync(db).ConfigureAwait(false);
        var heads = Backlog.Heads();
        var progress = new FeedProgress(_readTo, heads.ConvertAll(turn => turn.Slot.Position));
        if (!progress.IsSameAs(_saved))
        {
            if (!await _cursor.TryMoveAsync(db, _saved.Cursor, progress.Cursor, Witness).ConfigureAwait(false))
                throw new FeedOutdatedException();
            await _progressTable.SaveAsync(db, _name, progress).ConfigureAwait(false);
        }

        List<StuckEvent> stuck =
        [
            .. heads.Select(turn => turn.Stuck).OfType<StuckEvent>().Take(StuckTable.RowsPerHandler),
        ];
        await _stuckTable.SaveAsync(db, _name, _savedStuck, stuck).ConfigureAwait(false);
        _saved = progress;
        _savedStuck = stuck;
    }

    private async Task ObeyAsync(StoreSession db)
    {
        foreach (var (id, request) in await _stuckTable.RequestsAsync(db, _name).ConfigureAwait(false))
        {
            string answer;
            if (request == StuckRequest.Retry && Backlog.Retry(id))
            {
                answer = StuckRequest.None;
            }
            else if (request == StuckRequest.Skip && Backlog.Skip(id) is { } skipped)
            {
                answer = StuckRequest.Skipped;
                _delivery.ReportSkipped(skipped);
            }
            else
            {
                continue; // It is no longer stuck, so this save deletes its row.
            }

            _delivery.EndPause();
            await _stuckTable.TrySetAsync(db, _name, id, request, answer).ConfigureAwait(false);
        }
    }
}
