using System.Collections.Immutable;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>
/// Finds the mistakes in a command's fields that would make it do something else than was asked. Other unknown fields are ignored,
/// because released clients may send them.
/// </summary>
internal sealed class FieldCheck
{
    /// <summary>The fields that name a room.</summary>
    public static readonly ImmutableArray<string> Addresses = ["room", "conference", "private", "direct"];

    private static readonly string[] s_envelope = ["op", "id", "cmd", "prev", "key", .. Addresses];
    private static readonly string[] s_plan = ["starts", "expected", "peopleMax", "lobby", "webinar", "media"];
    private static readonly string[] s_filters = ["since", "until", "author"];

    /// <summary>The fields that each command reads beside its address. Any other command is not checked.</summary>
    private static readonly Dictionary<string, string[]> s_fields = new(StringComparer.Ordinal)
    {
        ["create"] = ["title", "topic", "type", "data"],
        ["join"] = ["newest"],
        ["leave"] = [],
        ["say"] = ["text", "reply", "files", "type", "data", "streamed"],
        ["append"] = ["seq", "piece", "text", "last"],
        ["stopMessage"] = ["seq"],
        ["edit"] = ["seq", "text", "data"],
        ["delete"] = ["seq"],
        ["react"] = ["seq", "text", "off"],
        ["pinMessage"] = ["seq"],
        ["unpinMessage"] = ["seq"],
        ["pinnedMessages"] = ["before"],
        ["do"] = ["act", "whom", "text", "media"],
        ["setData"] = ["type", "data"],
        ["info"] = [],
        ["read"] = ["seq"],
        ["typing"] = [],
        ["focus"] = [],
        ["history"] = ["after", "before", "limit", "onlyMessages"],
        ["search"] = ["before", "limit", "text", "reply", .. s_filters],
        ["mentions"] = ["before", "limit"],
        ["directory"] = ["behind", "limit", "text"],
        ["block"] = ["off"],
        ["members"] = ["behind", "limit", "invited"],
        ["attach"] = ["name", "bytes"],
        ["rooms"] = ["after"],
        ["users"] = ["users", "text", "limit"],
        ["status"] = ["show", "text"],
        ["schedule"] = s_plan,
        ["reschedule"] = ["starts"],
        ["guestLink"] = ["until"],
        ["Listen"] = ["after", "cursor"],
    };

    private static readonly HashSet<string> s_known = [.. s_fields.Values.SelectMany(fields => fields)];

    private readonly ClientFrame.Command _command;
    private readonly string[] _own;

    /// <summary>The fields that are present, with their last values.</summary>
    private readonly Dictionary<string, JsonElement> _given = new(StringComparer.Ordinal);
    private readonly string? _repeated;

    private FieldCheck(JsonElement root, ClientFrame.Command command, string[] own)
    {
        _command = command;
        _own = own;
        foreach (var field in root.EnumerateObject())
        {
            var name = field.Name;
            var isRead = own.Contains(name) || Addresses.Contains(name);
            if (isRead && _given.TryGetValue(name, out var earlier) && earlier.GetRawText() != field.Value.GetRawText())
                _repeated = name;
            _given[name] = field.Value;
        }
    }

    /// <summary>The fields with a value that the command does not read.</summary>
    private IEnumerable<string> Ignored =>
        _given.Keys.Where(name =>
            !_own.Contains(name)
            && !s_envelope.Contains(name)
            && (s_known.Contains(name) ? IsSet(name) : _given[name].ValueKind != JsonValueKind.Null)
        );

    public static IReadOnlyList<string> FieldsOf(string command) => s_fields.GetValueOrDefault(command, []);

    /// <summary>The first such mistake; null for none.</summary>
    /// <param name="root">The fields as they were sent.</param>
    /// <param name="command">What was read from them.</param>
    public static string? WhyNot(JsonElement root, ClientFrame.Command command) =>
        s_fields.TryGetValue(command.Name, out var own) ? new FieldCheck(root, command, own).WhyNot() : null;

