using System.Globalization;
using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

/// <summary>Leaves out of a room list the entries that the client already has. See docs/client-protocol.md.</summary>
/// <remarks>
/// A fingerprint only replaces an entry that would be sent anyway, so an invented one reveals nothing.
/// </remarks>
internal static class RoomListDelta
{
    /// <summary>Reads the field <c>known</c>, as the index of each fingerprint. Other values match no entry.</summary>
    public static Dictionary<ulong, int>? ParseKnown(JsonElement command)
    {
        if (!command.TryGetProperty("known", out var known) || known.ValueKind != JsonValueKind.Array)
            return null;
        Dictionary<ulong, int> indexes = [];
        foreach (var (index, value) in known.EnumerateArray().Take(OwnRooms.RoomsMax).Index())
        {
            var digits = value.ValueKind == JsonValueKind.String ? value.GetRawText().AsSpan()[1..^1] : "";
            if (ulong.TryParse(digits, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var print))
                indexes.TryAdd(print, index);
        }

        return indexes;
    }

    /// <summary>Writes the indexes of the known entries that are current, and returns the other entries.</summary>
    public static List<OwnRoom> WriteSame(
        Utf8JsonWriter json,
        IReadOnlyList<OwnRoom> rooms,
        IReadOnlyDictionary<ulong, int> known,
        string user
    )
    {
        List<OwnRoom> changed = [];
        json.WriteStartArray("same");
        foreach (var room in rooms)
        {
            if (known.TryGetValue(FingerprintOf(room, user), out var index))
                json.WriteNumberValue(index);
            else
                changed.Add(room);
        }

        json.WriteEndArray();
        return changed;
    }

    /// <summary>Returns the 64-bit FNV-1a hash of all fields that a client receives.</summary>
    public static ulong FingerprintOf(OwnRoom room, string user)
    {
        var address = RoomFrames.AddressFor(user, room.Room);
        var role = room.Since > 0 ? EnumNames.Of(room.Role) : "";
        var text = string.Create(
            CultureInfo.InvariantCulture,
            $"{ServerFrames.AddressField(address)}\n{RoomKey.NameOf(address)}\n{room.Title}\n{room.Type}\n{role}\n"
                + $"{room.Since}\n{room.Head}\n{room.Read}\n{room.Unread}\n{room.Mentions}\n"
                + $"{room.At.ToUnixTimeMilliseconds()}"
        );
        if (room.Notify != NotifyLevel.Default)
            text += $"\n{EnumNames.Of(room.Notify)}";
        if (room.MutedUntil is { } until)
            text += FormattableString.Invariant($"\n{until.ToUnixTimeMilliseconds()}");
        if (room.Last is { Event: SaidEvent last, Seq: var seq })
            text += FormattableString.Invariant($"\n{seq}\n{last.Text}\n{last.Files.Count}");
        var hash = 0xcbf29ce484222325;
        foreach (var unit in Encoding.UTF8.GetBytes(text))
            hash = unchecked((hash ^ unit) * 0x100000001b3);
        return hash;
    }
}
