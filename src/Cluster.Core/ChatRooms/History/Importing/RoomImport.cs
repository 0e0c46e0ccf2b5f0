using ActorCluster.ChatRooms;
using ActorCluster.Persistence;

namespace ActorCluster.History;

/// <summary>Imports one room's entries in batches, and then its state and read positions. Not thread-safe.</summary>
internal sealed class RoomImport(ImportRun run, TargetRoom room)
{
    private const int StateRoundsMax = 1_000;
    private const int PendingCharactersMax = 1 << 19;

    /// <summary>
    /// A kill leaves a batch's files unattached for a day, during which they count against their users' limit.
    /// </summary>
    private const int PendingFilesMax = 10;

    /// <summary>A batch needs four at most, unless it loses the race for its turn.</summary>
    private const int AttemptsMax = 100;

    /// <summary>
    /// The size of a batch in a room that its users are writing to. They wait for each, and their actor then restarts.
    /// </summary>
    private const int BusyRoomEventsMax = 250;

    private readonly List<ArchiveEntry> _pending = [];
    private int _characters;
    private int _files;
    private long _entries;
    private long _lastId;
    private bool _hasChanged;

    /// <summary>
    /// About how many events the room has, where long texts count as several. Waiting files make it large.
    /// </summary>
    public long Size => _files > 0 ? int.MaxValue : 1 + room.Wanted.Members!.Count + _entries + (_characters >> 8);

    /// <summary>The conversations that this one was imported as when one of its users had another id.</summary>
    public IReadOnlyList<TargetRoom> Replaced { get; init; } = [];

    /// <summary>Why the whole room is left out; null if it is not.</summary>
    private Reason? Objection =>
        room.IsDirect && RoomKey.UsersOf(room.Key).Any(run.Limits.Erased.Contains) ? Reason.ErasedUser
        : room.IsForeign && !_hasChanged && !run.Options.Appends ? Reason.RoomExists
        : null;

    public Task AddAsync(ArchiveEntry entry, CancellationToken cancel)
    {
        _pending.Add(entry);
        _entries++;
        _lastId = entry.Id;
        _characters += (entry.Text?.Length ?? 0) + (entry.Data?.Length ?? 0);
        _files += entry.Files?.Count ?? 0;
        var isDue =
            _pending.Count >= run.Pace.EventsMax || _characters > PendingCharactersMax || _files >= PendingFilesMax;
        return isDue ? FlushAsync(cancel) : Task.CompletedTask;
    }

    /// <inheritdoc cref="ImportBatch.AddWithdrawal" />
    public Task WithdrawFromAsync(string user, CancellationToken cancel) =>
        CommitAsync(batch => batch.AddWithdrawal(user), cancel);

    public async Task FinishAsync(CancellationToken cancel)
    {
        await FlushAsync(cancel).ConfigureAwait(false);

        // An export that ends before what is imported is older, and so is the state that it gives.
        if (Objection is null && (_lastId >= room.Past.LastId || _lastId == 0))
        {
            await ReachStateAsync(cancel).ConfigureAwait(false);
            await SetReadPositionsAsync(cancel).ConfigureAwait(false);
            await HideReplacedAsync(cancel).ConfigureAwait(false);
        }
        else if (Objection is null)
        {
            run.Tally.Change(Reason.OlderState, room.Wanted.Place);
        }

        if (Objection is { } reason && _lastId == 0)
            run.Tally.Change(reason, room.Wanted.Place);
        if (!_hasChanged)
            return;
        run.Tally.Rooms++;
        foreach (var loss in room.Wanted.Losses)
            run.Tally.Change(loss, room.Wanted.Place);
        if (run.Limits.IsTooLong(room.Memory.Head - room.Rules.DeletedSeq))
            run.Tally.Change(run.Limits.TooLong, room.Wanted.Place);
    }

    private async Task FlushAsync(CancellationToken cancel)
    {
        while (_pending.Count > 0)
        {
            var taken = 0;
            await CommitAsync(batch => taken = _pending.TakeWhile(batch.TryAdd).Count(), cancel).ConfigureAwait(false);
            if (Objection is { } reason)
                _pending.ForEach(entry => run.Tally.Skip(reason, entry.Place));
            _pending.RemoveRange(0, Objection is null ? taken : _pending.Count);
        }

        _characters = 0;
        _files = 0;
    }

