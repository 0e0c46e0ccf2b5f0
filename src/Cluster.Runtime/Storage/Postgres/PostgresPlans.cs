namespace ActorCluster.Storage;

/// <summary>Statements that tell PostgreSQL how to plan, until the end of the transaction.</summary>
internal static class PostgresPlans
{
    /// <summary>
    /// Forces a generic plan, which PostgreSQL reuses for all parameter values. Bitmap scans are disabled, because a
    /// bitmap scan would collect all rows of a chat room, however large, to return a few.
    /// </summary>
    public const string Once =
        "SELECT set_config('plan_cache_mode', 'force_generic_plan', true), "
        + "set_config('enable_bitmapscan', 'off', true)";

    /// <summary>
    /// As <see cref="Once"/>, but with indexes even where a table is so small that a scan is cheaper. A scan that cannot
    /// be avoided then gets a huge cost, for which PostgreSQL would compile each run.
    /// </summary>
    public const string OnceByIndex =
        $"{Once}, set_config('enable_seqscan', 'off', true), set_config('jit', 'off', true)";

    /// <summary>Undoes the others, and plans each run for its values and the tables' present sizes.</summary>
    public const string EachTime =
        "SELECT set_config('plan_cache_mode', 'force_custom_plan', true), "
        + "set_config('enable_bitmapscan', NULL, true), set_config('enable_seqscan', NULL, true)";
}
