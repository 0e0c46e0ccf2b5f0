using System.Collections.Concurrent;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Tests.Persistence;

public sealed class QueryBatcherTests
{
    private const int IoError = 10;
    private const int Corrupt = 11;

    private readonly ConcurrentQueue<long[]> _batches = new();
    private readonly TaskCompletionSource _busy = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _open = new();
    private readonly QueryBatcher<long> _batcher;
    private Exception? _failureOf13;

    public QueryBatcherTests() => _batcher = new(QueryAsync, key => key.Number2);

    [Fact]
    public async Task Lookups_that_arrive_during_a_query_share_the_next_one()
    {
        var results = await Task.WhenAll(await AskWhileBusyAsync(3));

        Assert.Equal([-1, -2, -3], results);
        Assert.Equal(
            [
                [1, 2, 3],
            ],
            _batches
        );
    }

    [Theory]
    [InlineData(1_000, 1, QueryBatcher<long>.KeysMax)]
    [InlineData(12, 1_000, QueryBatcher<long>.RowsMax / 1_000)]
    public async Task A_batch_is_bounded_by_its_keys_and_by_its_rows(int count, int rowsEach, int largest)
    {
        Assert.Equal(
            Enumerable.Range(1, count).Select(number => (long)-number),
            await Task.WhenAll(await AskWhileBusyAsync(count, rowsEach))
        );
        Assert.Equal(largest, _batches.Max(batch => batch.Length));
    }

    [Fact]
    public async Task Damage_fails_only_the_lookup_that_meets_it()
    {
        _failureOf13 = new SqliteException("malformed", Corrupt);

        var lookups = await AskWhileBusyAsync(20);

        await Assert.ThrowsAsync<SqliteException>(() => Task.WhenAll(lookups));
        Assert.Same(lookups[12], Assert.Single(lookups, lookup => lookup.IsFaulted));
    }

    [Fact]
    public async Task An_unavailable_database_fails_the_batch_with_one_query()
    {
        _failureOf13 = new SqliteException("away", IoError);

        var lookups = await AskWhileBusyAsync(20);

        await Assert.ThrowsAsync<SqliteException>(() => Task.WhenAll(lookups));
        Assert.All(lookups, lookup => Assert.True(lookup.IsFaulted));
        Assert.Single(_batches);
        Assert.Equal(-21, await _batcher.ReadAsync(new QueryKey("next", 21), default));
    }

    [Fact]
    public async Task A_cancelled_lookup_is_left_out()
    {
        var lookups = await AskWhileBusyAsync(3, cancelled: 2);

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => Task.WhenAll(lookups));
        Assert.Equal(
            [
                [1, 3],
            ],
            _batches
        );
    }

    /// <summary>Asks for the numbers from 1 on while a query for 0 runs.</summary>
    private async Task<Task<long>[]> AskWhileBusyAsync(int count, int rowsEach = 1, int cancelled = 0)
    {
        _ = _batcher.ReadAsync(new QueryKey("first", 0), default);
        await _busy.Task.WaitAsync(TestCluster.DefaultTimeout);
        Task<long>[] lookups =
        [
            .. Enumerable
                .Range(1, count)
                .Select(number =>
                    _batcher.ReadAsync(new QueryKey("id", number, rowsEach), new CancellationToken(number == cancelled))
                ),
        ];
        _open.SetResult();
        return lookups;
    }

    private async Task<long[]> QueryAsync(IReadOnlyList<QueryKey> keys)
    {
        long[] numbers = [.. keys.Select(key => key.Number1)];
        if (!_busy.TrySetResult())
            _batches.Enqueue(numbers);
        await _open.Task;
        return _failureOf13 is not null && numbers.Contains(13)
            ? throw _failureOf13
            : [.. numbers.Select(number => -number)];
    }
}
