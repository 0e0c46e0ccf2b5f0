using ActorCluster.Common;

namespace ActorCluster.Hosting;

/// <summary>
/// A node cannot start. The message has one line for each error, which names the setting or resource, its value and the
/// fix.
/// </summary>
public sealed class ClusterStartException : Exception
{
    /// <summary>Creates the exception for a rejected start, with exit code 64.</summary>
    public ClusterStartException(string message, Exception? cause = null)
        : this(ExitCodes.Rejected, message, cause) { }

    /// <summary>Creates the exception with a specific exit code.</summary>
    /// <param name="exitCode">The code with which the process should exit.</param>
    /// <param name="message">One line for each error.</param>
    /// <param name="cause">The underlying exception; null for none.</param>
    public ClusterStartException(int exitCode, string message, Exception? cause = null)
        : base(message, cause) => ExitCode = exitCode;

    /// <summary>
    /// The code with which the process should exit: 64, or 78 if the database is not the expected one.
    /// </summary>
    public int ExitCode { get; }

    /// <summary>Returns only the message, because a stack trace does not help operators.</summary>
    public override string ToString() => Message;
}
