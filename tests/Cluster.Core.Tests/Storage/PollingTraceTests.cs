using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Tests.Storage;

[Trait("Needs", "postgres")]
public sealed class PollingTraceTests(PostgresServer server) : IClassFixture<PostgresServer>
{
    [Fact]
    public async Task A_query_of_the_node_is_a_span_only_within_a_trace()
    {
        ConcurrentQueue<Activity> spans = [];
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "Npgsql",
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = spans.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        var store = server.Store(PostgresServer.NewSchema());
        var reader = new StoreReader(store, connectionsMax: 1);
        Activity.Current = null;

        await reader.ReadAsync(new("SELECT 'an idle poll'"), row => row.GetString(0));
        using var request = new Activity("request");
        request.Start();
        await reader.ReadAsync(new("SELECT 'a traced call'"), row => row.GetString(0));

        var texts = spans.Select(span => $"{span.GetTagItem("db.query.text")}").ToList();
        Assert.Contains("SELECT 'a traced call'", texts);
        Assert.DoesNotContain("SELECT 'an idle poll'", texts);
    }
}