    private string? WhyNot() =>
        _repeated is not null
            ? $"{_repeated} is given twice."
            : WrongAddress() ?? FirstOf(_own.Where(_given.ContainsKey), WrongValue) ?? FirstOf(Ignored, WronglyIgnored);

    private static string? FirstOf(IEnumerable<string> names, Func<string, string?> fault) =>
        names.Select(fault).FirstOrDefault(why => why is not null);

    private string ValueOf(string name) =>
        _given.TryGetValue(name, out var value) && value.ValueKind != JsonValueKind.Null
            ? value.GetRawText().Trim('"')
            : "";

    private bool IsSet(string name) => Mistakes.IsSet(ValueOf(name));

    /// <summary>Only one address is read, or none where the HTTP path has it, so another would be passed over.</summary>
    private string? WrongAddress()
    {
        if (_command.Room is "" || CommandBindings.Find(_command.Name) is { To: Addressee.Nobody })
            return null;
        string? first = null;
        foreach (var name in Addresses.Where(IsSet))
        {
            if (_given[name].ValueKind != JsonValueKind.String)
                return $"{name} is no text; it takes the name of a room.";
            if (first is not null)
                return $"{first} and {name} both name a room; give one of them.";
            if (_command.Room is { } room && !_given[name].ValueEquals(RoomKey.NameOf(room)))
                return $"{name} names another room.";
            first = name;
        }
        return null;
    }

    /// <summary>For values that would be read as absent, or as another time.</summary>
    private string? WrongValue(string name) =>
        (name, _given[name].ValueKind) switch
        {
            ("text", not (JsonValueKind.String or JsonValueKind.Null)) => "text is no text.",
            ("off" or "invited" or "streamed" or "last" or "onlyMessages", not JsonValueKind.True) when IsSet(name) =>
                $"{name} is true or false.",
            ("since" or "until" or "starts", JsonValueKind.Number) when _given[name].TryGetInt64(out var number) =>
                Mistakes.OfTime(name, number),
            _ => null,
        };

    private string? WronglyIgnored(string name)
    {
        if (Array.Find(_own, field => !_given.ContainsKey(field) && Mistakes.IsMisspelling(name, field)) is { } meant)
            return $"there is no field {Mistakes.Quoted(name)}; it is called {meant}.";
        if (Essential() is { } essential && !_given.ContainsKey(essential))
            return $"{essential} is missing, and {Mistakes.Quoted(name)} would be ignored. If that is meant, give {essential} as null.";
        if (
            _own is [("after" or "before" or "behind") and var position, ..]
            && Mistakes.IsPosition(name, ValueOf(name))
        )
            return $"{name} would be ignored; continue with {position}.";
        return (_command.Name, name) switch
        {
            ("history" or "Listen", _) when s_filters.Contains(name) =>
                $"{name} would be ignored; only search takes it.",
            ("pinMessage", "off") => "off would be ignored; use unpinMessage.",

            // HTTP clients turn "rooms/./messages" into "rooms/messages", which is the route that creates a room.
            ("create", "text") when _command.Room == "messages" =>
                "text would be ignored; a new room takes a title and a topic.",
            ("create", _) when s_plan.Contains(name) && RoomKey.KindOf(_command.Room ?? "") == RoomKind.Conference =>
                $"{name} would be ignored; use schedule.",
            _ => null,
        };
    }

    /// <summary>The field whose absence clears something, or turns the act on the caller; null for none.</summary>
    private string? Essential() =>
        _command switch
        {
            { Name: "setData" } => "data",
            { Name: "reschedule" } => "starts",
            { Name: "do", Conference: null, Fields.Act: RoomAct.Title or RoomAct.Topic } => "text",
            { Name: "do", Conference.Act: ConferenceAct.Send } => "media",
            { Name: "do", Conference.Act: var act } when ConcernsOthers(act) => "whom",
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
