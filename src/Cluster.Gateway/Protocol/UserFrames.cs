using System.Collections.Immutable;
using System.Text.Json;
using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Users;

namespace ActorCluster.Gateway;

/// <summary>What the server's frames say of users (docs/client-protocol.md).</summary>
internal static class UserFrames
{
    public static void WriteBlocked(Utf8JsonWriter w, IReadOnlyList<string> users)
    {
        w.WriteStartArray("blocked");
        foreach (var user in users)
            w.WriteStringValue(user);
        w.WriteEndArray();
    }

    public static void WriteProfiles(Utf8JsonWriter w, IReadOnlyList<UserProfile> profiles)
    {
        w.WriteStartArray("profiles");
        foreach (var profile in profiles)
        {
            w.WriteStartObject();
            w.WriteString("user", profile.Id);
            w.WriteString("displayName", profile.DisplayName);
            if (profile.AvatarUrl.Length > 0)
                w.WriteString("avatarUrl", profile.AvatarUrl);
            if (profile.IsLocked)
                w.WriteBoolean("locked", true);
            if (profile.IsAmbiguous)
                w.WriteBoolean("ambiguous", true);
            w.WriteEndObject();
        }
        w.WriteEndArray();
    }

    public static void WritePeople(Utf8JsonWriter w, IReadOnlyList<PersonPresence> people)
    {
        w.WriteStartArray("people");
        foreach (var person in people)
        {
            w.WriteStartObject();
            w.WriteString("user", person.User);
            w.WriteBoolean("online", person.IsOnline);
            if (person.Show != Availability.Available)
                w.WriteString("show", EnumNames.Of(person.Show));
            if (person.Text.Length > 0)
                w.WriteString("text", person.Text);
            if (person.LastSeen is { } seen)
                w.WriteNumber("seen", seen.ToUnixTimeMilliseconds());
            w.WriteEndObject();
        }
        w.WriteEndArray();
    }

    public static void WriteUnknown(Utf8JsonWriter w, ImmutableArray<string> names)
    {
        if (names.IsEmpty)
            return;
        w.WriteStartArray("unknown");
        foreach (var name in names)
            w.WriteStringValue(name);
        w.WriteEndArray();
    }
}
