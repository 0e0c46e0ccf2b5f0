using ActorCluster.Background;
using ActorCluster.Controller;
using ActorCluster.Files;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Backups;

/// <summary>Makes a backup whenever a time was due since the newest one. The folder is the record, so what was missed is made up for, once.</summary>
internal sealed partial class BackupController(StoreAddress store, BackupOptions options, TimeProvider time)
{
    public const string Name = "backup";

    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan RetryMax = TimeSpan.FromMinutes(10);

    private readonly BackupShelf _shelf = new(options.Folder);
    private volatile string? _vanished;
    private volatile string? _sameDisk;
    private volatile string? _incomplete;
    private volatile string? _unreadable;
    private volatile string? _spared;
    private Task<NextStep> _turn = Task.FromResult(NextStep.AfterPeriod);

    /// <summary>A backup that is made, while the older ones are not pruned or the database has not noted it.</summary>
    private Backup? _unsettled;

    /// <summary>The folder of the backup that was the newest at the last pruning.</summary>
    private string? _prunedAfter;

    /// <summary>Null to leave out the files that are outside the database.</summary>
    public FileContents? Files { get; init; }

    /// <summary>For the diagnostics. That backups have vanished is told until the node restarts: the next backup hides it.</summary>
    public IEnumerable<string?> Warnings => [_incomplete, _unreadable, _spared, _vanished, _sameDisk];

    public IController NewTerm(TaskRunner tasks, ILogger log) => new Term(this, tasks, log);

    private async Task RunAsync(TaskRunner tasks, ILogger log, CancellationToken stop)
    {
        using var over = stop.Register(() => _incomplete = _unreadable = _spared = null);
        var task = new BackgroundTask(Name, "No backup can be made or pruned in Cluster:Backup:Folder", LookEvery, StepAsync)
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
        if (_shelf.IsEmpty) _vanished ??= await folder.VanishedAsync(source.Db).ConfigureAwait(false);

        // One of a clock that was far ahead must not put off all others, nor must one without the files that are wanted.
        var last = present.FirstOrDefault(
            backup => backup.Manifest.MadeAt <= now + LookEvery && (Files is null || !backup.Manifest.LeavesFilesOut));
        var wait = last is null ? TimeSpan.Zero : options.DueAfter(last.Manifest.MadeAt) - now ?? LookEvery;
        if (wait <= TimeSpan.Zero)
        {
            if (last is not null && last.Folder != _prunedAfter && present.Count() > options.Keep)
                await PruneSurplusAsync(last, log, stop).ConfigureAwait(false);
            var tally = new FileTally();
            last = _unsettled = await Backup.MakeAsync(store, _shelf, now, stop, Files, tally).ConfigureAwait(false);
            Made(log, last.Folder);
            foreach (var note in ((string?[])[last.OtherSchemas, _shelf.OfOtherOrigins(last)]).OfType<string>()) Noted(log, note);
            foreach (var problem in tally.Problems) Lacks(log, problem);
        }

        _incomplete = last?.Manifest.MissingFiles is > 0 and var lost
            ? $"The last backup lacks {lost} files that could not be read, so older backups that have them are kept. "
                + $"The log names them. {FileInventory.PutBackAdvice}"
            : null;
        if (_unsettled is { } made) await SettleAsync(made, folder, log).ConfigureAwait(false);
        _unreadable = _shelf.Warnings.Concat(_shelf.DatedAfter(now)).FirstOrDefault();
        _sameDisk = folder.OnTheDatabasesDisk();
        return NextStep.After(TimeSpan.FromMilliseconds(Math.Clamp(wait.TotalMilliseconds, 100, LookEvery.TotalMilliseconds)));
    }

    private async Task SettleAsync(Backup made, BackupFolder folder, ILogger log)
    {
        if (Directory.Exists(made.Folder))
        {
            await PruneAsync(made, log).ConfigureAwait(false);
            await folder.NoteAsync(made).ConfigureAwait(false);
        }

        _unsettled = null;
    }

    /// <summary>After a manual backup or a restart, the disk may have no room for one more. A failure must not stop that one.</summary>
    private async Task PruneSurplusAsync(Backup newest, ILogger log, CancellationToken stop)
    {
        try
        {
            await newest.VerifyAsync(stop).ConfigureAwait(false);
            await PruneAsync(newest, log).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is BackupException or IOException or UnauthorizedAccessException)
        {
            _prunedAfter = newest.Folder;
            NotPruned(log, cause.Message);
        }
    }

    private async Task PruneAsync(Backup newest, ILogger log)
    {
        var spared = await BackupPruning.KeepAsync(_shelf, options.Keep, newest, store).ConfigureAwait(false);
        spared.RemoveAll(old => old.Files == 0);
        foreach (var (old, files) in spared) Spared(log, old.Folder, files);
        _spared = spared.Count == 0 ? null
            : "A backup is kept beyond Cluster:Backup:Keep, because it may have the only copy of a file. The log names it.";
        _prunedAfter = newest.Folder;
    }

    [LoggerMessage(1605, LogLevel.Warning, "No backup was pruned before the next one: {Reason}")]
    private static partial void NotPruned(ILogger log, string reason);

    [LoggerMessage(1602, LogLevel.Warning, "The backup lacks a file: {Reason}")]
    private static partial void Lacks(ILogger log, string reason);

    [LoggerMessage(1603, LogLevel.Information, "The backup {Folder} is kept, because no newer one has {Files} of its files.")]
    private static partial void Spared(ILogger log, string folder, long files);

    [LoggerMessage(1604, LogLevel.Information, "Of the backups: {Note}")]
    private static partial void Noted(ILogger log, string note);

    [LoggerMessage(1601, LogLevel.Information, "A backup is made: {Folder}")]
    private static partial void Made(ILogger log, string folder);

    private sealed class Term(BackupController backups, TaskRunner tasks, ILogger log) : IController
    {
        public Task RunAsync(ControllerTerm term, CancellationToken stop) => backups.RunAsync(tasks, log, stop);
    }
}
