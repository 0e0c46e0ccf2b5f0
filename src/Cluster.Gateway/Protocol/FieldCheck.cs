using System.Collections.Immutable;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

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

    /// <summary>The settings of a scheduled conference.</summary>
    private static readonly string[] s_plan = ["starts", "expected", "peopleMax", "lobby", "webinar", "media"];

    /// <summary>
    /// Fields by which a client would limit who may enter, or how long something lasts. To ignore one would allow more
    /// than was asked for.
    /// </summary>
    private static readonly string[] s_restrictions = ["lobby", "peopleMax", "webinar", "password", "until"];

    /// <summary>The fields that filter a search.</summary>
    private static readonly string[] s_filters = ["since", "until", "author"];

    /// <summary>
    /// The fields that each command reads besides its address. Commands that are not listed are not checked.
    /// </summary>
    private static readonly Dictionary<string, string[]> s_fields = new(StringComparer.Ordinal)
    {
        [CommandNames.Create] = ["title", "topic", "type", "data", "sharedHistory"],
        [CommandNames.DeleteRoom] = [],
        [CommandNames.Receipts] = [],
        [CommandNames.Notify] = ["level", "until"],
        [CommandNames.Report] = ["seq", "whom", "reason"],
        [CommandNames.Reports] = ["before", "limit"],
        [CommandNames.Decide] = ["report", "delete", "ban", "remove", "since", "until", "reason"],
        [CommandNames.Join] = ["newest", "ifMember", "unowned"],
        [CommandNames.Leave] = ["upTo"],
        [CommandNames.Say] = ["text", "reply", "answers", "files", "type", "data", "streamed"],
        [CommandNames.Append] = ["seq", "piece", "text", "last"],
        [CommandNames.StopMessage] = ["seq"],
        [CommandNames.Edit] = ["seq", "text", "data"],
        [CommandNames.Delete] = ["seq"],
        [CommandNames.React] = ["seq", "text", "off"],
        [CommandNames.PinMessage] = ["seq"],
        [CommandNames.UnpinMessage] = ["seq"],
        [CommandNames.PinnedMessages] = ["before"],
        [CommandNames.Do] = ["act", "whom", "text", "media"],
        [CommandNames.SetData] = ["type", "data"],
        [CommandNames.Info] = [],
        [CommandNames.Read] = ["seq"],
        [CommandNames.Typing] = [],
        [CommandNames.Unsubscribe] = [],
        [CommandNames.Focus] = [],
        [CommandNames.History] = ["after", "before", "limit", "onlyMessages"],
        [CommandNames.Search] = ["before", "limit", "text", "reply", .. s_filters],
        [CommandNames.Mentions] = ["before", "limit"],
        [CommandNames.Directory] = ["behind", "limit", "text"],
        [CommandNames.Block] = ["off"],
        [CommandNames.Members] = ["behind", "limit", "invited", "banned"],
        [CommandNames.Attach] = ["name", "bytes"],
        [CommandNames.Rooms] = ["after", "withLast"],
        [CommandNames.Users] = ["users", "text", "limit"],
        [CommandNames.Status] = ["show", "text", "keepShow", "keepText"],
        [CommandNames.Schedule] = s_plan,
        [CommandNames.Reschedule] = ["starts"],
        [CommandNames.GuestLink] = ["until"],
        ["Listen"] = ["after", "cursor", "withReceipts"],
    };

    private static readonly HashSet<string> s_knownFields = [.. s_fields.Values.SelectMany(fields => fields)];

    private readonly ClientFrame.Command _command;
    private readonly string[] _commandFields;

    /// <summary>The fields that the client sent. For a duplicate field, the last value is kept.</summary>
    private readonly Dictionary<string, JsonElement> _sentFields = new(StringComparer.Ordinal);

    /// <summary>
    /// A field that the command reads and that was sent twice with different values; null if there is none.
    /// </summary>
    private readonly string? _duplicateField;

    private FieldCheck(JsonElement root, ClientFrame.Command command, string[] commandFields)
    {
        _command = command;
        _commandFields = commandFields;
        foreach (var field in root.EnumerateObject())
        {
            var name = field.Name;
            var isRead = commandFields.Contains(name) || Addresses.Contains(name);
            if (
                isRead
                && _sentFields.TryGetValue(name, out var earlier)
                && earlier.GetRawText() != field.Value.GetRawText()
            )
                _duplicateField = name;
            _sentFields[name] = field.Value;
        }
    }

    /// <summary>The fields that have a value but that the command does not read.</summary>
    private IEnumerable<string> IgnoredFields =>
        _sentFields.Keys.Where(name =>
            !_commandFields.Contains(name)
            && !s_envelope.Contains(name)
            && (s_knownFields.Contains(name) ? IsSet(name) : _sentFields[name].ValueKind != JsonValueKind.Null)
        );

    public static IReadOnlyList<string> FieldsOf(string command) => s_fields.GetValueOrDefault(command, []);

    /// <summary>Returns a message that describes the first mistake, or null if there is none.</summary>
    /// <param name="root">The fields as the client sent them.</param>
    /// <param name="command">The command that was parsed from those fields.</param>
    public static string? FindMistake(JsonElement root, ClientFrame.Command command) =>
        s_fields.TryGetValue(command.Name, out var commandFields)
            ? new FieldCheck(root, command, commandFields).FindFirstMistake()
            : null;

    private string? FindFirstMistake() =>
        _duplicateField is not null
            ? $"{_duplicateField} is given twice."
            : CheckAddress()
                ?? FirstMistakeIn(_commandFields.Where(_sentFields.ContainsKey), CheckValue)
                ?? FirstMistakeIn(IgnoredFields, CheckIgnoredField);

    private static string? FirstMistakeIn(IEnumerable<string> names, Func<string, string?> check) =>
        names.Select(check).FirstOrDefault(mistake => mistake is not null);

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
        if (_command.Room is "" || CommandBindings.Find(_command.Name) is { Address: AddressRequirement.None })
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
    private string? CheckValue(string name) =>
        (name, _sentFields[name].ValueKind) switch
        {
            ("text" or "reason", not (JsonValueKind.String or JsonValueKind.Null)) => $"{name} must be a string.",
            (
                "off"
                    or "invited"
                    or "banned"
                    or "streamed"
                    or "last"
                    or "onlyMessages"
                    or "ifMember"
                    or "unowned"
                    or "sharedHistory"
                    or "withLast"
                    or "withReceipts"
                    or "delete"
                    or "ban"
                    or "remove"
                    or "keepShow"
                    or "keepText",
                not JsonValueKind.True
            ) when IsSet(name) => $"{name} must be true or false.",
            ("since" or "until" or "starts", JsonValueKind.Number) when _sentFields[name].TryGetInt64(out var number) =>
                InputMistakes.CheckTimestamp(name, number),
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
        if (EssentialField() is { } essential && !_sentFields.ContainsKey(essential))
            return $"{essential} is missing, and {InputMistakes.Quoted(name)} would be ignored. "
                + $"If that is intended, give {essential} as null.";

        // For a paged command, s_fields lists first the field that says where the page starts.
        if (
            _commandFields is [("after" or "before" or "behind") and var position, ..]
            && InputMistakes.IsPosition(name, ValueOf(name))
        )
            return $"{name} would be ignored; continue with {position}.";
        return (_command.Name, name) switch
        {
            (CommandNames.History or "Listen", _) when s_filters.Contains(name) =>
                $"{name} would be ignored; only search takes it.",
            (CommandNames.DeleteRoom, "seq") =>
                "seq would be ignored, and the whole room deleted; use delete for a message.",
            // Otherwise a mistaken field would turn a ban into a dismissal, which cannot be undone.
            (CommandNames.Decide, _) =>
                $"there is no field {InputMistakes.Quoted(name)}; there are {string.Join(", ", _commandFields)}.",
            (CommandNames.PinMessage, "off") => "off would be ignored; use unpinMessage.",

            // A client that posts a message to the room "." requests "rooms/./messages". HTTP clients shorten that to
            // "rooms/messages", which is the route that creates a room called "messages".
            (CommandNames.Create, "text") when _command.Room == "messages" =>
                "text would be ignored; a new room takes a title and a topic.",
            (CommandNames.Create, _)
                when s_plan.Contains(name) && RoomKey.KindOf(_command.Room ?? "") == RoomKind.Conference =>
                $"{name} would be ignored; use schedule.",
            (CommandNames.Create, "isPrivate")
                when IsSet(name) && RoomKey.KindOf(_command.Room ?? "") == RoomKind.Public =>
                "isPrivate would be ignored; address the room as private.",
            (CommandNames.Edit, "files") => "files would be ignored; an edit keeps the message's files.",
            _ when IsRestriction(name) => $"{name} would be ignored; this command has no such limit.",
            _ => null,
        };
    }

    private bool IsRestriction(string name) =>
        CommandBindings.Find(_command.Name) is RoomBinding
        && IsSet(name)
        && s_restrictions.Any(field => InputMistakes.IsSynonym(name, field));

    /// <summary>
    /// Returns the field whose accidental omission would be harmful, because the command would then clear a stored
    /// value, or act on the caller instead of another participant; null if the command has no such field.
    /// </summary>
    private string? EssentialField() =>
        _command switch
        {
            { Name: CommandNames.SetData } => "data",
            { Name: CommandNames.Reschedule } => "starts",
            { Name: CommandNames.Do, Conference: null, Fields.Act: RoomAct.Title or RoomAct.Topic } => "text",
            { Name: CommandNames.Do, Conference.Act: ConferenceAct.Send } => "media",
            { Name: CommandNames.Do, Conference.Act: var act } when ConcernsOthers(act) => "whom",
            _ => null,
        };

    private static bool ConcernsOthers(ConferenceAct act) =>
        act
            is ConferenceAct.Admit
                or ConferenceAct.Remove
                or ConferenceAct.Invite
                or ConferenceAct.Host
                or ConferenceAct.Unhost
                or ConferenceAct.Mute
                or ConferenceAct.Unhand;
}
