namespace ActorCluster.Client;

/// <summary>The cluster or the connection to it rejected a request. <see cref="Code"/> identifies the cause.</summary>
public class ClusterClientException : Exception
{
    /// <summary>Creates the exception.</summary>
    /// <param name="code">One of <see cref="ErrorCodes"/>, or a code from a newer server.</param>
    /// <param name="message">What failed, the value, the limit and the fix.</param>
    /// <param name="inner">The exception that caused this one, if any.</param>
    public ClusterClientException(string code, string message, Exception? inner = null)
        : base(message, inner) => Code = code;

    /// <summary>One of <see cref="ErrorCodes"/>, or a code from a newer server.</summary>
    public string Code { get; }
}

/// <summary>
/// The server rejected a command permanently. The command had no effect, with two exceptions: after
/// <see cref="ErrorCodes.TooOld"/> an earlier attempt may have taken effect, and after <see cref="ErrorCodes.Faulted"/>
/// the outcome is unknown.
/// </summary>
public sealed class CommandRefusedException : ClusterClientException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="code">One of <see cref="ErrorCodes"/>, or a code from a newer server.</param>
    /// <param name="message">The server's error message.</param>
    public CommandRefusedException(string code, string message)
        : base(code, message) { }

    /// <inheritdoc cref="ClientConference.Starts" />
    internal DateTimeOffset? Starts { get; init; }
}

/// <summary>
/// The server no longer knows the client's session and has issued a new client id, so a command without a reply cannot
/// be retried safely. Its outcome is unknown: check the room's stream or history before you send it again.
/// </summary>
public sealed class ClientResetException : ClusterClientException
{
    /// <summary>Creates the exception.</summary>
    /// <param name="message">A description of the affected command.</param>
    public ClientResetException(string message)
        : base(ErrorCodes.ClientReset, message) { }
}
