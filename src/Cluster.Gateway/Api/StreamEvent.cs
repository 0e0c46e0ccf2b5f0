using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway;

/// <summary>One event of a room's stream, as it is sent by server-sent events and by the hub.</summary>
/// <param name="Name">
/// The event's type: <c>ready</c> (the stream has started), <c>rewind</c> (it has started, and the client must discard
/// its items after <c>Seq</c>), <c>skip</c> (expired items were omitted), <c>item</c>, <c>grow</c> (more text of a
/// streamed message) or <c>left</c> (the subscription has ended).
/// </param>
/// <param name="Seq">The sequence number after which the stream continues.</param>
/// <param name="At">
/// The time of the item at <c>Seq</c>, in milliseconds since 1970; 0 if unknown. When a client resumes, a different
/// time under the same sequence number shows that the database has reverted to an earlier state.
/// </param>
/// <param name="Json">
/// The payload. It has no line break, because the writer escapes those in strings and custom data is stored without
/// white space.
/// </param>
internal sealed record StreamEvent(string Name, long Seq, long At, byte[] Json)
{
    public const string Left = "left";

    public string Cursor => $"{Seq}-{At}";

    /// <summary>Creates an event that carries a position and an optional reason instead of an item.</summary>
    public static StreamEvent Control(string name, long seq, long at, Rejection? reason = null) =>
        new(
            name,
            seq,
            at,
            ServerFrames.Write(json =>
            {
                json.WriteNumber("after", seq);
                if (reason is null)
                    return;
                json.WriteString("code", reason.Code);
                json.WriteString("message", reason.Message);
            })
        );

    /// <summary>Parses a cursor that a client has sent back.</summary>
    /// <param name="name">The name of the header or field, for error messages.</param>
    /// <param name="cursor">A value of <see cref="Cursor"/>, or only its sequence number.</param>
    public static StreamPosition Parse(string name, string cursor) =>
        cursor.Split('-', 2) is [var seq, var at]
            ? new(ApiInput.ParseNumber(name, seq), ApiInput.ParseNumber(name, at))
            : new(ApiInput.ParseNumber(name, cursor));
}
