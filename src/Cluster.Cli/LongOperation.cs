using System.CommandLine;
using System.Runtime.InteropServices;
using ActorCluster.Backups;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Storage;

namespace ActorCluster.Cli;

/// <summary>A verb started its work but did not finish it. The message says what remains and what to do next.</summary>
internal sealed class UnfinishedException(string message, int exitCode = 1) : Exception(message)
{
    public int ExitCode => exitCode;
}

/// <summary>
/// Runs an operation that may take hours. It prints the progress, and reports how far the operation got if a signal or
/// a failure stops it.
/// </summary>
/// <param name="parseResult">The parsed command line.</param>
/// <param name="tally">The progress counters, which the operation updates.</param>
/// <param name="nextStep">A sentence that tells the operator what to do if the operation stops halfway.</param>
internal sealed class LongOperation(ParseResult parseResult, FileProgress tally, string nextStep)
{
    private static readonly TimeSpan s_progressInterval = TimeSpan.FromSeconds(2);

    /// <summary>
    /// The time that the operation gets to clean up after a signal. The process then exits even if the operation is
    /// still running, so each operation must be safe to kill at any moment.
    /// </summary>
    private static readonly TimeSpan s_stopTimeout = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Returns whether the operation has changed anything. Only then is a failure reported as unfinished work.
    /// </summary>
    public Func<bool> HasBegun { get; init; } = static () => true;

    /// <summary>
    /// Creates progress counters for an operation that may skip many files. The first few problems are kept for the
    /// final report. Each further problem is printed to standard error as it occurs.
    /// </summary>
    public static FileProgress CreateVerboseTally(ParseResult parseResult) =>
        new()
        {
            FurtherProblem = problem => parseResult.InvocationConfiguration.Error.WriteLine(Output.Sanitize(problem)),
        };

    /// <summary>
    /// Returns whether the exception is a failure of a disk, a file store or the database, as opposed to a bug.
    /// </summary>
    public static bool IsFailure(Exception cause) =>
        cause is BackupException or CallFailedException || StoreUnavailableException.IsCause(cause);

    /// <summary>Runs the operation until it ends, or until SIGINT or SIGTERM arrives.</summary>
    /// <exception cref="UnfinishedException">
    /// The operation was interrupted, or failed after it had changed something.
    /// </exception>
    public async Task RunAsync(Func<CancellationToken, Task> work)
    {
        var verb = parseResult.CommandResult.Command.Name;
        var signalled = new TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously);
        // By convention, the exit code after a signal is 128 plus the signal's number.
        using var interrupt = OnSignal(PosixSignal.SIGINT, 130);
        using var terminate = OnSignal(PosixSignal.SIGTERM, 143);
        using var stop = new CancellationTokenSource();
        var cancel = stop.Token;
        var running = Task.Run(() => work(cancel), CancellationToken.None); // SQLite's driver blocks its thread.
        var ended = Task.WhenAny(running, signalled.Task);
        for (
            var printed = "";
            await Task.WhenAny(ended, Task.Delay(s_progressInterval)).ConfigureAwait(false) != ended;

        )
        {
            if (Progress != printed)
                await parseResult
                    .InvocationConfiguration.Error.WriteLineAsync(printed = Progress)
                    .ConfigureAwait(false);
        }

        if (signalled.Task.IsCompleted)
        {
            await Task.WhenAny(Task.WhenAll(stop.CancelAsync(), running), Task.Delay(s_stopTimeout))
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
                ? $"Fix the cause of that error. {nextStep}"
                : "The database is damaged. Run check, and restore a backup.";
            throw new UnfinishedException(
                $"{verb}: {StoreErrors.DescribeWithCauses(cause).TrimEnd('.')}. It stopped while {Progress}. {next}"
            );
        }

        // A second signal ends the process at once.
        PosixSignalRegistration OnSignal(PosixSignal signal, int exitCode) =>
            PosixSignalRegistration.Create(signal, context => context.Cancel = signalled.TrySetResult(exitCode));
    }

    /// <summary>
    /// The progress as text. Files are added and deleted during the operation, so the count can exceed the initial
    /// total.
    /// </summary>
    private string Progress =>
        tally.Total == 0
            ? tally.Stage
            : $"{tally.Stage}: {tally.Files:N0} of {Output.Count(Math.Max(tally.Total, tally.Files), "file")}, "
                + ByteSize.Describe(tally.Bytes);
}
