using System.Collections.Immutable;
using System.Text.Json;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

/// <summary>
/// Finds mistakes in a command's fields that would make the command do something other than the client intended. Other
/// unknown fields are ignored, because clients that are already deployed may send them.
/// </summary>
internal sealed class FieldCheck
{
    /// <summary>The fields that name a room.</summary>
    public static readonly ImmutableArray<string> Addresses = ["room", "conference", "private", "direct"];

    /// <summary>The fields that any command may have.</summary>
    private static readonly string[] s_envelope = ["op", "id", "cmd", "prev", "key", .. Addresses];

    /// <summary>
    /// Fields by which a client would limit who may enter, or how long something lasts. To ignore one would allow more
    /// than was asked for.
    /// </summary>
    private static readonly string[] s_restrictions = ["lobby", "peopleMax", "webinar", "password", "until"];

    /// <summary>The fields that filter a search.</summary>
    private static readonly string[] s_filters = ["since", "until", "author"];

    /// <summary>The hub's method <c>Listen</c>, which is no command of the protocol.</summary>
    private static readonly CommandBinding s_listen = new("Listen", AddressRequirement.Room)
    {
        Fields = [Field.Parsed("after"), Field.Parsed("cursor"), Field.Parsed("withReceipts", FieldKind.Flag)],
        DescribeIgnored = IgnoredFilter,
    };

    private readonly ClientFrame.Command _command;
    private readonly CommandBinding _binding;
    private readonly string[] _commandFields;

    /// <summary>The fields that the client sent. For a duplicate field, the last value is kept.</summary>
    private readonly Dictionary<string, JsonElement> _sentFields = new(StringComparer.Ordinal);

    /// <summary>
    /// A field that the command reads and that was sent twice with different values; null if there is none.
    /// </summary>
    private readonly string? _duplicateField;

    private FieldCheck(JsonElement root, ClientFrame.Command command, CommandBinding binding)
    {
        _binding = binding;
        _command = command;
        _commandFields = binding.FieldNames;
        foreach (var field in root.EnumerateObject())
        {
            var name = field.Name;
            var isRead = _commandFields.Contains(name) || Addresses.Contains(name);
            if (
                isRead
                && _sentFields.TryGetValue(name, out var earlier)
                && earlier.GetRawText() != field.Value.GetRawText()
            )
                _duplicateField = name;
            _sentFields[name] = field.Value;
        }
    }

    private static HashSet<string> KnownFields =>
        field ??= [.. CommandBindings.All.Append(s_listen).SelectMany(binding => binding.FieldNames)];

    /// <summary>The fields that have a value but that the command does not read.</summary>
    private IEnumerable<string> IgnoredFields =>
        _sentFields.Keys.Where(name =>
            !_commandFields.Contains(name)
            && !s_envelope.Contains(name)
            && (KnownFields.Contains(name) ? IsSet(name) : _sentFields[name].ValueKind != JsonValueKind.Null)
        );

    /// <summary>Returns a message that describes the first mistake, or null if there is none.</summary>
    /// <param name="root">The fields as the client sent them.</param>
    /// <param name="command">The command that was parsed from those fields.</param>
    public static string? FindMistake(JsonElement root, ClientFrame.Command command) =>
        (command.Name == s_listen.Name ? s_listen : CommandBindings.Find(command.Name)) is { Fields: not null } binding
            ? new FieldCheck(root, command, binding).FindFirstMistake()
            : null;

    /// <summary>Is the <see cref="CommandBinding.DescribeIgnored"/> of a command that reads messages unfiltered.</summary>
    public static string? IgnoredFilter(ClientFrame.Command command, string name, bool isSet) =>
        s_filters.Contains(name) ? $"{name} would be ignored; only search takes it." : null;

    private string? FindFirstMistake() =>
        _duplicateField is not null
            ? $"{_duplicateField} is given twice."
            : CheckAddress()
                ?? FirstMistakeIn(_binding.Fields!.Where(field => _sentFields.ContainsKey(field.Name)), CheckValue)
                ?? FirstMistakeIn(IgnoredFields, CheckIgnoredField);

    private static string? FirstMistakeIn<T>(IEnumerable<T> fields, Func<T, string?> check) =>
        fields.Select(check).FirstOrDefault(mistake => mistake is not null);

    private string ValueOf(string name) =>
        _sentFields.TryGetValue(name, out var value) && value.ValueKind != JsonValueKind.Null
            ? value.GetRawText().Trim('"')
            : "";

    private bool IsSet(string name) => InputMistakes.IsSet(ValueOf(name));

    /// <summary>
    /// Reports a conflicting room address. Only one address field is read (none if the HTTP path names the room), so a
    /// second one would be ignored.
    /// </summary>
    private string? CheckAddress()
    {
        if (_command.Room is "" || _binding.Address == AddressRequirement.None)
            return null;
        string? first = null;
        foreach (var name in Addresses.Where(IsSet))
        {
            if (_sentFields[name].ValueKind != JsonValueKind.String)
                return $"{name} must be a string with the name of a room.";
            if (first is not null)
                return $"{first} and {name} both name a room; give one of them.";
            if (_command.Room is { } room && !_sentFields[name].ValueEquals(RoomKey.NameOf(room)))
                return $"{name} names another room.";
            first = name;
        }
        return null;
    }

    /// <summary>Reports a value that would be read as absent, or a timestamp that is in the wrong unit.</summary>
    private string? CheckValue(Field field) =>
        (field.Kind, _sentFields[field.Name].ValueKind) switch
        {
            (FieldKind.String, not (JsonValueKind.String or JsonValueKind.Null)) => $"{field.Name} must be a string.",
            (FieldKind.Flag, not JsonValueKind.True) when IsSet(field.Name) => $"{field.Name} must be true or false.",
            (FieldKind.Time, JsonValueKind.Number) when _sentFields[field.Name].TryGetInt64(out var number) =>
                InputMistakes.CheckTimestamp(field.Name, number),
            _ => null,
        };

    /// <summary>Reports an unread field that the client probably expects to have an effect.</summary>
    private string? CheckIgnoredField(string name)
    {
        if (
            Array.Find(_commandFields, field =>
                !_sentFields.ContainsKey(field) && InputMistakes.IsMisspelling(name, field)
            ) is
            { } intended
        )
            return $"there is no field {InputMistakes.Quoted(name)}; it is called {intended}.";
        if (_binding.Essential?.Invoke(_command) is { } essential && !_sentFields.ContainsKey(essential))
            return $"{essential} is missing, and {InputMistakes.Quoted(name)} would be ignored. "
                + $"If that is intended, give {essential} as null.";

        // A paged command lists first the field that says where the page starts.
        if (
            _commandFields is [("after" or "before" or "behind") and var position, ..]
            && InputMistakes.IsPosition(name, ValueOf(name))
        )
            return $"{name} would be ignored; continue with {position}.";
        return _binding.DescribeIgnored?.Invoke(_command, name, IsSet(name))
            ?? (IsRestriction(name) ? $"{name} would be ignored; this command has no such limit." : null);
    }

    private bool IsRestriction(string name) =>
        _binding is RoomBinding && IsSet(name) && s_restrictions.Any(field => InputMistakes.IsSynonym(name, field));
}
