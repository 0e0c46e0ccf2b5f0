namespace ActorCluster.Persistence;

/// <summary>Tells the tables of the cluster and the sample server from an application's own.</summary>
internal static class ClusterTables
{
    /// <summary>The prefix of the sample server's tables. Their definitions are valid in both databases.</summary>
    public const string SamplePrefix = "sample_";

    public static bool Includes(string table) =>
        table.StartsWith("ac_", StringComparison.Ordinal) || table.StartsWith(SamplePrefix, StringComparison.Ordinal);

    public static string Quoted(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
}
