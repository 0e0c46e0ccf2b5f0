using System.Globalization;

namespace ActorCluster.Entities;

/// <summary>Identity of a client across reconnects: 128 random bits, issued by a gateway and bound to one user.</summary>
internal readonly record struct ClientId(UInt128 Value) : IComparable<ClientId>
{
    /// <summary>By number, so that loops over clients have one order.</summary>
    public int CompareTo(ClientId other) => Value.CompareTo(other.Value);

    /// <summary>32 lower-case hexadecimal digits.</summary>
    public override string ToString() => Value.ToString("x32", CultureInfo.InvariantCulture);
}

/// <summary>A command that takes effect at most once, however often it is sent.</summary>
/// <param name="Client">Who sent it.</param>
/// <param name="Sequence">The client's own number, 1 upwards, never used for another command.</param>
internal readonly record struct CommandId(ClientId Client, long Sequence)
{
    /// <inheritdoc />
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Client}:{Sequence}");
}
