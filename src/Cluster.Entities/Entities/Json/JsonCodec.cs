using System.Collections.Frozen;
using System.Text.Encodings.Web;
using System.Text.Json;
using ActorCluster.Common;

namespace ActorCluster.Entities;

/// <summary>A command or an event, under its stable name.</summary>
internal readonly record struct NamedJson(string Name, byte[] Json)
{
    /// <summary>The command that deletes an entity, and its last event. No type can have this name.</summary>
    public static readonly NamedJson Deletion = new("$delete", "{}"u8.ToArray());

    public bool IsDeletion => Name == Deletion.Name;

    /// <summary>
    /// What another build must know about the type that wrote the value; null for nothing. <c>path:number</c> names the
    /// member of an enum, <c>path:default</c> has a default other than null (or is empty if the value is a null that
    /// differs from it), and <c>path:computed</c> marks a property that is never read.
    /// </summary>
    public IReadOnlyDictionary<string, string>? Notes { get; init; }

    /// <summary>The most bytes that the JSON and the notes take in a message between nodes.</summary>
    public int Size => Json.Length + (Notes is null ? 0 : FrameBudget.OfText(Notes.Sum(CharactersOf)));

    public static int CharactersOf(KeyValuePair<string, string> note) => note.Key.Length + note.Value.Length + 3;
}

/// <summary>
/// Writes and reads the types that derive from one base type. It never creates a type that the base type does not list.
/// </summary>
internal class JsonCodec
{
    private readonly JsonSerializerOptions _options;
    private readonly Type _baseType;
    private readonly string _noun;
    private readonly CommandMeaning _meaning = new();
    private readonly FrozenSet<Type> _withNotes;
    private readonly FrozenDictionary<string, Type> _types;
    private readonly FrozenDictionary<Type, string> _names;
    private readonly FrozenDictionary<string, ValueReader> _readers;

    /// <param name="baseType">The base type.</param>
    /// <param name="options">The application's serializer options.</param>
    /// <param name="noun">
    /// "command" or "event", for error messages. It is also the stored name if the base type is sealed.
    /// </param>
    /// <exception cref="InvalidOperationException">The types have no stable names.</exception>
    public JsonCodec(Type baseType, JsonSerializerOptions options, string noun)
    {
        _baseType = baseType;
        _options = options;
        _noun = noun;
        var listed = options.GetTypeInfo(baseType).PolymorphismOptions?.DerivedTypes ?? [];
        var hasStableNames =
            listed.Count == 0
                ? baseType.IsSealed
                : listed.All(type => type.TypeDiscriminator is string name && PlainName.IsValid(name));
        if (!hasStableNames)
        {
            throw new InvalidOperationException(
                $"Each {noun} needs a name that never changes. Put [JsonDerivedType(typeof(...), \"name\")] on "
                    + $"{baseType.Name} for each; {PlainName.FixHint}. If it is the only {noun}, seal it instead."
            );
        }

        _types =
            listed.Count == 0
                ? FrozenDictionary.Create(StringComparer.Ordinal, KeyValuePair.Create(noun, baseType))
                : listed.ToFrozenDictionary(
                    type => (string)type.TypeDiscriminator!,
                    type => type.DerivedType,
                    StringComparer.Ordinal
                );
        _names = _types.ToFrozenDictionary(named => named.Value, named => named.Key);
        _readers = _types.ToFrozenDictionary(
            named => named.Key,
            named => new ValueReader(named.Value, options, noun, [])
        );
        _withNotes = _names.Keys.Where(type => ShapeNotes.MayExistFor(options.GetTypeInfo(type))).ToFrozenSet();
    }

    public JavaScriptEncoder Encoder => _options.Encoder ?? JavaScriptEncoder.Default;

    /// <summary>Is told of a value whose private state is not stored.</summary>
    public Action<string> OnReset { get; init; } = _ => { };

    /// <summary>Serializes a value, and also returns the copy that deserializing it gives.</summary>
    /// <exception cref="InvalidDataException">The value has no name, is too large, or would lose data.</exception>
    public (NamedJson Written, object ReadBack) Write(object value)
    {
        var name = NameOf(value);
        var type = value.GetType();
        var json = JsonRoundTrip.Write(value, type, _options, _noun, EntityLimits.CommandOrEventBytesMax);
        var readBack = _readers[name].Read(json);
        var verdict = new CopyCheck(_options, isState: false).Run(value, readBack, type);
        if (verdict.Loss is { } loss)
            throw new InvalidDataException(JsonRoundTrip.Describe(loss, type, _noun));
        if (verdict.Reset is { } reset)
            OnReset($"{type.Name}{reset}");
        var notes = _withNotes.Contains(type) ? ShapeNotes.Of(json, _options.GetTypeInfo(type)) : null;
        return (new NamedJson(name, json) { Notes = notes }, readBack);
    }

    /// <summary>Returns the stored name for the full name of a C# type; null if that type is not listed.</summary>
    public string? NameOfType(string type) => _names.FirstOrDefault(named => $"{named.Key}" == type).Value;

