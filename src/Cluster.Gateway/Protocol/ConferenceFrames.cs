using System.Text.Json;
using ActorCluster.Conferences;

namespace ActorCluster.Gateway;

/// <summary>What the server's frames say of conferences (docs/client-protocol.md).</summary>
internal static class ConferenceFrames
{
    /// <summary>The fields that only a conference's items have.</summary>
    public static void WriteItem(Utf8JsonWriter w, ConferenceEvent happened)
    {
        switch (happened)
        {
            case ConferenceEvent.Scheduled(_, var plan):
                WritePlan(w, plan);
                break;
            case ConferenceEvent.Placed(var media):
                if (media.Life != 0) w.WriteString("node", media.Node);
                break;
            case ConferenceEvent.Did did:
                w.WriteString("act", ConferenceFields.NameOf(did.Act.ToString()));
                if (did.Whom.Length > 0) w.WriteString("whom", did.Whom);
                if (did.Act == ConferenceAct.Send) WriteMedia(w, did.Sends);
                break;
        }
    }

    /// <summary>The answer to <c>state</c>.</summary>
    public static void WriteState(Utf8JsonWriter w, ConferenceState state, long head)
    {
        w.WriteNumber("head", head);
        w.WriteStartObject("state");
        WritePlan(w, state.Plan);
        w.WriteBoolean("locked", state.IsLocked);
        w.WriteBoolean("ended", state.HasEnded);
        if (state.IsPinned) w.WriteBoolean("pinned", true);
        if (state.Media.Life != 0) w.WriteString("node", state.Media.Node);
        w.WriteStartArray("hosts");
        foreach (var person in state.People.Where(p => p.IsHost)) w.WriteStringValue(person.Name);
        w.WriteEndArray();
        w.WriteStartArray("people");
        foreach (var person in state.People.Where(p => p.Standing == PersonStanding.Here))
        {
            w.WriteStartObject();
            w.WriteString("user", person.Name);
            if (person.IsMuted) w.WriteBoolean("muted", true);
            if (person.HasHandUp) w.WriteBoolean("hand", true);
            WriteMedia(w, person.Sends);
            w.WriteEndObject();
        }
        w.WriteEndArray();
        w.WriteStartArray("waiting");
        foreach (var person in state.People.Where(p => p.Standing == PersonStanding.Waiting)) w.WriteStringValue(person.Name);
        w.WriteEndArray();
        w.WriteEndObject();
    }

    private static void WritePlan(Utf8JsonWriter w, ConferencePlan plan)
    {
        if (plan.Starts is { } starts) w.WriteNumber("starts", starts.ToUnixTimeMilliseconds());
        if (plan.Expected > 0) w.WriteNumber("expected", plan.Expected);
        w.WriteNumber("peopleMax", plan.PeopleMax);
        w.WriteBoolean("lobby", plan.HasLobby);
        WriteMedia(w, plan.Media);
    }

    private static void WriteMedia(Utf8JsonWriter w, MediaKinds media)
    {
        w.WriteStartArray("media");
        foreach (var kind in (ReadOnlySpan<MediaKinds>)[MediaKinds.Audio, MediaKinds.Camera, MediaKinds.Screen])
            if ((media & kind) != 0) w.WriteStringValue(ConferenceFields.NameOf(kind.ToString()));
        w.WriteEndArray();
    }
}
