using System.Buffers;
using System.Runtime.InteropServices;
using ActorCluster.ChatRooms;

namespace ActorCluster.Search;

/// <summary>
/// Builds one <see cref="Segment"/> in memory from messages that are added in journal order. Not thread-safe.
/// </summary>
/// <param name="after">The journal position just before the segment's range.</param>
internal sealed class SegmentBuilder(long after)
{
    /// <summary>
    /// The target size of a part in bytes. It is small enough that both databases store such a part inline, in the page
    /// of its row.
    /// </summary>
    private const int PartBytes = 1_200;

    private readonly Dictionary<uint, Postings> _lists = [];
    private readonly Dictionary<uint, Postings> _rooms = [];
    private readonly List<uint> _keys = [];
    private long _oldest = long.MaxValue;
    private long _newest;

    public long Messages { get; private set; }

    /// <summary>The total size of the posting lists, except those of the rooms.</summary>
    public long Bytes { get; private set; }

    /// <param name="position">The row's journal position.</param>
    /// <param name="room">The persistence id of the message's room.</param>
    /// <param name="message">The event, or null if the row is damaged.</param>
    public void Add(long position, string room, StoredEvent? message)
    {
        Messages++;
        if (message?.Event is not SaidEvent { IsDeleted: false } posted)
            return;
        _oldest = Math.Min(_oldest, message.AtUnixMs);
        _newest = Math.Max(_newest, message.AtUnixMs);
        CollectionsMarshal.GetValueRefOrAddDefault(_rooms, SearchKeys.OfRoom(room), out _).Add(position - after);
        _keys.Clear();
        SearchKeys.Collect(posted, _keys);
        foreach (var key in _keys)
            Bytes += CollectionsMarshal.GetValueRefOrAddDefault(_lists, key, out _).Add(position - after);
    }

    /// <summary>Returns the segment, and the contents of its parts by part number.</summary>
    public (Segment Segment, byte[][] Parts) Finish(long id, long last)
    {
        var parts = new ArrayBufferWriter<byte>[Math.Min(2 + (Bytes / PartBytes), Segment.PartsMax)];
        for (var part = 0; part < parts.Length; part++)
            parts[part] = new ArrayBufferWriter<byte>();
        foreach (var (key, list) in _rooms)
            list.WriteTo(parts[Segment.RoomsPart], key);
        foreach (var (key, list) in _lists)
            list.WriteTo(parts[Segment.PartOf(key, parts.Length)], key);
        var segment = new Segment(id, after, last)
        {
            Parts = parts.Length,
            Messages = Messages,
            Oldest = _oldest,
            Newest = _newest,
        };
        return (segment, [.. parts.Select(part => part.WrittenSpan.ToArray())]);
    }
}
