using System.Text.Json;

namespace ActorCluster.Entities;

/// <summary>
/// Compares JSON regardless of the order in its arrays. The order within a hash set, and within whatever is derived
/// from one, can differ in each copy and each process.
/// </summary>
internal static class UnorderedJson
{
    public static bool AreSame(JsonElement one, JsonElement other) =>
        JsonEquality.AreEqual(one, other) || Sorted(one) == Sorted(other);

    public static bool AreSame(byte[] one, byte[] other) =>
        AreSame(JsonElement.Parse(one, JsonRow.ReadOptions), JsonElement.Parse(other, JsonRow.ReadOptions));

    /// <summary>Returns a text that is the same for values which differ only in order.</summary>
    public static string Sorted(JsonElement value)
    {
        var parts = value.ValueKind switch
        {
            JsonValueKind.Array => value.EnumerateArray().Select(Sorted),
            JsonValueKind.Object => value.EnumerateObject().Select(member => member.Name + Sorted(member.Value)),
            _ => [value.ToString()],
        };
        return $"({value.ValueKind:D}{string.Concat(parts.Order(StringComparer.Ordinal))})";
    }
}
