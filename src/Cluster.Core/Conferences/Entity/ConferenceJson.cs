using System.Text.Json;
using ActorCluster.ChatRooms;

namespace ActorCluster.Conferences;

/// <summary>Writes the JSON fields that a conference's events and its state share.</summary>
internal static class ConferenceJson
{
    public static void WritePlan(Utf8JsonWriter json, ConferencePlan plan)
    {
        if (plan.Starts is { } starts)
            json.WriteNumber("starts", starts.ToUnixTimeMilliseconds());
        if (plan.Expected > 0)
            json.WriteNumber("expected", plan.Expected);
        json.WriteNumber("peopleMax", plan.PeopleMax);
        json.WriteBoolean("lobby", plan.HasLobby);
        if (plan.IsWebinar)
            json.WriteBoolean("webinar", true);
        WriteMedia(json, plan.Media);
    }

    public static void WritePlace(Utf8JsonWriter json, MediaPlace place)
    {
        if (place.IncarnationId != 0)
            json.WriteString("node", place.Node);
    }

    public static void WriteMedia(Utf8JsonWriter json, MediaKinds media)
    {
        json.WriteStartArray("media");
        foreach (var kind in (ReadOnlySpan<MediaKinds>)[MediaKinds.Audio, MediaKinds.Camera, MediaKinds.Screen])
            if ((media & kind) != 0)
                json.WriteStringValue(EnumNames.Of(kind));
        json.WriteEndArray();
    }
}
