using System.CommandLine;
using System.Runtime.InteropServices;
using ActorCluster.Backups;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Storage;

namespace ActorCluster.Cli;

/// <summary>A verb was begun and not finished. The message says what is left, and what to do next.</summary>
internal sealed class UnfinishedException(string message, int exitCode = 1) : Exception(message)
{
    public int ExitCode => exitCode;
}

/// <summary>Runs work that may take hours: it prints the progress, and says what a signal or a failure has left.</summary>
/// <param name="given">The verb.</param>
/// <param name="tally">Kept by the work.</param>
/// <param name="nextStep">What to do about work that has stopped half-way, as a sentence.</param>
internal sealed class LongWork(ParseResult given, FileTally tally, string nextStep)
{
    private static readonly TimeSpan s_progressEvery = TimeSpan.FromSeconds(2);

    /// <summary>After a signal, the work gets so long to clean up. It must be safe to end it at any moment anyway.</summary>
    private static readonly TimeSpan s_stopsWithin = TimeSpan.FromSeconds(3);

    /// <summary>Whether it has changed something, so that a failure is more than a rejection.</summary>
    public Func<bool> HasBegun { get; init; } = static () => true;

    /// <summary>The outcome names only the first few problems, so this prints the others beside the progress.</summary>
    public static FileTally TallyThatNamesAll(ParseResult given) =>
        new() { FurtherProblem = problem => given.InvocationConfiguration.Error.WriteLine(Output.Plain(problem)) };

    /// <summary>Whether it is a failure of a disk, a store or the database, and no bug.</summary>
    public static bool IsFailure(Exception cause) =>
        cause is BackupException or HostException || StoreUnavailableException.IsCause(cause);

    /// <exception cref="UnfinishedException">It was interrupted, or has failed after it had begun.</exception>
    public async Task RunAsync(Func<CancellationToken, Task> work)
    {
        var verb = given.CommandResult.Command.Name;
        var signalled = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        using var interrupt = OnSignal(PosixSignal.SIGINT, 130);
        using var terminate = OnSignal(PosixSignal.SIGTERM, 143);
        using var stop = new CancellationTokenSource();
        var cancel = stop.Token;
        var running = Task.Run(() => work(cancel), CancellationToken.None); // SQLite's driver blocks its thread.
        var ended = Task.WhenAny(running, signalled.Task);
        while (await Task.WhenAny(ended, Task.Delay(s_progressEvery)).ConfigureAwait(false) != ended)
            await given.InvocationConfiguration.Error.WriteLineAsync(Progress).ConfigureAwait(false);

        if (signalled.Task.IsCompleted)
        {
            await Task.WhenAny(Task.WhenAll(stop.CancelAsync(), running), Task.Delay(s_stopsWithin))
                .ConfigureAwait(false);
            if (!running.IsCompletedSuccessfully)
                throw new UnfinishedException(
                    $"{verb}: interrupted while {Progress}. {nextStep}",
                    await signalled.Task.ConfigureAwait(false)
                );
        }

        try
        {
            await running.ConfigureAwait(false);
        }
        catch (Exception cause) when (IsFailure(cause) && HasBegun())
        {
            var next = StoreErrors.DamageIn(cause) is null
                ? $"Remove that cause. {nextStep}"
                : "The database is damaged. Run check, and restore a backup.";
            throw new UnfinishedException(
                $"{verb}: {StoreErrors.WithCauses(cause).TrimEnd('.')}. It stopped while {Progress}. {next}"
            );
        }

        // A second signal ends the process at once.
        PosixSignalRegistration OnSignal(PosixSignal signal, int exitCode) =>
            PosixSignalRegistration.Create(signal, context => context.Cancel = signalled.TrySetResult(exitCode));
    }

    /// <summary>Files come and go meanwhile, so the total may be overtaken.</summary>
    private string Progress =>
        tally.Total == 0
            ? tally.Stage
            : $"{tally.Stage}: {tally.Files:N0} of {Math.Max(tally.Total, tally.Files):N0} files, {ByteSize.Describe(tally.Bytes)}";
}
