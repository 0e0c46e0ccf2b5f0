using System.Buffers.Binary;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;

namespace ActorCluster.History;

/// <summary>
/// A part of a transfer: its length in four bytes, and then its JSON. Both sides run the same release, so this format
/// may change.
/// </summary>
[JsonDerivedType(typeof(Start), nameof(Start))]
[JsonDerivedType(typeof(Rows), nameof(Rows))]
[JsonDerivedType(typeof(Guests), nameof(Guests))]
[JsonDerivedType(typeof(Events), nameof(Events))]
[JsonDerivedType(typeof(Erased), nameof(Erased))]
[JsonDerivedType(typeof(Beginning), nameof(Beginning))]
[JsonDerivedType(typeof(Upload), nameof(Upload))]
[JsonDerivedType(typeof(End), nameof(End))]
internal abstract record TransferFrame
{
    private const int BytesMax = 128 << 20;

    private static readonly JsonSerializerOptions s_json = new()
    {
        TypeInfoResolver = new DefaultJsonTypeInfoResolver(),
    };

    /// <exception cref="EndOfStreamException">The stream is cut off.</exception>
    /// <exception cref="InvalidDataException">It is no transfer.</exception>
    public static async Task<TransferFrame> ReadAsync(Stream source, CancellationToken cancel)
    {
        var bytes = new byte[sizeof(int)];
        await source.ReadExactlyAsync(bytes, cancel).ConfigureAwait(false);
        var length = BinaryPrimitives.ReadInt32LittleEndian(bytes);
        bytes = length is > 0 and <= BytesMax ? new byte[length] : throw new InvalidDataException("It is no transfer.");
        await source.ReadExactlyAsync(bytes, cancel).ConfigureAwait(false);
        try
        {
            return JsonSerializer.Deserialize<TransferFrame>(bytes, s_json) ?? throw new JsonException();
        }
        catch (Exception cause) when (cause is JsonException or NotSupportedException)
        {
            throw new InvalidDataException("It is no transfer of this release.", cause);
        }
    }

    public async Task WriteAsync(Stream target, CancellationToken cancel)
    {
        var (length, json) = (new byte[sizeof(int)], JsonSerializer.SerializeToUtf8Bytes(this, s_json));
        BinaryPrimitives.WriteInt32LittleEndian(length, json.Length);
        await target.WriteAsync(length, cancel).ConfigureAwait(false);
        await target.WriteAsync(json, cancel).ConfigureAwait(false);
    }

    public sealed record Start(string Release, string Prefix, bool IsFirst, EventRetention Retention, List<string> Bots)
        : TransferFrame;

    /// <summary>Replaces the tenant's rows of a table in a range of keys. A null <c>Last</c> has no end.</summary>
    public sealed record Rows(string Table, string After, string? Last, string Json) : TransferFrame;

    /// <summary>The display names of members and authors who lack the prefix, by their ids.</summary>
    public sealed record Guests(Dictionary<string, string> Names) : TransferFrame;

    /// <summary>The next events in the journal's order, and the messages of earlier passes that they change.</summary>
    public sealed record Events(List<CopiedRow> Added, List<CopiedRow> Changed, PendingNotices Pending) : TransferFrame;

    /// <summary>The events so far that name this id belong to a user who was erased at the given time.</summary>
    public sealed record Erased(string User, long At) : TransferFrame;

    /// <summary>A room's oldest event, and its snapshot if it has one.</summary>
    public sealed record Beginning(string Id, long First, CopiedRow? Snapshot) : TransferFrame;

    /// <summary>A file, whose bytes follow. <c>Message</c> is 0 if it is not attached yet.</summary>
    public sealed record Upload(string Id, string User, long Message, RoomFile File) : TransferFrame;

    public sealed record End : TransferFrame;
}

/// <summary>A row of the journal or of the snapshots; see <see cref="JournalSchema"/>.</summary>
internal sealed record CopiedRow(
    string Id,
    long Seq,
    long Created,
    int Serializer,
    string Manifest,
    byte[] Bytes,
    bool IsBlank
)
{
    public StoredEvent Decode() => new EventRow(Manifest, Bytes).Decode();
}
