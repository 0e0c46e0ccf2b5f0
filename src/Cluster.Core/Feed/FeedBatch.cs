namespace ActorCluster.Feed;

/// <summary>Hands rows to a handler in several lanes, each room in one of them, and knows how far all of them are done. Thread-safe.</summary>
internal sealed class FeedBatch(List<FeedRow> rows)
{
    private readonly bool[] _isDone = [.. rows.Select(row => row.Room is null)];

    /// <summary>The number of rows at the beginning that are all done.</summary>
    public int Done => Array.IndexOf(_isDone, false) is >= 0 and var first ? first : rows.Count;

    /// <summary>Ends when all rows are done, or when every lane has ended or been cancelled.</summary>
    public Task RunAsync(int lanes, Func<FeedRow, Task> deliver) => Task.WhenAll(
        Enumerable.Range(0, rows.Count)
            .Where(index => !_isDone[index])
            .GroupBy(index => (uint)rows[index].Room!.GetHashCode(StringComparison.Ordinal) % lanes)
            .Select(async lane =>
            {
                foreach (var index in lane)
                {
                    await deliver(rows[index]).ConfigureAwait(false);
                    Volatile.Write(ref _isDone[index], true);
                }
            }));
}
