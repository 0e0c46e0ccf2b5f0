using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Gateway;

/// <summary>The command fields that are specific to conferences.</summary>
/// <param name="Plan">The settings in <c>schedule</c> and <c>reschedule</c>; null for <c>do</c>.</param>
/// <param name="Act">The action of a <c>do</c> command.</param>
/// <param name="Whom">The participant that the action applies to (the <c>whom</c> field); empty for the caller.</param>
/// <param name="Media">The kinds of media in the <c>media</c> field.</param>
internal sealed record ConferenceFields(ConferencePlan? Plan, ConferenceAct Act, string Whom, MediaKinds Media)
{
    private static readonly string s_actionNames = EnumNames.All<ConferenceAct>();

    /// <summary>Parses the fields. Returns null and an error message if one of them is invalid.</summary>
    public static ConferenceFields? Parse(JsonElement root, string command, out string error)
    {
        error = "";
        if (!TryReadMedia(root, command == CommandNames.Schedule ? MediaKinds.All : MediaKinds.None, out var media))
            error = "media must be a list of audio, camera and screen.";
        else if (command is CommandNames.Schedule or CommandNames.Reschedule)
            return ParsePlan(root, media, out error);
        else if (!TryReadText(root, "act", out var name) || EnumNames.Find<ConferenceAct>(name) is not { } act)
            error = $"act must be one of {s_actionNames}.";
        else if (!TryReadText(root, "whom", out var whom))
            error = "whom must be a string.";
        else if (whom.Length > 0 && !GatewayLimits.IsUserName(whom))
            error = $"whom must have 1 to {GatewayLimits.RoomNameCharacters} characters and no control characters.";
        else
            return new ConferenceFields(null, act, whom, media);
        return null;
    }

    private static ConferenceFields? ParsePlan(JsonElement root, MediaKinds media, out string error)
    {
        // Each of the three early returns below reports this error.
        error =
            "starts must be a time in ms since 1970, expected and peopleMax must be numbers, "
            + "and lobby and webinar must be true or false.";
        if (
            !TryReadNumber(root, "starts", -1, out var starts)
            || !TryReadNumber(root, "expected", 0, out var expected)
            || !TryReadNumber(root, "peopleMax", Conference.ParticipantsMax, out var peopleMax)
        )
            return null;
        if (
            !TryReadFlag(root, "lobby", true, out var hasLobby)
            || !TryReadFlag(root, "webinar", false, out var isWebinar)
        )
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
        error = plan.FindError() ?? "";
        return error.Length > 0 ? null : new ConferenceFields(plan, default, "", media);
    }

    private static bool TryReadFlag(JsonElement root, string name, bool byDefault, out bool isSet)
    {
        var kind = root.TryGetProperty(name, out var value) ? value.ValueKind : JsonValueKind.Null;
        isSet = kind == JsonValueKind.Null ? byDefault : kind == JsonValueKind.True;
        return kind is JsonValueKind.True or JsonValueKind.False or JsonValueKind.Null;
    }

    private static bool TryReadText(JsonElement root, string name, out string text)
    {
        text = "";
        if (!root.TryGetProperty(name, out var value) || value.ValueKind == JsonValueKind.Null)
            return true;
        if (value.ValueKind != JsonValueKind.String)
            return false;
        text = value.GetString()!;
        return true;
    }

    private static bool TryReadNumber(JsonElement root, string name, long absent, out long number)
    {
        number = absent;
        return !root.TryGetProperty(name, out var value)
            || value.ValueKind == JsonValueKind.Null
            || (value.ValueKind == JsonValueKind.Number && value.TryGetInt64(out number));
    }

    private static bool TryReadMedia(JsonElement root, MediaKinds absent, out MediaKinds media)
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
