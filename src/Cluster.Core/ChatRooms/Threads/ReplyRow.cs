using System.Data.Common;
using Google.Protobuf;

namespace ActorCluster.ChatRooms;

/// <summary>A message's place in its thread, without its content.</summary>
/// <param name="Position">Its position in the journal.</param>
/// <param name="Id">The room's persistence id.</param>
/// <param name="Seq">Its sequence number.</param>
/// <param name="Root">The sequence number of the earlier message that it replies to; 0 for none.</param>
/// <param name="User">Its author; empty for a system message.</param>
/// <param name="IsDeleted">Whether it has been deleted.</param>
internal sealed record ReplyRow(long Position, string Id, long Seq, long Root, string User, bool IsDeleted)
{
    /// <summary>The columns of a message's journal row <c>j</c> that <see cref="Of"/> reads.</summary>
    public const string Columns = "j.ordering, j.persistence_id, j.sequence_number, j.message";

    /// <summary>Returns null for a damaged row, which must not hide the rest of its thread.</summary>
    public static ReplyRow? Of(DbDataReader row)
    {
        try
        {
            var seq = row.GetInt64(2);
            var message = Wire.EventSummary.Parser.ParseFrom(row.GetFieldValue<byte[]>(3));
            var root = message.TargetSeq < seq ? message.TargetSeq : 0;
            return new(row.GetInt64(0), row.GetString(1), seq, root, message.User, message.Deleted);
        }
        catch (InvalidProtocolBufferException)
        {
            return null;
        }
    }
}

/// <summary>A message and its replies, including deleted ones.</summary>
/// <param name="First">The message.</param>
/// <param name="Replies">The newest replies, in order.</param>
/// <param name="IsPartial">Whether there may be more.</param>
internal sealed record MessageThread(ReplyRow First, IReadOnlyList<ReplyRow> Replies, bool IsPartial);
