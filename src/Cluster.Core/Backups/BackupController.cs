using ActorCluster.Background;
using ActorCluster.Controller;
using ActorCluster.Files;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Backups;

/// <summary>
/// Makes a backup whenever a time was due since the newest one. The folder is the record, so what was missed is made up for, once.
/// </summary>
internal sealed partial class BackupController(StoreAddress store, BackupOptions options, TimeProvider time)
{
    public const string Name = "backup";

    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RetryMax = TimeSpan.FromMinutes(10);

    private readonly BackupShelf _shelf = new(options.Folder);
    private readonly ScheduledPruning _pruning = new(store, new BackupShelf(options.Folder), options.Keep);
    private volatile string? _vanished;
    private volatile string? _sameDisk;
    private volatile string? _incomplete;
    private volatile string? _lostEvents;
    private volatile string? _unreadable;
    private Task<NextStep> _turn = Task.FromResult(NextStep.AfterPeriod);

    /// <summary>A backup that is made, while the older ones are not pruned or the database has not noted it.</summary>
    private Backup? _unsettled;

    /// <summary>Null to leave out the files that are outside the database.</summary>
    public FileContents? Files { get; init; }

    /// <summary>For the diagnostics. That backups have vanished is told until the node restarts: the next backup hides it.</summary>
    public IEnumerable<string?> Warnings =>
        [_incomplete, _lostEvents, _unreadable, _pruning.Warning, _vanished, _sameDisk];

    public IController NewTerm(TaskRunner tasks, ILogger log) => new Term(this, tasks, log);

    private async Task RunAsync(TaskRunner tasks, ILogger log, CancellationToken stop)
    {
        using var over = stop.Register(() =>
        {
            _incomplete = _lostEvents = _unreadable = null;
            _pruning.EndWarning();
        });
        var task = new BackgroundTask(
            Name,
            "No backup can be made or pruned in Cluster:Backup:Folder",
            LookEvery,
            StepAsync
        )
        {
            FirstAfter = TimeSpan.Zero,
            RetryMax = RetryMax,
            StepMax = TimeSpan.FromHours(6),
            Clock = time,
        };
        await tasks.RunAsync(task, stop).ConfigureAwait(false);

        // A copy cannot be stopped at once, and work that outlasts its term ends the process. So it goes on by itself, and the
        // next term here waits for it.
        Task<NextStep> StepAsync(CancellationToken cancel) =>
            _turn.IsCompleted ? _turn = Task.Run(() => TurnAsync(log, cancel), CancellationToken.None) : _turn;
    }

    private async Task<NextStep> TurnAsync(ILogger log, CancellationToken stop)
    {
        var now = time.GetUtcNow();
        using var source = await WholeStore.OpenAsync(store).ConfigureAwait(false);
        var id = await source.TextAsync($"SELECT id FROM {store.Table("ac_store")}").ConfigureAwait(false);
        var present = _shelf.Of(id, await BackupOrigin.OfAsync(source).ConfigureAwait(false));
        var folder = new BackupFolder(store, options.Folder);
        if (_shelf.IsEmpty)
            _vanished ??= await folder.VanishedAsync(source.Db).ConfigureAwait(false);

        // One of a clock that was far ahead must not put off all others, nor must a stale one, or one without the wanted files.
        var last = present.FirstOrDefault(backup =>
            backup.Manifest is { IsStale: false } manifest
            && manifest.MadeAt <= now + LookEvery
            && (Files is null || !manifest.LeavesFilesOut)
        );
        var wait = last is null ? TimeSpan.Zero : options.DueAfter(last.Manifest.MadeAt) - now ?? LookEvery;
        if (wait <= TimeSpan.Zero)
        {
            if (last is not null)
                await _pruning.MakeRoomAsync(last, present.Count(), Files, log, stop).ConfigureAwait(false);
            var tally = new FileTally();
            last = _unsettled = await new NewBackup(store, _shelf) { Files = Files, Tally = tally }
                .MakeAsync(now, stop)
                .ConfigureAwait(false);
            Made(log, last.Folder);
            foreach (var note in ((string?[])[last.OtherSchemas, _shelf.OfOtherOrigins(last)]).OfType<string>())
                Noted(log, note);
            foreach (var problem in tally.Problems)
                Lacks(log, problem);
        }

        _incomplete = last?.Manifest.MissingFiles is > 0 and var lost
            ? $"The last backup lacks {lost} files that could not be read, so older backups that have them are kept. "
                + $"The log names them. {FileInventory.PutBackAdvice}"
            : null;
        _lostEvents =
            last is not null && _shelf.WithMoreEventsThan(last) is { } older ? last.LostEventsNote(older) : null;
        if (_unsettled is { } made)
            await SettleAsync(made, folder, log).ConfigureAwait(false);
        _unreadable = _shelf.Warnings.Concat(_shelf.DatedAfter(now)).FirstOrDefault();
        _sameDisk = folder.OnTheDatabasesDisk();
        return NextStep.After(
            TimeSpan.FromMilliseconds(Math.Clamp(wait.TotalMilliseconds, 100, LookEvery.TotalMilliseconds))
        );
    }

    private async Task SettleAsync(Backup made, BackupFolder folder, ILogger log)
    {
        if (Directory.Exists(made.Folder))
        {
            await _pruning.PruneAsync(made, Files, log).ConfigureAwait(false);
            await folder.NoteAsync(made).ConfigureAwait(false);
        }

        _unsettled = null;
    }

    [LoggerMessage(1602, LogLevel.Warning, "The backup lacks a file: {Reason}")]
    private static partial void Lacks(ILogger log, string reason);

    [LoggerMessage(1604, LogLevel.Information, "Of the backups: {Note}")]
    private static partial void Noted(ILogger log, string note);

    [LoggerMessage(1601, LogLevel.Information, "A backup is made: {Folder}")]
    private static partial void Made(ILogger log, string folder);

    private sealed class Term(BackupController backups, TaskRunner tasks, ILogger log) : IController
    {
        public Task RunAsync(ControllerTerm term, CancellationToken stop) => backups.RunAsync(tasks, log, stop);
    }
}
