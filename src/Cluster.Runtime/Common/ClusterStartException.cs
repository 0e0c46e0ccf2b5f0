using ActorCluster.Common;

namespace ActorCluster.Hosting;

/// <summary>A node may not start. The message is one line, or one for each fault, that names the thing, the value and the mend.</summary>
public sealed class ClusterStartException : Exception
{
    /// <summary>Refused at start.</summary>
    public ClusterStartException(string message, Exception? cause = null)
        : this(ExitCodes.Refused, message, cause)
    {
    }

    /// <param name="exitCode">With which the process is to end.</param>
    /// <param name="message">One line for each fault.</param>
    /// <param name="cause">What lies behind it.</param>
    public ClusterStartException(int exitCode, string message, Exception? cause = null)
        : base(message, cause) => ExitCode = exitCode;

    /// <summary>With which the process is to end: 64, or 78 for another store.</summary>
    public int ExitCode { get; }

    /// <summary>The message alone: a stack says nothing to those who run the node.</summary>
    public override string ToString() => Message;
}
