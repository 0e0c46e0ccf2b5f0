using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using static ActorCluster.Entities.PropertyFacts;

namespace ActorCluster.Entities;

/// <summary>
/// Writes the <see cref="NamedJson.Notes"/> by which another build's <see cref="ShapeCheck"/> judges a value.
/// </summary>
internal sealed class ShapeNotes : ShapeVisitor
{
    private const int EnumValuesMax = 64;
    private const int OptionalMax = 128;
    private const int DefaultCharactersMax = 100;

    private readonly Dictionary<string, string> _notes = [];
    private int _enumValues;

    public static string EnumKey(string path, JsonElement number) => $"{path}:{number}";

    public static string ComputedKey(string path) => $"{path}:computed";

    public static string DefaultKey(string path) => $"{path}:default";

    public static bool MayExistFor(JsonTypeInfo type) =>
        JsonShape
            .TypesIn(type)
            .Exists(part =>
                part.Type.IsEnum
                || part.Properties.Any(property =>
                    property is { Get: not null, Set: null, AssociatedParameter: null }
                    || PropertyDefaults.MayBeNotable(part, property)
                )
            );

    public static IReadOnlyDictionary<string, string>? Of(byte[] json, JsonTypeInfo type)
    {
        var writer = new ShapeNotes();
        writer.Visit(json, type);
        // Notes only help another build, so those that do not fit into a message are left out.
        var room = EntityLimits.WithNotesBytesMax - json.Length;
        var characters = 0;
        var notes = writer
            ._notes.TakeWhile(note => FrameBudget.OfText(characters += NamedJson.CharactersOf(note)) <= room)
            .ToDictionary();
        return notes.Count == 0 ? null : notes;
    }

    protected override void OnEnum(JsonElement number, JsonTypeInfo type, string path)
    {
        if (_enumValues < EnumValuesMax && _notes.TryAdd(EnumKey(path, number), $"{number.Deserialize(type)}"))
            _enumValues++;
    }

    protected override void OnProperty(TypedObject owner, JsonPropertyInfo property, JsonElement value, string path)
    {
        var hasRoom = _notes.Count - _enumValues < OptionalMax;
        if (!IsRead(owner.Type, property))
        {
            if (hasRoom)
                _notes[ComputedKey(path)] = "";
        }
        else if (
            PropertyDefaults.MayBeNotable(owner.Type, property)
            && PropertyDefaults.Of(owner, property) is { ValueKind: not JsonValueKind.Null } byDefault
        )
        {
            // Without a note, another build ignores only a null. So a null that is no default always needs one.
            if (value.ValueKind == JsonValueKind.Null)
                _notes[DefaultKey(path)] = "";
            else if (
                hasRoom
                && JsonEquality.AreEqual(byDefault, value)
                && byDefault.GetRawText() is { Length: <= DefaultCharactersMax } text
            )
                _notes[DefaultKey(path)] = text;
        }
    }
}
