using System.Buffers;
using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// Wraps a JSON value so that it is compared by its compact text. The public records need this for value equality,
/// because <see cref="JsonElement"/> itself compares by identity.
/// </summary>
internal sealed class ComparableJson : IEquatable<ComparableJson>
{
    private ComparableJson(JsonElement value) => Value = value;

    public JsonElement Value { get; }

    /// <summary>
    /// Wraps a copy of the value, which outlives the value's document. Returns null for no value and for JSON null.
    /// </summary>
    public static ComparableJson? From(JsonElement? value) =>
        value is { ValueKind: not (JsonValueKind.Undefined or JsonValueKind.Null) } given
            ? new ComparableJson(given.Clone())
            : null;

    public bool Equals(ComparableJson? other) =>
        other is not null && ToCompactUtf8().SequenceEqual(other.ToCompactUtf8());

    public override bool Equals(object? obj) => Equals(obj as ComparableJson);

    public override int GetHashCode()
    {
        var hash = new HashCode();
        hash.AddBytes(ToCompactUtf8());
        return hash.ToHashCode();
    }

    private ReadOnlySpan<byte> ToCompactUtf8()
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer))
            Value.WriteTo(json);
        return buffer.WrittenSpan;
    }
}
