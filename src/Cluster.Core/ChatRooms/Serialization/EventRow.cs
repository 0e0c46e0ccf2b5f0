using System.Data.Common;
using Google.Protobuf;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The two columns of a journal row that hold a room's event. All code that queries the journal's table directly
/// decodes events through this type.
/// </summary>
/// <param name="Manifest">The column <c>manifest</c>, which names the type of the event.</param>
/// <param name="Bytes">The column <c>message</c>, which has the serialized event.</param>
internal readonly record struct EventRow(string Manifest, byte[] Bytes)
{
    private static readonly MessageParser<Wire.EventSummary> s_summaries =
        Wire.EventSummary.Parser.WithDiscardUnknownFields(true);

    /// <summary>Reads <c>manifest</c> from the given column, and <c>message</c> from the next one.</summary>
    public static EventRow At(DbDataReader row, int manifestColumn) =>
        new(row.GetString(manifestColumn), row.GetFieldValue<byte[]>(manifestColumn + 1));

    /// <summary>
    /// Reads <c>message</c> from the given column, for a query that selects rows of only one manifest.
    /// </summary>
    public static EventRow At(DbDataReader row, string manifest, int messageColumn) =>
        new(manifest, row.GetFieldValue<byte[]>(messageColumn));

    /// <summary>Reads an event of any type from a <c>message</c> column; null if that is null or damaged.</summary>
    public static Wire.EventSummary? SummaryAt(DbDataReader row, int column)
    {
        try
        {
            return row.GetValue(column) is byte[] bytes ? s_summaries.ParseFrom(bytes.AsSpan()) : null;
        }
        catch (InvalidProtocolBufferException)
        {
            return null; // See DecodeUnlessDamaged.
        }
    }

    /// <summary>Decodes the event.</summary>
    /// <exception cref="InvalidDataException">A newer release wrote the event.</exception>
    /// <exception cref="InvalidProtocolBufferException">The row is damaged.</exception>
    public StoredEvent Decode() => RoomWire.From(Manifest, Wire.RoomEvent.Parser.ParseFrom(Bytes));

    /// <summary>
    /// Decodes the event, or returns null if the row is damaged. A damaged row stops its own room, which reports it,
    /// but must not stop work that covers all rooms.
    /// </summary>
    /// <exception cref="InvalidDataException">A newer release wrote the event.</exception>
    public StoredEvent? DecodeUnlessDamaged()
    {
        try
        {
            return Decode();
        }
        catch (InvalidProtocolBufferException)
        {
            return null;
        }
    }
}
