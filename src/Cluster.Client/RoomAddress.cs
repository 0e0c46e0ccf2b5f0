using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>The kind of a room.</summary>
public enum RoomKind
{
    /// <summary>Anyone who knows the room's name may join.</summary>
    Public,

    /// <summary>Only invited users may join.</summary>
    Private,

    /// <summary>A direct conversation with one other user.</summary>
    Direct,

    /// <summary>A conference. Use it through <see cref="ClusterClient.Conference"/>.</summary>
    Conference,
}

/// <summary>
/// Builds and parses room addresses, the strings by which <see cref="ClusterClient"/> identifies rooms. A public room's
/// address is its plain name. The other kinds have a prefix character that no name can contain. Use
/// <see cref="NameOf"/> to display an address.
/// </summary>
public static class RoomAddress
{
    /// <summary>
    /// The prefix characters, indexed by <see cref="RoomKind"/>. Index 0 is unused, because a public room has no
    /// prefix.
    /// </summary>
    private const string Prefixes = "\0\u0003\u0004\u0002";

    /// <summary>Returns the address of a private room.</summary>
    /// <param name="id">
    /// An id chosen by the room's creator. Use 16 to 64 random characters, because anyone who guesses it could ask to
    /// join.
    /// </param>
    /// <exception cref="ArgumentException">The id is null or empty.</exception>
    public static string Private(string id) => Create(RoomKind.Private, id);

    /// <summary>Returns the address of the direct conversation with a user.</summary>
    /// <param name="user">The other user's id.</param>
    /// <exception cref="ArgumentException">The id is null or empty.</exception>
    public static string Direct(string user) => Create(RoomKind.Direct, user);

    /// <summary>Returns the address of a conference's chat.</summary>
    /// <param name="name">The conference's name.</param>
    /// <exception cref="ArgumentException">The name is null or empty.</exception>
    public static string Conference(string name) => Create(RoomKind.Conference, name);

    /// <summary>Returns the kind of a room.</summary>
    /// <param name="room">A room address.</param>
    public static RoomKind KindOf(string room)
    {
        ArgumentNullException.ThrowIfNull(room);
        return room.Length > 0 && Prefixes.IndexOf(room[0], 1) is > 0 and var kind ? (RoomKind)kind : RoomKind.Public;
    }

    /// <summary>
    /// Returns an address without its prefix: a public room's or conference's name, a private room's id, or the other
    /// user of a direct conversation.
    /// </summary>
    /// <param name="room">A room address.</param>
    public static string NameOf(string room) => KindOf(room) == RoomKind.Public ? room : room[1..];

    internal static void Write(Utf8JsonWriter json, string room) =>
        ClientFrames.WriteText(json, GetFieldName(KindOf(room)), NameOf(room));

    /// <summary>
    /// Reads the room's address if the reader is on a property that names a room. Otherwise returns null and does not
    /// advance the reader.
    /// </summary>
    internal static string? TryRead(ref Utf8JsonReader json)
    {
        for (var kind = RoomKind.Public; kind <= RoomKind.Conference; kind++)
        {
            if (!json.ValueTextEquals(GetFieldName(kind)))
                continue;
            json.Read();
            var name = StringPool.Get(ref json);
            return kind == RoomKind.Public || name.Length == 0 ? name : Create(kind, name);
        }
        return null;
    }

    internal static ReadOnlySpan<byte> GetFieldName(RoomKind kind) =>
        kind switch
        {
            RoomKind.Private => "private"u8,
            RoomKind.Direct => "direct"u8,
            RoomKind.Conference => "conference"u8,
            _ => "room"u8,
        };

    private static string Create(RoomKind kind, string name)
    {
        ArgumentException.ThrowIfNullOrEmpty(name);
        return Prefixes[(int)kind] + name;
    }
}
