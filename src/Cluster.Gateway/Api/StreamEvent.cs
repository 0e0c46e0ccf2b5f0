using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>An event of a stream, as server-sent events and the hub frame it.</summary>
/// <param name="Name"><c>ready</c>, <c>rewind</c>, <c>skip</c>, <c>item</c>, <c>grow</c> or <c>left</c>.</param>
/// <param name="Seq">The sequence number after which the stream continues.</param>
/// <param name="At">The time of that item, by which a node notices that the database has gone back; 0 if unknown.</param>
/// <param name="Json">Has no line break: the writer escapes those in strings, and data is stored without white space.</param>
internal sealed record StreamEvent(string Name, long Seq, long At, byte[] Json)
{
    public const string Left = "left";

    public string Cursor => $"{Seq}-{At}";

    public static StreamEvent Mark(string name, long seq, long at, Rejection? reason = null) =>
        new(
            name,
            seq,
            at,
            ServerFrames.Write(w =>
            {
                w.WriteNumber("after", seq);
                if (reason is null)
                    return;
                w.WriteString("code", reason.Code);
                w.WriteString("message", reason.Message);
            })
        );

    /// <param name="name">What the caller calls the cursor.</param>
    /// <param name="cursor">A value of <see cref="Cursor"/>, or only its sequence number.</param>
    public static StreamPosition Parse(string name, string cursor) =>
        cursor.Split('-', 2) is [var seq, var at]
            ? new(ApiInput.NumberOf(name, seq), ApiInput.NumberOf(name, at))
            : new(ApiInput.NumberOf(name, cursor));
}
