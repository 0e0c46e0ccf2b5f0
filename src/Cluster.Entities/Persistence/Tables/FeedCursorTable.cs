using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>
/// One row for each feed handler. The row holds the journal position (<c>ordering</c>) up to which the handler has
/// handled all events. <c>seen_at</c> is when the handler was last known to run, in Unix milliseconds.
/// </summary>
internal static class FeedCursorTable
{
    public const string Name = "ac_feed_cursor";

    /// <summary>A feed handler that has not run for this long no longer delays the removal of rows.</summary>
    /// <remarks>
    /// That applies to the retention and to deleted entities. If an event that the handler waited at is gone when it
    /// runs again, it repeats all later events, including those that an operator has skipped.
    /// </remarks>
    public static readonly TimeSpan AbandonedAfter = TimeSpan.FromDays(7);

    public static string Statement(StoreAddress store) =>
        $"""
            CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                name TEXT PRIMARY KEY, position BIGINT NOT NULL, seen_at BIGINT NOT NULL)
            """;

    /// <summary>Returns the SQL condition that a row of this table is not abandoned.</summary>
    public static string IsInUse(StoreAddress store) =>
        $"seen_at > {store.Sql.NowMs} - {(long)AbandonedAfter.TotalMilliseconds}";

    /// <summary>Returns the SQL condition that all active feed handlers have processed a row of the journal.</summary>
    public static string HaveProcessed(StoreAddress store) =>
        $"""
            ordering <= coalesce(
                (SELECT min(position) FROM {store.Table(Name)} WHERE {IsInUse(store)}),
                {long.MaxValue})
            """;
}
