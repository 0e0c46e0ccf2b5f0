using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Cli.Files;
using ActorCluster.Common;
using ActorCluster.Files;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>
/// The code that the <c>files</c> verbs share: opening the file stores, printing the result and writing the audit log
/// entry.
/// </summary>
internal static class FileVerbSupport
{
    public const string ResumeAdvice = "Run it again: it resumes where it stopped.";

    public const string WarningsLagNote =
        "The nodes' warnings about this may take a minute to clear, or longer for large files.";

    public static readonly Option<bool> Yes = new("--yes") { Description = "Confirms the change." };

    /// <summary>
    /// The option by which the operator confirms that the tool uses the nodes' own file store, although that store
    /// looks like an outdated copy of it. A verb that has this option rejects such a store unless the option is set.
    /// The verbs without the option only warn.
    /// </summary>
    public static readonly Option<bool> SameStore = new("--same-store")
    {
        Description = "Confirms that the tool uses the nodes' own file stores, and not a copy of them.",
    };

    /// <summary>
    /// Sets a verb's action, which opens and checks the database and the file stores, runs the verb, and audits it.
    /// </summary>
    /// <param name="verb">The verb, to which the <c>--store</c> option is added.</param>
    /// <param name="run">Runs the verb and returns the exit code.</param>
    /// <param name="describeForAudit">Returns the text for the audit log, or null if this run changes nothing.</param>
    /// <param name="awaitsNewStore">See <see cref="NewStoreWait"/>.</param>
    public static Command WithFileAction(
        Command verb,
        Func<ParseResult, FileContents, CancellationToken, Task<int>> run,
        Func<ParseResult, string?>? describeForAudit = null,
        bool awaitsNewStore = false
    )
    {
        verb.Add(StoreOption.Store);
        verb.SetAction(
            async (parseResult, cancel) =>
            {
                var store = StoreOption.GetAddress(parseResult);
                using var connections = store.Postgres;
                await FileOption.RequireTablesAsync(store).ConfigureAwait(false);
                using var contents = FileOption.Open(parseResult, store);
                var auditText = describeForAudit?.Invoke(parseResult);
                try
                {
                    if (await contents.Owners.IsSecretUnknownAsync().ConfigureAwait(false))
                        throw new RejectionException(
                            "no node of this database has used the secret in Cluster__Secret. Correct or unset it."
                        );
                    if (awaitsNewStore)
                        await NewStoreWait
                            .RunAsync(contents, text => NoteAsync(parseResult, text), cancel)
                            .ConfigureAwait(false);
                    if (!parseResult.GetValue(SameStore))
                        await CheckForStaleCopiesAsync(verb, parseResult, contents).ConfigureAwait(false);
                    var exitCode = await run(parseResult, contents, cancel).ConfigureAwait(false);
                    await AuditAsync(parseResult, auditText, exitCode == 0 ? "done." : "done, except for some files.")
                        .ConfigureAwait(false);
                    return exitCode;
                }
                catch (UnfinishedException)
                {
                    await AuditAsync(parseResult, auditText, "not finished.").ConfigureAwait(false);
                    throw;
                }
                catch (Exception cause) when (cause is BackupException || StoreUnavailableException.IsCause(cause))
                {
                    throw new RejectionException($"{verb.Name}: {cause.Message}");
                }
            }
        );
        return verb;
    }

    /// <summary>Prints a note to standard error.</summary>
    public static Task NoteAsync(ParseResult parseResult, string text) =>
        parseResult.InvocationConfiguration.Error.WriteLineAsync(Output.Sanitize(text));

    /// <summary>
    /// Prints the result of a file operation. <paramref name="doneLabel"/> precedes the number of files that were
    /// handled, and <paramref name="skippedText"/> follows the number that were skipped.
    /// </summary>
    /// <returns>The exit code: 1 if files were skipped or their store was unreachable, and otherwise 0.</returns>
    public static int Report(
        ParseResult parseResult,
        FileProgress tally,
        JsonObject json,
        string doneLabel,
        string skippedText
    )
    {
        if (tally.Skipped > 0)
            json["problems"] = Output.List(tally.Problems);
        if (tally.Unreached > 0)
            json["unreached"] = tally.Unreached;
        if (tally.Notes is [_, ..] notes)
            json["notes"] = Output.List(notes);
        Output
            .For(parseResult)
            .Show(json, printer =>
            {
                var size = json.ContainsKey("bytes") ? $", {ByteSize.Describe(tally.Bytes)}" : "";
                printer.Line($"{doneLabel}: {Output.Count(tally.Files, "file")}{size}");
                foreach (var note in tally.Notes)
                    printer.Line(note);
                if (tally.Unreached > 0)
                    printer.Line($"{tally.Unreached:N0} files were left out, since their store cannot be used.");
                printer.Problems(tally);
                if (tally.Skipped > 0)
                    printer.Line($"{tally.Skipped:N0} {skippedText}");
            });
        return tally.Skipped + tally.Unreached == 0 ? 0 : 1;
    }

    /// <summary>Like <see cref="Report"/>, for a verb whose work ends warnings of the nodes.</summary>
    public static int ReportRepair(
        ParseResult parseResult,
        FileProgress tally,
        JsonObject json,
        string doneLabel,
        string skippedText
    )
    {
        var exitCode = Report(parseResult, tally, json, doneLabel, skippedText);
        if (tally.Files > 0 && !parseResult.GetValue(Output.Json))
            Output.For(parseResult).Line(WarningsLagNote);
        return exitCode;
    }

    private static async Task CheckForStaleCopiesAsync(Command verb, ParseResult parseResult, FileContents contents)
    {
        var warnings = (await contents.Locations.FindMismatchesAsync().ConfigureAwait(false)).ConvertAll(warning =>
            warning.Text
        );
        if (warnings.Count > 0 && verb.Options.Contains(SameStore))
            throw new RejectionException(
                $"{string.Join(' ', warnings)} If the tool uses the nodes' own files, add {SameStore.Name}."
            );
        foreach (var warning in warnings)
            await NoteAsync(parseResult, warning).ConfigureAwait(false);
    }

    private static async Task AuditAsync(ParseResult parseResult, string? auditText, string outcome)
    {
        if (
            auditText is not null
            && await ToolAudit.WriteAsync(parseResult, $"files {auditText}", outcome).ConfigureAwait(false)
                is { } reason
        )
            await NoteAsync(parseResult, $"not in the audit log: {reason}").ConfigureAwait(false);
    }
}