    /// <summary>
    /// A change can cause another, such as a new owner after a removal, so it repeats until none is left.
    /// </summary>
    private async Task ReachStateAsync(CancellationToken cancel)
    {
        for (var round = 0; round < StateRoundsMax; round++)
        {
            var info = await run.Journal.Catalog.FindAsync(room.Key).ConfigureAwait(false) is [var found]
                ? found
                : new RoomInfo(room.Key);
            var hasEvents = await CommitAsync(batch => batch.AddDifference(info), cancel).ConfigureAwait(false);
            if (!hasEvents || run.Writer is null)
                return;
        }

        throw room.Wanted.Place.Error("the room has not reached this state. Run the import again.");
    }

    /// <summary>Plans and commits one batch. Returns whether it had events.</summary>
    /// <remarks>After a conflict it takes a turn. The attempts between the turns upload the batch's files.</remarks>
    private async Task<bool> CommitAsync(Action<ImportBatch> plan, CancellationToken cancel)
    {
        for (var attempt = 0; attempt < AttemptsMax; attempt++)
        {
            await run.BeforeBatchAsync(cancel).ConfigureAwait(false);
            await using var turn = int.IsOddInteger(attempt)
                ? await JournalTurn.TakeAsync(run.Journal.Store, room.Id).ConfigureAwait(false)
                : null;
            if (attempt > 0)
                await run.LoadAsync(room).ConfigureAwait(false);
            if (Objection is not null)
                return false;
            if (
                run.Limits.WithoutErased(room.Wanted) is var wanted
                && wanted.Members!.Count < room.Wanted.Members!.Count
            )
                room.Admitted = 0;
            room.Wanted = wanted;
            var batch = new ImportBatch(room, run.Limits, attempt == 0 ? run.Pace.EventsMax : BusyRoomEventsMax);
            plan(batch);
            if (
                batch.Events.Count > 0
                && run.Writer is { } writer
                && !await writer.TryCommitAsync(room, batch, turn, cancel).ConfigureAwait(false)
            )
                continue;

            batch.Events.ForEach(planned => room.Past.Add(planned.Stored, planned.Seq));
            room.Past.LastId = batch.LastId;
            run.Tally.Add(batch.Tally);
            _hasChanged |= batch.Events.Count > 0;
            return batch.Events.Count > 0;
        }

        throw room.Wanted.Place.Error("another import keeps writing to the room. Run this one again later.");
    }

    /// <summary>Takes a replaced conversation off the partner's list, unless it has a message of its own.</summary>
    private async Task HideReplacedAsync(CancellationToken cancel)
    {
        if (run.Writer is null)
            return;
        foreach (var earlier in Replaced)
        {
            await run.LoadAsync(earlier).ConfigureAwait(false);
            if (!room.Past.Covers(earlier.Past))
                continue;
            var hide = RoomKey
                .UsersOf(earlier.Key)
                .Intersect(RoomKey.UsersOf(room.Key))
                .Select(partner => run.Journal.Conversations.Hide(earlier.Key, partner, earlier.Memory.Head));
            await run.Writer.WriteAsync([.. hide, run.Imports.Reannounce(room)], cancel).ConfigureAwait(false);
        }
    }

    /// <summary>Never marks a message as read that somebody else has written here.</summary>
    private async Task SetReadPositionsAsync(CancellationToken cancel)
    {
        if (run.Writer is null)
            return;
        var past = room.Past;
        var given = room.Wanted.Members!.ToDictionary(member => member.User, member => member.Read);
        var positions = (await run.Journal.Lists.ReadPositionsAsync(room.Key).ConfigureAwait(false))
            .Where(known => known.Value >= past.LastLocalMessageFor(known.Key))
            .Select(known =>
                (
                    known.Key,
                    From: known.Value,
                    To: given.GetValueOrDefault(known.Key) is { } id ? past.SeqUpTo(id) : past.LastImportedSeq
                )
            )
            .Where(position => position.From < position.To)
            .Select(position => new ReadPositionUpdate(position.Key, room.Key, position.To));
        foreach (var some in positions.Chunk(run.Pace.EventsMax))
        {
            await run
                .Writer.WriteAsync([run.Journal.Rows.AdvanceReadPositions(some), run.Imports.Reannounce(room)], cancel)
                .ConfigureAwait(false);
        }
    }
}
