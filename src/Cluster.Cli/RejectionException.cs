namespace ActorCluster.Cli;

/// <summary>The tool rejects the request. The message is one line that includes the fix.</summary>
internal class RejectionException(string message, Exception? cause = null) : Exception(message, cause);

/// <summary>The database has no tables of a cluster, which only an import of history can work with.</summary>
internal sealed class UnusedDatabaseException(string location)
    : RejectionException($"no node has used {location}. Specify the cluster's database.");
