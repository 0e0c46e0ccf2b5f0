using System.Text.Json;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>What the server's frames say of conferences (docs/client-protocol.md).</summary>
internal static class ConferenceFrames
{
    /// <summary>The answer to <c>state</c>.</summary>
    public static void WriteState(Utf8JsonWriter w, ConferenceState state, MembershipStatus status, string user)
    {
        w.WriteNumber("head", status.Head);
        w.WriteStartObject("state");
        ConferenceJson.WritePlan(w, state.Plan);
        w.WriteBoolean("locked", state.IsLocked);
        w.WriteBoolean("ended", state.HasEnded);
        if (state.IsPinned)
            w.WriteBoolean("pinned", true);
        if (state.Plan.IsWebinar)
            w.WriteNumber("members", status.Members);
        ConferenceJson.WritePlace(w, state.ServerOf(user) ?? state.Media);
        w.WriteStartArray("hosts");
        foreach (var person in state.People.Where(p => p.IsHost))
            w.WriteStringValue(person.Name);
        w.WriteEndArray();
        w.WriteStartArray("people");
        foreach (var person in state.People.Where(p => p.Standing == PersonStanding.Here))
        {
            w.WriteStartObject();
            w.WriteString("user", person.Name);
            if (person.IsMuted)
                w.WriteBoolean("muted", true);
            if (person.HasHandUp)
                w.WriteBoolean("hand", true);
            if (person.IsOnStage)
                w.WriteBoolean("stage", true);
            ConferenceJson.WriteMedia(w, person.Sends);
            w.WriteEndObject();
        }
        w.WriteEndArray();
        w.WriteStartArray("waiting");
        foreach (var person in state.People.Where(p => p.Standing == PersonStanding.Waiting))
            w.WriteStringValue(person.Name);
        w.WriteEndArray();
        w.WriteEndObject();
    }
}
