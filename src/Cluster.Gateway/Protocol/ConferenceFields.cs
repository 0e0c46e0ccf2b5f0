using System.Text.Json;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>The fields that only a conference's commands have.</summary>
/// <param name="Plan">With <c>schedule</c>.</param>
/// <param name="Act">With <c>do</c>.</param>
/// <param name="Whom">To whom; empty for himself.</param>
/// <param name="Media">What is sent.</param>
internal sealed record ConferenceFields(ConferencePlan? Plan, ConferenceAct Act, string Whom, MediaKinds Media)
{
    private static readonly string s_acts = EnumNames.All<ConferenceAct>();

    /// <summary>Reads them; null with the reason where one cannot be.</summary>
    public static ConferenceFields? Parse(JsonElement root, string command, out string why)
    {
        why = "";
        if (!TryMedia(root, command == "schedule" ? MediaKinds.All : MediaKinds.None, out var media))
            why = "media is a list of audio, camera and screen.";
        else if (command is "schedule" or "reschedule")
            return Schedule(root, media, out why);
        else if (!TryText(root, "act", out var name) || EnumNames.Find<ConferenceAct>(name) is not { } act)
            why = $"act is one of {s_acts}.";
        else if (!TryText(root, "whom", out var whom))
            why = "whom is no text.";
        else if (whom.Length > 0 && !GatewayLimits.IsName(whom))
            why = $"whom has 1 to {GatewayLimits.RoomNameCharacters} characters and no control characters.";
        else
            return new ConferenceFields(null, act, whom, media);
        return null;
    }

    private static ConferenceFields? Schedule(JsonElement root, MediaKinds media, out string why)
    {
        why =
            "starts is a time in ms since 1970, expected and peopleMax are numbers, lobby and webinar are true or false.";
        if (
            !TryNumber(root, "starts", -1, out var starts)
            || !TryNumber(root, "expected", 0, out var expected)
            || !TryNumber(root, "peopleMax", Conference.PeopleMax, out var peopleMax)
        )
            return null;
        if (!TryFlag(root, "lobby", out var hasLobby) || !TryFlag(root, "webinar", out var isWebinar))
            return null;
        if (starts < -1 || starts > DateTimeOffset.MaxValue.ToUnixTimeMilliseconds())
            return null;
        var plan = new ConferencePlan
        {
            Starts = starts < 0 ? null : DateTimeOffset.FromUnixTimeMilliseconds(starts),
            Expected = (int)Math.Clamp(expected, -1, int.MaxValue),
            PeopleMax = (int)Math.Clamp(peopleMax, 0, int.MaxValue),
            Media = media,
            HasLobby = hasLobby,
            IsWebinar = isWebinar,
        };
        why = plan.Fault() ?? "";
        return why.Length > 0 ? null : new ConferenceFields(plan, default, "", media);
    }

    private static bool TryFlag(JsonElement root, string name, out bool isSet)
    {
        var kind = root.TryGetProperty(name, out var value) ? value.ValueKind : JsonValueKind.Null;
        isSet = kind == JsonValueKind.True;
        return kind is JsonValueKind.True or JsonValueKind.False or JsonValueKind.Null;
    }

    private static bool TryText(JsonElement root, string name, out string text)
    {
        text = "";
        if (!root.TryGetProperty(name, out var value) || value.ValueKind == JsonValueKind.Null)
            return true;
        if (value.ValueKind != JsonValueKind.String)
            return false;
        text = value.GetString()!;
        return true;
    }

    private static bool TryNumber(JsonElement root, string name, long absent, out long number)
    {
        number = absent;
        return !root.TryGetProperty(name, out var value)
            || value.ValueKind == JsonValueKind.Null
            || (value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out number));
    }

    private static bool TryMedia(JsonElement root, MediaKinds absent, out MediaKinds media)
    {
        media = absent;
        if (!root.TryGetProperty("media", out var list) || list.ValueKind == JsonValueKind.Null)
            return true;
        if (list.ValueKind != JsonValueKind.Array)
            return false;
        media = MediaKinds.None;
        foreach (var kind in list.EnumerateArray())
        {
            switch (kind.ValueKind == JsonValueKind.String ? kind.GetString() : null)
            {
                case "audio":
                    media |= MediaKinds.Audio;
                    break;
                case "camera":
                    media |= MediaKinds.Camera;
                    break;
                case "screen":
                    media |= MediaKinds.Screen;
                    break;
                default:
                    return false;
            }
        }
        return true;
    }
}
