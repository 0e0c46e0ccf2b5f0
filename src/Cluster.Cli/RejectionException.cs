namespace ActorCluster.Cli;

/// <summary>The tool rejects the request. The message is one line that includes the fix.</summary>
internal sealed class RejectionException(string message, Exception? cause = null) : Exception(message, cause);

/// <summary>
/// The database has none of this engine's tables. The command is passed to the classic engine's tool, which either
/// handles that database or reports that it cannot.
/// </summary>
internal sealed class ClassicStoreException : Exception;
