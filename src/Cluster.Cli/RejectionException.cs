namespace ActorCluster.Cli;

/// <summary>The tool rejects the request. The message is one line that includes the fix.</summary>
internal sealed class RejectionException(string message, Exception? cause = null) : Exception(message, cause);

/// <summary>
/// The database has none of the current engine's tables, so it may belong to the earlier, classic engine. The command
/// is passed to <see cref="ClassicTool"/>, which either handles that database or reports that it cannot.
/// </summary>
internal sealed class ClassicStoreException : Exception;
