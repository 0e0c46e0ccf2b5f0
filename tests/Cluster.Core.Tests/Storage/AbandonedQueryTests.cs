using ActorCluster.Storage;

namespace ActorCluster.Tests.Storage;

public sealed class AbandonedQueryTests
{
    [Fact]
    public async Task A_query_whose_caller_has_gone_does_not_run()
    {
        using var store = new TestStore();
        var query = new StoreStatement("SELECT 1") { Abandoned = new(canceled: true) };

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
            new StoreReader(store.Address).ReadAsync(query, _ => 1)
        );
    }
}
