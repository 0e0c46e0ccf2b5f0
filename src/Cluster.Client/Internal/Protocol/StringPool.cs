using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// A fixed-size cache that reuses one string instance for frequently repeated names, such as users, rooms and nodes. A
/// hash collision costs only an allocation.
/// </summary>
internal static class StringPool
{
    private const int Slots = 4096;
    private const int LengthMax = 128;
    private static readonly string?[] Pool = new string?[Slots];

    public static string Get(ref Utf8JsonReader reader)
    {
        if (reader.ValueSpan.Length > LengthMax)
            return reader.GetString()!;
        Span<char> chars = stackalloc char[LengthMax];
        return Get(chars[..reader.CopyString(chars)]);
    }

    private static string Get(ReadOnlySpan<char> chars)
    {
        if (chars.IsEmpty)
            return "";
        ref var slot = ref Pool[(uint)string.GetHashCode(chars) % Slots];
        var cached = Volatile.Read(ref slot); // Two threads may write the slot at once, and either string is valid.
        if (cached is not null && chars.SequenceEqual(cached))
            return cached;
        var created = new string(chars);
        Volatile.Write(ref slot, created);
        return created;
    }
}
