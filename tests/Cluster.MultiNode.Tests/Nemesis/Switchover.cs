using System.Diagnostics;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Search;
using ActorCluster.Storage;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>
/// A switchover behind one host name, after which one room's commits are slow and others overtake them.
/// </summary>
/// <remarks>
/// It checks the search index. The end of the run checks that the journal has all acknowledged messages, and the feed
/// all of those.
/// </remarks>
internal sealed class Switchover(PostgresHost database, TimeSpan limit)
{
    public const string Name = "switchover";

    private const int Segments = 8;

    private const string SlowCommits = """
        CREATE FUNCTION slow_commit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          PERFORM pg_sleep(0.5) WHERE EXISTS (SELECT FROM written WHERE persistence_id = 'room/of-user0');
          RETURN NULL;
        END $$;
        CREATE TRIGGER slow_commit AFTER INSERT ON ac_journal REFERENCING NEW TABLE AS written FOR EACH STATEMENT EXECUTE FUNCTION slow_commit();
        """;

    private static readonly TimeSpan NameLags = TimeSpan.FromSeconds(3);

    /// <param name="served">Waits until all users were answered after a moment, and returns how long that took.</param>
    /// <returns>How long users waited after the name had changed.</returns>
    /// <exception cref="InvalidOperationException">The index lacks a message.</exception>
    public async Task<TimeSpan> RunAsync(Func<long, Task<TimeSpan>> served)
    {
        var removeDemoted = await database.SwitchOverAsync(NameLags);
        try
        {
            var took = await served(Stopwatch.GetTimestamp());
            await database.AskAsync(SlowCommits);
            for (var segment = 0; segment < Segments; segment++)
            {
                await served(Stopwatch.GetTimestamp());
                await IndexAllAsync();
            }

            await database.AskAsync("DROP FUNCTION slow_commit CASCADE");
            return took;
        }
        finally
        {
            await removeDemoted();
        }
    }

    /// <summary>
    /// Skips enough positions for a new segment. It checks at once, since the indexer would later rebuild a segment
    /// with a hole.
    /// </summary>
    private async Task IndexAllAsync()
    {
        var head = (long)
            (
                await database.AskAsync(
                    $"SELECT max(nextval(pg_get_serial_sequence('ac_journal', 'ordering'))) FROM generate_series(1, {new IndexSizes().Small})"
                )
            )!;
        var store = new StoreAddress(true, database.AdminConnectionString, "actorcluster");
        using var connections = store.Postgres;
        var reader = new StoreReader(store);
        List<Segment> segments = [];
        await Await.UntilAsync(
            $"the index reaches position {head}",
            limit,
            async () =>
                (segments = await new IndexTables(store).ReadLiveSegmentsAsync(reader)).LastOrDefault()?.Last >= head,
            () => Task.FromResult($"it reaches {segments.LastOrDefault()?.Last}")
        );
        foreach (var segment in segments)
        {
            if (await new MessageRows(store, reader).CountAsync(segment) is var stored && stored != segment.Messages)
                throw new InvalidOperationException(
                    $"The index has {segment.Messages} of {stored} messages from position {segment.After} to {segment.Last}."
                );
        }
    }
}
