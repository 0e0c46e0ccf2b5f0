using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>
/// Encodes the server frames for the application's entities. See "Entities" in docs/client-protocol.md.
/// </summary>
internal static class EntityFrames
{
    public static byte[] State(long id, long seq, byte[] state) => ServerFrames.Ok(id, writer =>
        {
            writer.WriteNumber("seq", seq);
            WriteData(writer, state);
        });

    /// <summary>Encodes the reply to <c>follow</c>, with the position after which the stream starts.</summary>
    public static byte[] Following(long id, long after, long at) => ServerFrames.Ok(id, writer =>
        {
            writer.WriteNumber("after", after);
            if (at > 0)
                writer.WriteNumber("at", at);
        });

    public static byte[] Event(long stream, JsonItem item) =>
        ServerFrames.Write(writer =>
        {
            writer.WriteString("op", "event");
            writer.WriteNumber("id", stream);
            writer.WriteNumber("seq", item.Seq);
            writer.WriteNumber("at", item.AtUnixMs);
            if (item.User is not null)
                writer.WriteString("user", item.User);
            writer.WriteString("name", item.Content.Name);
            WriteData(writer, item.Content.Json);
        });

    /// <summary>Encodes the frame that tells the client why the server has ended a stream.</summary>
    public static byte[] Unfollowed(long stream, Rejection reason) =>
        ServerFrames.Write(writer =>
        {
            writer.WriteString("op", "unfollowed");
            writer.WriteNumber("id", stream);
            writer.WriteString("code", reason.Code);
            writer.WriteString("message", reason.Message);
            writer.WriteBoolean("retry", reason.RetryAfterMs is not null);
        });

    private static void WriteData(Utf8JsonWriter writer, byte[] json)
    {
        writer.WritePropertyName("data");
        writer.WriteRawValue(json, skipInputValidation: true);
    }
}
