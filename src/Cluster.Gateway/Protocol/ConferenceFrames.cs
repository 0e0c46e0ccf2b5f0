using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Gateway;

/// <summary>Writes the conference fields of server frames. See docs/reference/conference-protocol.md.</summary>
internal static class ConferenceFrames
{
    /// <summary>Writes the reply to the <c>state</c> query, with the media server of the given user.</summary>
    public static void WriteState(Utf8JsonWriter json, ConferenceState state, MembershipStatus status, string user)
    {
        json.WriteNumber("head", status.Head);
        json.WriteStartObject("state");
        ConferenceJson.WritePlan(json, state.Plan);
        json.WriteBoolean("locked", state.IsLocked);
        json.WriteBoolean("ended", state.HasEnded);
        if (state.IsPinned)
            json.WriteBoolean("pinned", true);
        if (state.Plan.IsWebinar)
            json.WriteNumber("members", status.Members);
        ConferenceJson.WritePlace(json, state.ServerOf(user) ?? state.Media);
        json.WriteStartArray("hosts");
        foreach (var participant in state.Participants.Where(p => p.IsHost))
            json.WriteStringValue(participant.Name);
        json.WriteEndArray();
        json.WriteStartArray("people");
        foreach (var participant in state.Participants.Where(p => p.Status == ParticipantStatus.Here))
        {
            json.WriteStartObject();
            json.WriteString("user", participant.Name);
            if (participant.IsMuted)
                json.WriteBoolean("muted", true);
            if (participant.HasHandUp)
            {
                json.WriteBoolean("hand", true);
                json.WriteNumber("handSince", participant.HandSince);
            }

            if (participant.IsOnStage)
                json.WriteBoolean("stage", true);
            ConferenceJson.WriteMedia(json, participant.Sends);
            json.WriteEndObject();
        }
        json.WriteEndArray();
        json.WriteStartArray("waiting");
        foreach (var participant in state.Participants.Where(p => p.Status == ParticipantStatus.Waiting))
            json.WriteStringValue(participant.Name);
        json.WriteEndArray();
        json.WriteEndObject();
    }
}
