using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>The fields of receipts, last messages and choices of notices. See docs/inbox.md.</summary>
internal static class InboxFrames
{
    public static NotifyRequest BindNotify(string? room, ClientFrame.Command frame) =>
        new(
            room!,
            EnumNames.Find<NotifyLevel>(frame.Fields.Level ?? ""),
            frame.Fields.Until == long.MaxValue ? null : frame.Fields.Until
        );

    public static string? RequireChoice(ClientFrame.Command frame) =>
        BindNotify("", frame) is { Level: null } request
        && (frame.Fields.Level is not null || request.MutedUntilUnixMs is null)
            ? $"a level ({EnumNames.All<NotifyLevel>()}), an until, or both"
            : null;

    /// <summary>Writes the optional fields of an entry in a user's list.</summary>
    public static void WriteEntry(Utf8JsonWriter json, OwnRoom room)
    {
        if (room.Notify != NotifyLevel.Default)
            json.WriteString("notify", EnumNames.Of(room.Notify));
        if (room.MutedUntil is { } until)
            json.WriteNumber("mutedUntil", until.ToUnixTimeMilliseconds());
        if (room.Last is null)
            return;
        json.WritePropertyName("last");
        json.WriteRawValue(ServerFrames.Item(room.Last), skipInputValidation: true);
    }

    public static void WriteReceipts(Utf8JsonWriter json, IReadOnlyList<ReadReceipt> receipts)
    {
        json.WriteStartArray("receipts");
        foreach (var (user, read) in receipts)
            json.WriteRawValue(Receipt(user, read), skipInputValidation: true);
        json.WriteEndArray();
    }

    /// <summary>Encodes a receipt: with a room as a frame, and without one as a part of another.</summary>
    public static byte[] Receipt(string user, long read, string? room = null) =>
        ServerFrames.Write(json =>
        {
            if (room is not null)
            {
                json.WriteString("op", "receipt");
                ServerFrames.WriteAddress(json, room);
            }

            json.WriteString("user", user);
            json.WriteNumber("read", read);
        });
}
