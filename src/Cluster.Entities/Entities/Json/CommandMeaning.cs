using System.Globalization;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>
/// Hashes what a command means, so that a retry from another process or build is recognized. The hash ignores the order
/// in sets, dictionaries and objects, the spelling of numbers and texts, and properties that have their default value.
/// It is stored, so its calculation must not change. Thread-safe.
/// </summary>
internal sealed class CommandMeaning
{
    /// <summary>Whether properties count although they have their default value.</summary>
    public bool CountsDefaults { get; init; }

    /// <summary>Returns the hash, which is never 0.</summary>
    public uint Of(NamedJson command, string? user, JsonTypeInfo type)
    {
        using var json = JsonDocument.Parse(command.Json, JsonRow.ReadOptions);
        return Mix(Mix(Fnv.Of(command.Name), Fnv.Of(user ?? "")), Hash(json.RootElement, type)) | 1;
    }

    /// <summary>Combines two hashes non-linearly, so that swapping values between keys changes a sum.</summary>
    private static uint Mix(uint first, uint second)
    {
        var mixed = (((ulong)first << 32) | second) * 0x9E3779B97F4A7C15;
        return (uint)(((mixed ^ (mixed >> 31)) * 0xBF58476D1CE4E5B9) >> 32);
    }

    private uint Hash(JsonElement value, JsonTypeInfo? type) =>
        Mix(
            (uint)value.ValueKind,
            value.ValueKind switch
            {
                JsonValueKind.Object => HashObject(value, type),
                JsonValueKind.Array => HashArray(value, type),
                JsonValueKind.Number when type?.Type == typeof(decimal) && value.TryGetDecimal(out var number) =>
                    Fnv.Of(number.ToString("G29", CultureInfo.InvariantCulture)),
                _ => Fnv.Of(value.ToString()),
            }
        );

    private uint HashArray(JsonElement array, JsonTypeInfo? type)
    {
        var isSet = type is not null && TypeFacts.Of(type.Type).IsKeyed;
        var itemType = JsonShape.ItemOf(type);
        var hash = 0u;
        foreach (var item in array.EnumerateArray())
            hash = isSet ? hash + Hash(item, itemType) : Mix(hash, Hash(item, itemType));
        return hash;
    }

    private uint HashObject(JsonElement value, JsonTypeInfo? declared)
    {
        var type = JsonShape.Actual(declared, value);
        var sum = 0u;
        foreach (var member in value.EnumerateObject())
        {
            var name = member.Name;
            var property = JsonShape.PropertyOf(type, name);
            var hash = Hash(member.Value, property is null ? JsonShape.ItemOf(type) : JsonShape.TypeOf(property));
            var counts = property is null
                ? !JsonShape.HasFixedMembers(type) || JsonShape.IsMetadata(declared, name)
                : !PropertyFacts.IsComputed(property, member.Value)
                    && (CountsDefaults || !PropertyDefaults.IsDefault(new(value, type!), property, member.Value));
            if (counts)
                sum += Mix(Fnv.Of(name), hash);
        }

        return sum;
    }
}

/// <summary>The FNV-1a hash, which is the same in every process.</summary>
internal static class Fnv
{
    private const uint OffsetBasis = 2166136261;
    private const uint Prime = 16777619;

    /// <summary>Hashes the code units of a text, followed by bytes.</summary>
    public static uint Of(string text, ReadOnlySpan<byte> bytes = default)
    {
        var hash = OffsetBasis;
        foreach (var character in text)
            hash = (hash ^ character) * Prime;
        foreach (var octet in bytes)
            hash = (hash ^ octet) * Prime;
        return hash;
    }
}
