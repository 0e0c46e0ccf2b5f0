using ActorCluster.Controller;
using ActorCluster.Files;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Backups;

/// <summary>Makes a backup whenever a time was due since the newest one. The folder is the record, so what was missed is made up for, once.</summary>
internal sealed partial class BackupController(StoreAddress store, BackupOptions options, TimeProvider time)
{
    public const string Name = "backup";

    private static readonly TimeSpan LookEvery = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan AfterFailure = TimeSpan.FromMinutes(10);

    private readonly BackupShelf _shelf = new(options.Folder);
    private volatile string? _vanished;
    private volatile string? _sameDisk;
    private Task<TimeSpan> _turn = Task.FromResult(TimeSpan.Zero);

    /// <summary>Null to leave out the files that are outside the database.</summary>
    public FileContents? Files { get; init; }

    /// <summary>Why the last try of the present term failed; null if it did not.</summary>
    public string? Failure { get; private set; }

    /// <summary>For the diagnostics. That backups have vanished is told until the node restarts: the next backup hides it.</summary>
    public IEnumerable<string?> Warnings => [Failure, _vanished, _sameDisk];

    public IController NewTerm(ILogger log) => new Term(this, log);

    private async Task RunAsync(ILogger log, CancellationToken stop)
    {
        using var over = stop.Register(() => Failure = null);
        while (true)
        {
            // A copy cannot be stopped at once, and work that outlasts its term ends the process: it goes on by itself, and the next term here waits for it.
            if (_turn.IsCompleted) _turn = Task.Run(() => TurnAsync(log, stop), CancellationToken.None);
            await Task.Delay(await _turn.WaitAsync(stop).ConfigureAwait(false), time, stop).ConfigureAwait(false);
        }
    }

    /// <summary>Returns when to look again.</summary>
    private async Task<TimeSpan> TurnAsync(ILogger log, CancellationToken stop)
    {
        try
        {
            var now = time.GetUtcNow();
            using var source = await WholeStore.OpenAsync(store).ConfigureAwait(false);
            var id = await source.TextAsync($"SELECT id FROM {store.Table("ac_store")}").ConfigureAwait(false);
            var present = _shelf.Of(id, await store.Engine.IdentityAsync(source.Db, store).ConfigureAwait(false)).ToList();
            var folder = new BackupFolder(store, options.Folder);
            if (_shelf.IsEmpty) _vanished ??= await folder.VanishedAsync(source.Db).ConfigureAwait(false);
            // One of a clock that was far ahead must not put off all others.
            var wait = present.Find(b => b.Manifest.MadeAt <= now + LookEvery) is { } last
                ? options.DueAfter(last.Manifest.MadeAt) - now ?? LookEvery : TimeSpan.Zero;
            if (wait <= TimeSpan.Zero)
            {
                var made = await Backup.MakeAsync(store, _shelf, now, stop, Files).ConfigureAwait(false);
                _shelf.Keep(options.Keep, made);
                Made(log, made.Folder);
                await folder.NoteAsync(made).ConfigureAwait(false);
            }

            _sameDisk = folder.OnTheDatabasesDisk();
            Failure = null;
            return TimeSpan.FromMilliseconds(Math.Clamp(wait.TotalMilliseconds, 100, LookEvery.TotalMilliseconds));
        }
        catch (Exception cause) when (cause is BackupException or OperationCanceledException or StoreUnavailableException || StoreUnavailableException.IsCause(cause))
        {
            if (stop.IsCancellationRequested) return TimeSpan.Zero;
            Failure = $"No backup can be made in Cluster:Backup:Folder; it is tried every {AfterFailure.TotalMinutes} minutes: " +
                StoreErrors.WithCauses(cause);
            return AfterFailure;
        }
    }

    [LoggerMessage(1601, LogLevel.Information, "A backup is made: {Folder}")]
    private static partial void Made(ILogger log, string folder);

    private sealed class Term(BackupController backups, ILogger log) : IController
    {
        public Task RunAsync(ControllerTerm term, CancellationToken stop) => backups.RunAsync(log, stop);
    }
}
