using ActorCluster.Common;

namespace ActorCluster.Hosting;

/// <summary>
/// A node cannot start. The message has one line for each error, which names the setting or resource, its value and the fix.
/// </summary>
public sealed class ClusterStartException : Exception
{
    /// <summary>Refused at start.</summary>
    public ClusterStartException(string message, Exception? cause = null)
        : this(ExitCodes.Refused, message, cause) { }

    /// <param name="exitCode">With which the process is to end.</param>
    /// <param name="message">One line for each fault.</param>
    /// <param name="cause">What lies behind it.</param>
    public ClusterStartException(int exitCode, string message, Exception? cause = null)
        : base(message, cause) => ExitCode = exitCode;

    /// <summary>The code with which the process should exit: 64, or 78 if the database is not the expected one.</summary>
    public int ExitCode { get; }

    /// <summary>The message alone: a stack says nothing to those who run the node.</summary>
    public override string ToString() => Message;
}
