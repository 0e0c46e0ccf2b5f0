using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using static ActorCluster.Entities.PropertyFacts;

namespace ActorCluster.Entities;

/// <summary>
/// Finds the changes of a type that the serializer would silently misread in stored JSON: renamed properties and
/// renumbered enum members.
/// </summary>
internal sealed class StoredShape
{
    private const int EnumValuesMax = 64;
    private const int OptionalMax = 32;
    private const int DefaultCharactersMax = 100;

    /// <summary>The member that each number of an enum stands for, under <c>path:number</c>.</summary>
    private Dictionary<string, object>? _enums;
    private string? _change;

    /// <summary>While a value is written: the notes on the properties that another build need not know.</summary>
    private Dictionary<string, string>? Optional { get; init; }

    /// <summary>While a value is read: its notes.</summary>
    private IReadOnlyDictionary<string, string>? Stored { get; init; }

    public static bool MayHaveNotes(JsonTypeInfo type) =>
        JsonShape
            .TypesIn(type)
            .Exists(part =>
                part.Type.IsEnum
                || part.Properties.Any(property =>
                    property is { Get: not null, Set: null, AssociatedParameter: null }
                    || HasNotableDefault(part, property)
                )
            );

    /// <summary>Returns the value for <see cref="NamedJson.Notes"/>.</summary>
    public static IReadOnlyDictionary<string, string>? NotesIn(byte[] json, JsonTypeInfo type)
    {
        Dictionary<string, string> notes = [];
        var shape = new StoredShape { Optional = notes }.Visit(json, type);
        foreach (var (place, member) in shape._enums ?? [])
            notes[place] = $"{member}";
        return notes.Count == 0 ? null : notes;
    }

    /// <summary>Describes how the type differs from the one that wrote the value; null if it still fits.</summary>
    public static string? FindChange(NamedJson stored, JsonTypeInfo type)
    {
        var shape = new StoredShape { Stored = stored.Notes }.Visit(stored.Json, type);
        if (shape._change is not null || stored.Notes is null)
            return shape._change;
        foreach (var (place, member) in stored.Notes)
        {
            if (shape._enums?.GetValueOrDefault(place) is { } now && !IsNameOf(now, member))
                return $"'{place.Split(':')[0]}' was stored as {member}, but now reads as {now}";
        }

        return null;
    }

    /// <summary>A value can have several names, by an alias or as a combination of flags.</summary>
    private static bool IsNameOf(object value, string name) =>
        Enum.TryParse(value.GetType(), name, out var named) && named.Equals(value);

    private static string Below(string path, string name) => path.Length == 0 ? name : $"{path}.{name}";

    /// <summary>
    /// A property without a field is computed, and may give something else than it did. But if the object lacks another
    /// property, it may be an alias that was left after a rename.
    /// </summary>
    private static bool IsNoLongerSet(
        JsonPropertyInfo property,
        JsonTypeInfo type,
        JsonElement owner,
        JsonElement stored
    )
    {
        if (property is not { Set: null, AssociatedParameter: null } || JsonShape.TypeOf(property) is not { } valueType)
            return false;
        return (HasField(type, property) || LacksAProperty(owner, type))
            && WithoutOrder(stored)
                != WithoutOrder(JsonSerializer.SerializeToElement(property.Get!(owner.Deserialize(type)!), valueType));
    }

    /// <summary>
    /// The order within a hash set, and within whatever is derived from one, differs in each process.
    /// </summary>
    private static string WithoutOrder(JsonElement value)
    {
        var parts = value.ValueKind switch
        {
            JsonValueKind.Array => value.EnumerateArray().Select(WithoutOrder),
            JsonValueKind.Object => value.EnumerateObject().Select(member => member.Name + WithoutOrder(member.Value)),
            _ => [value.ToString()],
        };
        return $"({string.Concat(parts.Order(StringComparer.Ordinal))})";
    }

    /// <summary>
    /// Returns whether an unknown member is one that another build has and does not use. If the object also lacks a
    /// property, the member may be that one under its former name.
    /// </summary>
    private bool IsUnused(JsonElement member, string path, JsonElement owner, JsonTypeInfo type)
    {
        if (WasComputed(path))
            return true;
        return (
                Stored?.GetValueOrDefault($"{path}:default") is { } noted
                    ? noted == member.GetRawText()
                    : IsEmpty(member)
            ) && !LacksAProperty(owner, type);
    }

    private bool WasComputed(string path) => Stored?.ContainsKey($"{path}:computed") == true;

    private void NoteIfOptional(JsonTypeInfo owner, JsonPropertyInfo property, JsonElement value, string path)
    {
        if (Optional is not { Count: < OptionalMax })
            return;
        if (!IsRead(owner, property))
            Optional[$"{path}:computed"] = "";
        else if (
            HasNotableDefault(owner, property)
            && DefaultOf(owner, property)?.GetRawText() is { Length: <= DefaultCharactersMax } text
            && (IsEmpty(value) || text == value.GetRawText())
        )
            Optional[$"{path}:default"] = text;
    }

    private StoredShape Visit(byte[] json, JsonTypeInfo type)
    {
        using var document = JsonDocument.Parse(json, JsonRow.ReadOptions);
        Visit(document.RootElement, type, "");
        return this;
    }

    private void Visit(JsonElement value, JsonTypeInfo? type, string path)
    {
        switch (value.ValueKind)
        {
            case JsonValueKind.Object when type is not null:
                VisitObject(value, type, path);
                break;
            case JsonValueKind.Array:
                foreach (var item in value.EnumerateArray())
                    Visit(item, JsonShape.ItemOf(type), path);
                break;
            case JsonValueKind.Number when type is { Type.IsEnum: true } && (_enums ??= []).Count < EnumValuesMax:
                _enums.TryAdd($"{path}:{value}", value.Deserialize(type)!);
                break;
        }
    }

    private void VisitObject(JsonElement value, JsonTypeInfo declared, string path)
    {
        var type = JsonShape.Actual(declared, value);
        List<JsonPropertyInfo> missing = [.. type?.Properties.Where(NeedsAValue) ?? []];
        foreach (var member in value.EnumerateObject())
        {
            var name = member.Name;
            if (JsonShape.PropertyOf(type, name) is { } property)
            {
                missing.Remove(property);
                NoteIfOptional(type!, property, member.Value, Below(path, name));
                if (
                    Optional is null
                    && !WasComputed(Below(path, name))
                    && IsNoLongerSet(property, type!, value, member.Value)
                )
                    _change ??= $"the stored property '{Below(path, name)}' has no setter or constructor parameter";
                if (IsRead(type!, property))
                    Visit(member.Value, JsonShape.TypeOf(property), Below(path, name));
            }
            else if (!JsonShape.HasFixedMembers(type))
            {
                Visit(member.Value, JsonShape.ItemOf(type), path);
            }
            else if (!JsonShape.IsMetadata(declared, name) && !IsUnused(member.Value, Below(path, name), value, type!))
            {
                _change ??= $"no member reads the stored property '{Below(path, name)}'";
            }
        }

        if (
            _change is null
            && missing.Find(unset =>
                IsRequiredParameter(unset) || unset.IsRequired || unset.Get!(value.Deserialize(type!)!) is null
            )
                is { } first
        )
            _change = $"the property '{Below(path, first.Name)}' was not stored, and has no default";
    }
}
