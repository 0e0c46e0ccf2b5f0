using System.Globalization;

namespace ActorCluster.Entities;

/// <summary>
/// The 128-bit identity of a sender of commands. For a connected client it is random, is issued by a gateway, is bound
/// to one user and survives reconnects. For callers without a connection, <see cref="CommandIds"/> creates it.
/// </summary>
internal readonly record struct ClientId(UInt128 Value) : IComparable<ClientId>
{
    /// <summary>Compares by value, so that clients can be iterated in a deterministic order.</summary>
    public int CompareTo(ClientId other) => Value.CompareTo(other.Value);

    /// <summary>Returns 32 lower-case hexadecimal digits.</summary>
    public override string ToString() => Value.ToString("x32", CultureInfo.InvariantCulture);
}

/// <summary>
/// The idempotency key of a command. The command takes effect at most once, however often it is sent.
/// </summary>
/// <param name="Client">The client that sent the command.</param>
/// <param name="Sequence">The client's number for the command. Numbers start at 1 and are never reused.</param>
internal readonly record struct CommandId(ClientId Client, long Sequence)
{
    /// <inheritdoc />
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Client}:{Sequence}");
}
