using System.Buffers;
using System.Runtime.InteropServices;
using ActorCluster.Rooms;

namespace ActorCluster.Search;

/// <summary>Collects the keys of messages, in the order of the journal. Not thread-safe.</summary>
/// <param name="after">The position before the segment's range.</param>
internal sealed class SegmentBuilder(long after)
{
    /// <summary>Small enough to stay in its row's page, in both databases.</summary>
    private const int PartBytes = 1_200;

    private readonly Dictionary<uint, Postings> _lists = [];
    private readonly Dictionary<uint, Postings> _rooms = [];
    private readonly List<uint> _keys = [];
    private long _oldest = long.MaxValue;
    private long _newest;

    public long Messages { get; private set; }

    /// <summary>Of all lists but those of rooms.</summary>
    public long Bytes { get; private set; }

    /// <param name="position">The row's.</param>
    /// <param name="room">The id of its room's journal.</param>
    /// <param name="message">Null if the row is damaged.</param>
    public void Add(long position, string room, StoredEvent? message)
    {
        Messages++;
        if (message?.Event is not SaidEvent { IsDeleted: false } said)
            return;
        _oldest = Math.Min(_oldest, message.AtUnixMs);
        _newest = Math.Max(_newest, message.AtUnixMs);
        CollectionsMarshal.GetValueRefOrAddDefault(_rooms, SearchKeys.OfRoom(room), out _).Add(position - after);
        _keys.Clear();
        SearchKeys.Collect(said, _keys);
        foreach (var key in _keys)
            Bytes += CollectionsMarshal.GetValueRefOrAddDefault(_lists, key, out _).Add(position - after);
    }

    /// <summary>The segment, and its parts by their numbers.</summary>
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
