using System.Text.Json;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>What the server's frames say of the application's entities (docs/client-protocol.md, "Entities").</summary>
internal static class EntityFrames
{
    public static byte[] State(long id, long seq, byte[] state) => ServerFrames.Ok(id, w =>
        {
            w.WriteNumber("seq", seq);
            WriteData(w, state);
        });

    public static byte[] Following(long id, long after, long at) => ServerFrames.Ok(id, w =>
        {
            w.WriteNumber("after", after);
            if (at > 0)
                w.WriteNumber("at", at);
        });

    public static byte[] Event(long stream, JsonItem item) =>
        ServerFrames.Write(w =>
        {
            w.WriteString("op", "event");
            w.WriteNumber("id", stream);
            w.WriteNumber("seq", item.Seq);
            w.WriteNumber("at", item.AtUnixMs);
            if (item.User is not null)
                w.WriteString("user", item.User);
            w.WriteString("name", item.Content.Name);
            WriteData(w, item.Content.Json);
        });

    public static byte[] Unfollowed(long stream, Rejection reason) =>
        ServerFrames.Write(w =>
        {
            w.WriteString("op", "unfollowed");
            w.WriteNumber("id", stream);
            w.WriteString("code", reason.Code);
            w.WriteString("message", reason.Message);
            w.WriteBoolean("retry", reason.RetryAfterMs is not null);
        });

    private static void WriteData(Utf8JsonWriter w, byte[] json)
    {
        w.WritePropertyName("data");
        w.WriteRawValue(json, skipInputValidation: true);
    }
}
