using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Common;
using ActorCluster.Files;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>What the verbs of <c>files</c> share: their stores, their output and their entry in the audit log.</summary>
internal static class FileVerbSupport
{
    public const string Resume = "Run it again: it goes on where it stopped.";

    public const string WarningsLag =
        "The nodes' warnings about this may take a minute to end, or longer for large files.";

    public static readonly Option<bool> Yes = new("--yes") { Description = "Confirms it." };

    /// <summary>A verb that has it refuses what may be an old copy of a store. The others only warn: scripts for 0.3.0 lack it.</summary>
    public static readonly Option<bool> SameStore = new("--same-store")
    {
        Description = "Confirms that the tool has the nodes' stores, and no copy of them.",
    };

    /// <param name="verb">Gets the option of the database.</param>
    /// <param name="run">Returns the exit code.</param>
    /// <param name="audited">Its words for the audit log; null if it has only read.</param>
    public static Command With(
        Command verb,
        Func<ParseResult, FileContents, CancellationToken, Task<int>> run,
        Func<ParseResult, string?>? audited = null
    )
    {
        verb.Add(StoreOption.Store);
        verb.SetAction(
            async (given, cancel) =>
            {
                var store = StoreOption.AddressOf(given);
                using var connections = store.Postgres;
                await FileOption.ExpectTablesAsync(store).ConfigureAwait(false);
                using var contents = FileOption.Open(given, store);
                var what = audited?.Invoke(given);
                try
                {
                    if (await contents.Owners.IsSecretUnknownAsync().ConfigureAwait(false))
                        throw new RefusalException(
                            "no node of this database has used the secret in Cluster__Secret. Correct or unset it."
                        );
                    if (!given.GetValue(SameStore))
                        await CheckPlacesAsync(verb, given, contents).ConfigureAwait(false);
                    var code = await run(given, contents, cancel).ConfigureAwait(false);
                    await AuditAsync(given, what, code == 0 ? "done." : "done, but for some files.")
                        .ConfigureAwait(false);
                    return code;
                }
                catch (UnfinishedException)
                {
                    await AuditAsync(given, what, "not finished.").ConfigureAwait(false);
                    throw;
                }
                catch (Exception cause) when (cause is BackupException || StoreUnavailableException.IsCause(cause))
                {
                    throw new RefusalException($"{verb.Name}: {cause.Message}");
                }
            }
        );
        return verb;
    }

    public static Task NoteAsync(ParseResult given, string text) =>
        given.InvocationConfiguration.Error.WriteLineAsync(Output.Plain(text));

    /// <returns>1 if files were skipped.</returns>
    public static int Told(ParseResult given, FileTally tally, JsonObject json, string done, string ofSkipped)
    {
        if (tally.Skipped > 0)
            json["problems"] = Output.List(tally.Problems);
        if (tally.Unreached > 0)
            json["unreached"] = tally.Unreached;
        if (tally.Notes is [_, ..] notes)
            json["notes"] = Output.List(notes);
        Output
            .Of(given)
            .Show(json, people =>
            {
                people.Line(
                    $"{done}: {tally.Files:N0} files{(json.ContainsKey("bytes") ? $", {ByteSize.Describe(tally.Bytes)}" : "")}"
                );
                foreach (var note in tally.Notes)
                    people.Line(note);
                if (tally.Unreached > 0)
                    people.Line($"{tally.Unreached:N0} files were left out, since their store cannot be used.");
                people.Problems(tally);
                if (tally.Skipped > 0)
                    people.Line($"{tally.Skipped:N0} {ofSkipped}");
            });
        return tally.Skipped + tally.Unreached == 0 ? 0 : 1;
    }

    private static async Task CheckPlacesAsync(Command verb, ParseResult given, FileContents contents)
    {
        var doubts = (await contents.Places.DoubtsAsync().ConfigureAwait(false)).ConvertAll(doubt => doubt.Text);
        if (doubts.Count > 0 && verb.Options.Contains(SameStore))
            throw new RefusalException(
                $"{string.Join(' ', doubts)} If the tool has the nodes' files, add {SameStore.Name}."
            );
        foreach (var doubt in doubts)
            await NoteAsync(given, doubt).ConfigureAwait(false);
    }

    private static async Task AuditAsync(ParseResult given, string? what, string outcome)
    {
        if (
            what is not null
            && await ToolAudit.WriteAsync(given, $"files {what}", outcome).ConfigureAwait(false) is { } why
        )
            await NoteAsync(given, $"not in the audit log: {why}").ConfigureAwait(false);
    }
}
