using System.Collections.Immutable;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Presence;
using ActorCluster.Users;

namespace ActorCluster.Gateway;

/// <summary>Writes the user and presence fields of server frames. See docs/client-protocol.md.</summary>
internal static class UserFrames
{
    public static void WriteBlocked(Utf8JsonWriter json, IReadOnlyList<string> users)
    {
        json.WriteStartArray("blocked");
        foreach (var user in users)
            json.WriteStringValue(user);
        json.WriteEndArray();
    }

    public static void WriteProfiles(
        Utf8JsonWriter json,
        IReadOnlyList<UserProfile> profiles,
        IReadOnlyDictionary<string, string>? withoutAccount
    )
    {
        json.WriteStartArray("profiles");
        foreach (var profile in profiles)
        {
            json.WriteStartObject();
            json.WriteString("user", profile.Id);
            json.WriteString("displayName", profile.DisplayName);
            if (profile.AvatarUrl.Length > 0)
                json.WriteString("avatarUrl", profile.AvatarUrl);
            if (profile.IsLocked)
                json.WriteBoolean("locked", true);
            if (profile.IsAmbiguous)
                json.WriteBoolean("ambiguous", true);
            if (profile.IsBot)
                json.WriteBoolean("bot", true);
            else if (withoutAccount?.GetValueOrDefault(profile.Id) is { } successor)
            {
                json.WriteBoolean("noAccount", true);
                if (successor.Length > 0)
                    json.WriteString("successor", successor);
            }
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    public static void WritePresences(Utf8JsonWriter json, IReadOnlyList<PersonPresence> presences)
    {
        json.WriteStartArray("people");
        foreach (var presence in presences)
        {
            json.WriteStartObject();
            json.WriteString("user", presence.User);
            json.WriteBoolean("online", presence.IsOnline);
            if (presence.Show != Availability.Available)
                json.WriteString("show", EnumNames.Of(presence.Show));
            if (presence.Text.Length > 0)
                json.WriteString("text", presence.Text);
            if (presence.LastSeen is { } seen)
                json.WriteNumber("seen", seen.ToUnixTimeMilliseconds());
            json.WriteEndObject();
        }
        json.WriteEndArray();
    }

    public static void WriteUnknown(Utf8JsonWriter json, ImmutableArray<string> names)
    {
        if (names.IsEmpty)
            return;
        json.WriteStartArray("unknown");
        foreach (var name in names)
            json.WriteStringValue(name);
        json.WriteEndArray();
    }
}
