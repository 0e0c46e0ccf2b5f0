using ActorCluster.Background;
using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Files;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Backups;

/// <summary>
/// Makes the scheduled backups. A backup is made whenever a scheduled time has passed since the newest backup in the
/// folder. The folder is the only record, so any number of missed times results in one backup.
/// </summary>
internal sealed partial class BackupController(StoreAddress store, BackupOptions options, TimeProvider time)
{
    public const string Name = TaskNames.Backup;

    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(10);

    private readonly BackupDirectory _directory = new(options.Folder);
    private readonly ScheduledPruning _pruning = new(store, new BackupDirectory(options.Folder), options.Keep);
    private volatile string? _vanishedWarning;
    private volatile string? _sameDiskWarning;
    private volatile string? _incompleteWarning;
    private volatile string? _lostEventsWarning;
    private volatile string? _unreadableWarning;
    private Task<NextStep> _runningStep = Task.FromResult(NextStep.AfterPeriod);

    /// <summary>
    /// A finished backup that is not yet recorded in the database, or after which the older backups are not yet pruned.
    /// Null if there is none.
    /// </summary>
    private Backup? _awaitingCleanup;

    /// <summary>
    /// Reads the uploaded files for the backup. If it is null, the backup leaves out the files that are stored outside
    /// the database.
    /// </summary>
    public FileContents? Files { get; init; }

    /// <summary>
    /// The warnings for the diagnostics. The warning about vanished backups stays until the node restarts, because the
    /// next backup would otherwise hide the loss.
    /// </summary>
    public IEnumerable<Finding?> Warnings =>
        [
            .. Finding.Warnings(Codes.BackupIncomplete, [_incompleteWarning, _lostEventsWarning]),
            Finding.Warning(Codes.BackupKept, _pruning.Warning),
            Finding.Warning(Codes.BackupFolder, _unreadableWarning, "unusable"),
            Finding.Warning(Codes.BackupFolder, _vanishedWarning, "vanished"),
            Finding.Warning(Codes.BackupFolder, _sameDiskWarning, "disk"),
        ];

    /// <summary>Creates the controller for one term, which is one run of it on this node.</summary>
    public IController NewTerm(TaskRunner tasks, ILogger log) => new Term(this, tasks, log);

    private async Task RunAsync(TaskRunner tasks, ILogger log, CancellationToken stop)
    {
        using var clearWarningsOnStop = stop.Register(() =>
        {
            _incompleteWarning = _lostEventsWarning = _unreadableWarning = null;
            _pruning.ClearWarning();
        });
        var task = new BackgroundTask(
            Name,
            "No backup can be made or pruned in Cluster:Backup:Folder",
            PollInterval,
            StepAsync
        )
        {
            FirstAfter = TimeSpan.Zero,
            RetryMax = MaxRetryDelay,
            StepMax = TimeSpan.FromHours(6),
            Clock = time,
        };
        await tasks.RunAsync(task, stop).ConfigureAwait(false);

        // A copy of the database cannot be stopped promptly, so the step runs as a separate task, which may outlive the
        // term. If that task is still running when the next term begins on this node, the new term awaits it instead of
        // starting a second backup.
        Task<NextStep> StepAsync(CancellationToken cancel) =>
            _runningStep.IsCompleted
                ? _runningStep = Task.Run(() => BackUpIfDueAsync(log, cancel), CancellationToken.None)
                : _runningStep;
    }

    private async Task<NextStep> BackUpIfDueAsync(ILogger log, CancellationToken stop)
    {
        var now = time.GetUtcNow();
        using var source = await BulkConnection.OpenAsync(store).ConfigureAwait(false);
        var id = await source.ReadTextAsync($"SELECT id FROM {store.Table("ac_store")}").ConfigureAwait(false);
        var existing = _directory.ListForDatabase(id, await BackupOrigin.ReadAsync(source).ConfigureAwait(false));
        var folder = new BackupFolder(store, options.Folder);
        if (_directory.IsEmpty)
            _vanishedWarning ??= await folder.VanishedWarningAsync(source.Db).ConfigureAwait(false);

        // Find the backup from which the next due time is computed. Ignore backups that must not postpone the next one:
        // those dated in the future by a wrong clock, those made from a stale standby, and those that left out the
        // files although files are to be backed up.
        var last = existing.FirstOrDefault(backup =>
            backup.Manifest is { IsStale: false } manifest
            && manifest.MadeAt <= now + PollInterval
            && (Files is null || !manifest.LeavesFilesOut)
        );
        var wait = last is null ? TimeSpan.Zero : options.DueAfter(last.Manifest.MadeAt) - now ?? PollInterval;
        if (wait <= TimeSpan.Zero)
        {
            if (last is not null)
                await _pruning.MakeRoomAsync(last, existing.Count(), Files, log, stop).ConfigureAwait(false);
            var progress = new FileProgress();
            last = _awaitingCleanup = await new NewBackup(store, _directory) { Files = Files, Progress = progress }
                .MakeAsync(now, stop)
                .ConfigureAwait(false);
            LogBackupMade(log, last.Folder);
            foreach (var note in ((string?[])[last.OtherSchemas, _directory.OtherOriginsNote(last)]).OfType<string>())
                LogNote(log, note);
            foreach (var problem in progress.Problems)
                LogFileMissing(log, problem);
        }

        _incompleteWarning = last?.Manifest.MissingFiles is > 0 and var missingCount
            ? $"The last backup lacks {missingCount} files that could not be read, "
                + "so older backups that have them are kept. "
                + $"The log names them. {FileInventory.PutBackAdvice}"
            : null;
        _lostEventsWarning =
            last is not null && _directory.WithMoreEventsThan(last) is { } older ? last.LostEventsNote(older) : null;
        if (_awaitingCleanup is { } made)
            await PruneAndRecordAsync(made, folder, log).ConfigureAwait(false);
        _unreadableWarning = _directory.Warnings.Concat(_directory.FutureDateWarnings(now)).FirstOrDefault();
        _sameDiskWarning = folder.SameDiskWarning();
        return NextStep.After(
            TimeSpan.FromMilliseconds(Math.Clamp(wait.TotalMilliseconds, 100, PollInterval.TotalMilliseconds))
        );
    }

    private async Task PruneAndRecordAsync(Backup made, BackupFolder folder, ILogger log)
    {
        if (Directory.Exists(made.Folder))
        {
            await _pruning.PruneAsync(made, Files, log).ConfigureAwait(false);
            await folder.RecordAsync(made).ConfigureAwait(false);
        }

        _awaitingCleanup = null;
    }

    [LoggerMessage(1602, LogLevel.Warning, "The backup lacks a file: {Reason}", EventName = "Lacks")]
    private static partial void LogFileMissing(ILogger log, string reason);

    [LoggerMessage(1604, LogLevel.Information, "Note about the backups: {Note}", EventName = "Noted")]
    private static partial void LogNote(ILogger log, string note);

    [LoggerMessage(1601, LogLevel.Information, "A backup was made: {Folder}", EventName = "Made")]
    private static partial void LogBackupMade(ILogger log, string folder);

    private sealed class Term(BackupController backups, TaskRunner tasks, ILogger log) : IController
    {
        public Task RunAsync(ControllerTerm term, CancellationToken stop) => backups.RunAsync(tasks, log, stop);
    }
}
