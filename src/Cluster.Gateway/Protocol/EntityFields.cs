using System.Runtime.InteropServices;
using System.Text.Json;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>The fields of the commands for the application's entities (docs/client-protocol.md, "Entities").</summary>
/// <param name="Kind">As the client gave it.</param>
/// <param name="Id">The entity's.</param>
internal sealed record EntityFields(string Kind, string Id)
{
    public const string Send = "entityCommand";
    public const string State = "entityState";
    public const string Follow = "follow";
    public const string Unfollow = "unfollow";

    /// <summary>With <see cref="Send"/>.</summary>
    public NamedJson Command { get; private init; }

    /// <summary>With <see cref="Follow"/>: the client's cursor, and the time of the event there or 0.</summary>
    public (long After, long At) Cursor { get; private init; }

    /// <summary>With <see cref="Unfollow"/>: the id of the command that began the stream.</summary>
    public long Stream { get; private init; }

    public static bool AreOf(string command) => command is Send or State or Follow or Unfollow;

    /// <summary>The fields, or what the command needs and lacks.</summary>
    public static (EntityFields? Fields, string? Lacks) Parse(JsonElement root, string command)
    {
        if (command == Unfollow)
        {
            return ClientFrame.NumberOf(root, "stream", 0) is > 0 and var stream
                ? (new EntityFields("", "") { Stream = stream }, null)
                : (null, "a stream: the id of a follow");
        }

        if (ClientFrame.TextOf(root, "kind") is not { } kind)
            return (null, "a kind");
        if (ClientFrame.TextOf(root, "entity") is not { } id || !EntityLimits.IsName(id))
            return (
                null,
                $"an entity: an id of 1 to {EntityLimits.NameCharacters} characters, without control characters"
            );
        var fields = new EntityFields(kind, id);
        return command switch
        {
            Send => ClientFrame.TextOf(root, "name") is { } name
                ? (fields with { Command = new NamedJson(name, DataOf(root)) }, null)
                : (null, "the name of a command"),
            Follow => (ClientFrame.NumberOf(root, "after", -1), ClientFrame.NumberOf(root, "at", 0))
                is (>= 0 and var after, >= 0 and var at)
                ? (fields with { Cursor = (after, at) }, null)
                : (null, "an after of 0 or more, and an at of 0 or more if any"),
            _ => (fields, null),
        };
    }

    private static byte[] DataOf(JsonElement root) =>
        (root.TryGetProperty("data", out var data) ? JsonMarshal.GetRawUtf8Value(data) : "{}"u8).ToArray();
}
