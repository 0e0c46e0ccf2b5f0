using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Cli.Files;
using ActorCluster.Diagnosis;
using ActorCluster.Files;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>
/// The verb <c>check</c>. It checks the whole database and the uploaded files, and also reports the problems that the
/// diagnostics of running nodes have recorded in the database.
/// </summary>
internal static class CheckVerb
{
    private static readonly Option<bool> s_contents = new("--contents")
    {
        Description = "Reads each uploaded file completely, and compares it with its hash.",
    };

    public static Command Create()
    {
        var verb = new Command(
            "check",
            "Shows the problems that nodes have recorded, and checks for damaged pages, gaps and duplicates in "
                + "histories, unreadable events of entities, and lost files. It changes nothing, and "
                + "exits with 1 if it finds an error, and with 0 if there are only warnings."
        )
        {
            StoreOption.Store,
            FileOption.Settings,
            s_contents,
        };
        verb.SetAction(
            async (parseResult, _) =>
            {
                var store = StoreOption.GetAddress(parseResult);
                try
                {
                    if (parseResult.GetValue(s_contents))
                        await FileOption.RequireTablesAsync(store).ConfigureAwait(false);
                    var (findings, events, hasFiles) = await StoreOption
                        .ReadAsync(store, CheckDatabaseAsync)
                        .ConfigureAwait(false);
                    if (hasFiles)
                        findings.AddRange(await CheckFilesAsync(store, parseResult).ConfigureAwait(false));
                    return Report(store, findings, events, Output.For(parseResult));
                }
                catch (RejectionException readError) when (StoreErrors.DamageIn(readError) is { } damage)
                {
                    return Report(store, [Finding.ForDamage(StoreErrors.Describe(damage))], 0, Output.For(parseResult));
                }
            }
        );
        return verb;
    }

    public static JsonArray ToJson(IEnumerable<Finding> findings) =>
        Output.List(
            findings
                .DistinctBy(f => f.Text)
                .Select(f => new JsonObject
                {
                    ["kind"] = f.Kind,
                    ["code"] = f.Code,
                    ["text"] = f.Text,
                })
        );

    /// <summary>
    /// Returns the findings, the number of events in the journal, and whether the database has the tables for uploaded
    /// files. If the database is corrupt, only that damage is reported.
    /// </summary>
    private static async Task<(List<Finding> Found, long Events, bool HasFiles)> CheckDatabaseAsync(StoreView store)
    {
        var checks = StoreChecks.For(store.Db, store.Address);
        var events = 0L;
        var integrity = await checks.CheckIntegrityAsync().ConfigureAwait(false);
        if (integrity.Exists(finding => finding.IsFault))
            return (integrity, 0, false);
        List<Finding> findings =
        [
            .. integrity,
            .. await checks.CheckKeysAsync().ConfigureAwait(false),
            .. await checks.CheckServerAsync().ConfigureAwait(false),
            .. await store.FindingsAsync().ConfigureAwait(false),
        ];
        if (store.Tables.Contains(JournalSchema.Journal) || store.Tables.Contains(JournalSchema.Snapshots))
        {
            findings.AddRange([
                .. await checks.FindDuplicateEventsAsync().ConfigureAwait(false),
                .. await checks.FindGapsAsync().ConfigureAwait(false),
                .. await DamagedEvents.FindAsync(store.Db, store.Address).ConfigureAwait(false),
            ]);
            findings.AddRange(await checks.CheckSequenceAsync().ConfigureAwait(false));
            events = await store
                .Db.CountAsync($"SELECT count(*) FROM {store.Address.Table(JournalSchema.Journal)}")
                .ConfigureAwait(false);
        }

        return (findings, events, store.Tables.Contains(FileTables.ObjectsName));
    }

    /// <summary>
    /// Checks the uploaded files. This may take hours, so it runs outside the read transaction: while a transaction is
    /// open, the database cannot reuse the space of deleted rows.
    /// </summary>
    private static async Task<List<Finding>> CheckFilesAsync(StoreAddress store, ParseResult parseResult)
    {
        using var files = FileOption.Open(parseResult, store);
        var tally = LongOperation.CreateVerboseTally(parseResult);
        List<Finding> findings = [];
        await new LongOperation(parseResult, tally, "The check has changed nothing.") { HasBegun = () => false }
            .RunAsync(async cancel =>
                findings = await FileCheck
                    .RunAsync(files, parseResult.GetValue(s_contents), tally, cancel)
                    .ConfigureAwait(false)
            )
            .ConfigureAwait(false);
        return findings;
    }

    private static int Report(StoreAddress store, List<Finding> findings, long events, Output output)
    {
        var faults = findings.FindAll(f => f.IsFault);
        var warnings = findings.FindAll(f => !f.IsFault);
        var report = new JsonObject
        {
            ["store"] = StoreLocation.Describe(store),
            ["clean"] = faults.Count == 0,
            ["journalRows"] = events,
            ["violations"] = ToJson(faults),
            ["warnings"] = ToJson(warnings),
        };
        output.Show(report, printer =>
        {
            printer.Table("faults", ToJson(faults));
            printer.Table("warnings", ToJson(warnings));
            var but = warnings.Count > 0 ? $", with {Output.Count(ToJson(warnings).Count, "warning")}" : "";
            printer.Line($"{(faults.Count == 0 ? "clean" : "faulty")}: {Output.Count(events, "event")} read{but}");
        });
        return faults.Count == 0 ? 0 : 1;
    }
}
