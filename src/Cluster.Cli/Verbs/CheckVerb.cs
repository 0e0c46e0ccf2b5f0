using System.CommandLine;
using System.Text.Json.Nodes;
using ActorCluster.Diagnosis;
using ActorCluster.Diagnostics;
using ActorCluster.Files;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Verbs;

/// <summary>Examines the whole store, and adds what running nodes have found.</summary>
internal static class CheckVerb
{
    private static readonly Option<bool> s_contents = new("--contents")
    {
        Description = "Reads all of each uploaded file, and compares it with its hash.",
    };

    public static Command Make()
    {
        var verb = new Command("check", "Checks the database, regions and settings; exits with 1 if it finds a fault.")
        {
            StoreOption.Store,
            FileOption.Settings,
            s_contents,
        };
        verb.SetAction(
            async (given, _) =>
            {
                var store = StoreOption.AddressOf(given);
                try
                {
                    if (given.GetValue(s_contents))
                        await FileOption.ExpectTablesAsync(store).ConfigureAwait(false);
                    var (found, events, hasFiles) = await StoreOption
                        .ReadAsync(store, ExamineAsync)
                        .ConfigureAwait(false);
                    if (hasFiles)
                        found.AddRange(await ExamineFilesAsync(store, given).ConfigureAwait(false));
                    return Report(store, found, events, Output.Of(given));
                }
                catch (RefusalException unread) when (StoreErrors.DamageIn(unread) is { } damage)
                {
                    return Report(store, [Finding.OfDamage(StoreErrors.Describe(damage))], 0, Output.Of(given));
                }
            }
        );
        return verb;
    }

    public static JsonArray Listed(IEnumerable<Finding> findings) =>
        Output.List(
            findings.DistinctBy(f => f.Text).Select(f => new JsonObject { ["kind"] = f.Kind, ["text"] = f.Text })
        );

    private static async Task<(List<Finding> Found, long Events, bool HasFiles)> ExamineAsync(StoreView store)
    {
        var (exam, events) = (StoreChecks.Of(store.Db, store.Address), 0L);
        if (await exam.DamageAsync().ConfigureAwait(false) is { Count: > 0 } damage)
            return (damage, 0, false);
        List<Finding> found =
        [
            .. await exam.KeysAsync().ConfigureAwait(false),
            .. await exam.ServerAsync().ConfigureAwait(false),
            .. await store.FindingsAsync().ConfigureAwait(false),
        ];
        if (store.Tables.Contains(JournalSchema.Journal) || store.Tables.Contains(JournalSchema.Snapshots))
        {
            found.AddRange([
                .. await exam.DoublesAsync().ConfigureAwait(false),
                .. await exam.GapsAsync().ConfigureAwait(false),
            ]);
            found.AddRange(await exam.SequenceAsync().ConfigureAwait(false));
            events = await store
                .Db.CountAsync($"SELECT count(*) FROM {store.Address.Table(JournalSchema.Journal)}")
                .ConfigureAwait(false);
        }

        return (found, events, store.Tables.Contains(FileTables.ObjectsName));
    }

    /// <summary>Outside the transaction: this may take hours, in which the database could reuse no space.</summary>
    private static async Task<List<Finding>> ExamineFilesAsync(StoreAddress store, ParseResult given)
    {
        using var files = FileOption.Open(given, store);
        var tally = LongWork.TallyThatNamesAll(given);
        List<Finding> found = [];
        await new LongWork(given, tally, "It has changed nothing.") { HasBegun = () => false }
            .RunAsync(async cancel =>
                found = await new FileInventory(files)
                    .CheckAsync(given.GetValue(s_contents), tally, cancel)
                    .ConfigureAwait(false)
            )
            .ConfigureAwait(false);
        return found;
    }

    private static int Report(StoreAddress store, List<Finding> found, long events, Output output)
    {
        var (faults, warnings) = (found.FindAll(f => f.IsFault), found.FindAll(f => !f.IsFault));
        var report = new JsonObject
        {
            ["store"] = StoreLocation.Describe(store),
            ["clean"] = faults.Count == 0,
            ["journalRows"] = events,
            ["violations"] = Listed(faults),
            ["warnings"] = Listed(warnings),
        };
        output.Show(report, people =>
        {
            people.Table("faults", Listed(faults));
            people.Table("warnings", Listed(warnings));
            people.Line($"{(faults.Count == 0 ? "clean" : "faulty")}: {events:N0} events read");
        });
        return faults.Count == 0 ? 0 : 1;
    }
}
