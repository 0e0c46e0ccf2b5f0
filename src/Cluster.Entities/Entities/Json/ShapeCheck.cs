using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using static ActorCluster.Entities.PropertyFacts;

namespace ActorCluster.Entities;

/// <summary>How a type differs from the one that wrote a value.</summary>
/// <param name="Text">Describes the difference.</param>
/// <param name="IsAddition">Whether the value only has more than the type, as one of a newer build would.</param>
internal sealed record ShapeChange(string Text, bool IsAddition = false);

/// <summary>
/// Finds the changes of a type that the serializer would silently misread in stored JSON: renamed properties and
/// renumbered enum members.
/// </summary>
internal sealed class ShapeCheck(IReadOnlyDictionary<string, string>? notes) : ShapeVisitor
{
    private string? _change;

    /// <summary>The first further property or enum member, which a newer build may have added.</summary>
    private string? _addition;

    /// <summary>Describes how the type differs from the one that wrote the value; null if it still fits.</summary>
    public static ShapeChange? FindChange(NamedJson stored, JsonTypeInfo type)
    {
        var check = new ShapeCheck(stored.Notes);
        check.Visit(stored.Json, type);
        return (check._change ?? check._addition) is { } text ? new(text, IsAddition: check._change is null) : null;
    }

    protected override void OnEnum(JsonElement number, JsonTypeInfo type, string path)
    {
        var key = ShapeNotes.EnumKey(path, number);
        if (notes?.GetValueOrDefault(key) is not { } name)
            return;
        var member = number.Deserialize(type)!;
        if (!IsNameOf(member, name))
            Note(
                $"'{path}' was stored as {name}, but now reads as {member}",
                isAddition: !Enum.IsDefined(member.GetType(), member) && !Enum.TryParse(member.GetType(), name, out _)
            );
    }

    protected override void OnProperty(TypedObject owner, JsonPropertyInfo property, JsonElement value, string path)
    {
        if (
            property is { Set: null, AssociatedParameter: null }
            && !WasComputed(path)
            && IsLost(owner, property, value)
        )
            _change ??= $"the stored property '{path}' has no setter or constructor parameter";
    }

    /// <remarks>
    /// Another build may have the member, and not use it. But if the object also lacks a property, the member may be
    /// that one under its former name.
    /// </remarks>
    protected override void OnUnknown(TypedObject owner, JsonElement value, string path)
    {
        if (!WasComputed(path) && (!WasDefault(value, path) || owner.LacksAProperty))
            Note($"no member reads the stored property '{path}'", isAddition: !owner.LacksAProperty);
    }

    protected override void OnMissing(TypedObject owner, JsonPropertyInfo property, string path)
    {
        if (_change is null && SkippedConstructor.Of(owner.Type)?.Misreads(owner.Json, property) == true)
            _change = $"the property '{path}' was not stored; in a struct, it needs a default and [JsonConstructor]";
        if (
            _change is null
            && NeedsAValue(property)
            && (IsRequiredParameter(property) || property.IsRequired || owner.Read(property) is null)
        )
            _change = $"the property '{path}' was not stored, and has no default";
        if (_change is null && PropertyDefaults.IsInitializerSkipped(owner, property))
            _change = $"the property '{path}' was not stored, and generated code skips its initializer";
    }

    /// <summary>A value can have several names, by an alias or as a combination of flags.</summary>
    private static bool IsNameOf(object value, string name) =>
        Enum.TryParse(value.GetType(), name, out var named) && named.Equals(value);

    /// <summary>
    /// A property without a field is computed, and may give something else than it did. But if the object lacks another
    /// property, it may be an alias that was left after a rename.
    /// </summary>
    private static bool IsLost(TypedObject owner, JsonPropertyInfo property, JsonElement stored) =>
        JsonShape.TypeOf(property) is not null
        && (HasField(owner.Type, property) || owner.LacksAProperty)
        && !(owner.Rewrite().TryGetProperty(property.Name, out var read) && UnorderedJson.AreSame(stored, read));

    private void Note(string text, bool isAddition)
    {
        if (isAddition)
            _addition ??= text;
        else
            _change ??= text;
    }

    private bool WasComputed(string path) => notes?.ContainsKey(ShapeNotes.ComputedKey(path)) == true;

    private bool WasDefault(JsonElement value, string path) =>
        notes?.GetValueOrDefault(ShapeNotes.DefaultKey(path)) is { } noted
            ? noted.Length > 0 && JsonEquality.AreEqual(JsonElement.Parse(noted), value)
            : value.ValueKind == JsonValueKind.Null;
}