    /// <summary>Serializes a value that is only shown. It is not stored, so no size limit applies.</summary>
    /// <exception cref="InvalidDataException">The value has no name, or cannot be serialized.</exception>
    public NamedJson WriteUnverified(object value) => new(NameOf(value), JsonOf(value));

    /// <inheritdoc cref="ShapeCheck.FindChange" />
    public ShapeChange? FindChange(NamedJson stored) =>
        _types.TryGetValue(stored.Name, out var type) && CheckShape(stored, type) is { } change && !WouldWrite(stored)
            ? change
            : null;

    /// <exception cref="InvalidDataException">The type has changed, so that the value would be misread.</exception>
    public void RequireUnchanged(NamedJson stored)
    {
        if (FindChange(stored) is not { } change)
            return;
        var error = ChangedError(stored, change);
        throw change.IsAddition ? new InvalidDataException($"{error.Message} {JsonResult.AwaitsUpdate}") : error;
    }

    /// <summary>
    /// Like <see cref="RequireUnchanged(NamedJson)"/>, but quick for a value that the same build has written.
    /// </summary>
    public void RequireUnchanged(NamedJson sent, object read)
    {
        if (sent.Notes is not null || !JsonOf(read).SequenceEqual(sent.Json))
            RequireUnchanged(sent);
    }

    public InvalidDataException ChangedError(NamedJson stored, ShapeChange change) =>
        new($"The {_noun} '{stored.Name}' is from another build, and does not fit its type: {change.Text}.");

    /// <summary>Returns the hash of <see cref="CommandMeaning"/>; 0 if no type has the command's name.</summary>
    public uint MeaningOf(NamedJson command, string? user) =>
        _types.TryGetValue(command.Name, out var type) ? _meaning.Of(command, user, _options.GetTypeInfo(type)) : 0;

    /// <summary>Returns the hash of a timer's command, which is never 0.</summary>
    public uint MeaningOfTimer(object command)
    {
        try
        {
            return MeaningOf(WriteUnverified(command), user: null);
        }
        catch (InvalidDataException)
        {
            return Fnv.Of(command.GetType().Name) | 1; // Such a command is never stored, so it needs no JSON name.
        }
    }

    /// <summary>
    /// Returns whether two values have the same type and content, whatever the order in their sets and dictionaries.
    /// <c>Equals</c> would compare classes and lists by reference.
    /// </summary>
    public bool AreSame(object one, object other) =>
        one.GetType() == other.GetType()
        && UnorderedJson.AreSame(JsonOf(one), JsonOf(other))
        && new CopyCheck(_options, isState: false).Run(one, other, one.GetType()) is { Loss: null, Reset: null };

    /// <summary>Deserializes a value. Returns null if no type has that name.</summary>
    /// <exception cref="InvalidDataException">The JSON does not fit the type.</exception>
    public object? Read(NamedJson named) =>
        _readers.TryGetValue(named.Name, out var reader) ? reader.Read(named.Json) : null;

    private ShapeChange? CheckShape(NamedJson stored, Type type)
    {
        try
        {
            return ShapeCheck.FindChange(stored, _options.GetTypeInfo(type));
        }
        catch (Exception cause) // Constructors and converters are the application's code.
        {
            // The value may still be readable as a whole. The result is public, so it must not quote the value.
            return new($"reading a part of it throws {cause.GetType().Name}");
        }
    }

    /// <summary>Returns whether this build stores the value that it reads with the same JSON and notes.</summary>
    private bool WouldWrite(NamedJson stored)
    {
        try
        {
            var own = Write(Read(stored)!).Written;
            return UnorderedJson.AreSame(own.Json, stored.Json)
                && (own.Notes?.ToHashSet() ?? []).SetEquals(stored.Notes?.AsEnumerable() ?? []);
        }
        catch (Exception cause) when (cause is InvalidDataException or InvalidOperationException)
        {
            return false; // The caller reports the change.
        }
    }

    private byte[] JsonOf(object value) => JsonRoundTrip.Write(value, value.GetType(), _options, _noun);

    private string NameOf(object value) =>
        _names.GetValueOrDefault(value.GetType())
        ?? throw new InvalidDataException(
            _baseType.IsInstanceOfType(value)
                ? $"The {_noun} {value.GetType().Name} has no name. Add a JsonDerivedType to {_baseType.Name}."
                : $"The {_noun} {value.GetType().Name} is not a {_baseType.Name}."
        );
}

/// <inheritdoc />
internal sealed class JsonCodec<T>(JsonSerializerOptions options, string noun) : JsonCodec(typeof(T), options, noun)
    where T : class
{
    /// <inheritdoc cref="JsonCodec.Write" />
    public (NamedJson Written, T ReadBack) Write(T value)
    {
        var (written, readBack) = base.Write(value);
        return (written, (T)readBack);
    }

    /// <inheritdoc cref="JsonCodec.Read" />
    public new T? Read(NamedJson named) => (T?)base.Read(named);
}
