using System.Runtime.InteropServices;
using System.Text.Json;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>
/// The fields of the commands for the application's entities. See "Entities" in docs/client-protocol.md.
/// </summary>
/// <param name="Kind">The name of the entity kind, as the client sent it.</param>
/// <param name="Id">The entity's id.</param>
internal sealed record EntityFields(string Kind, string Id)
{
    public const string Send = CommandNames.EntityCommand;
    public const string State = CommandNames.EntityState;
    public const string Follow = CommandNames.Follow;
    public const string Unfollow = CommandNames.Unfollow;

    /// <summary>The name and data of the entity command. Set only for <see cref="Send"/>.</summary>
    public NamedJson Command { get; private init; }

    /// <summary>
    /// The last sequence number that the client has seen, and the time of that event (0 if unknown). Set only for
    /// <see cref="Follow"/>.
    /// </summary>
    public (long After, long At) Cursor { get; private init; }

    /// <summary>The id of the command that opened the stream. Set only for <see cref="Unfollow"/>.</summary>
    public long Stream { get; private init; }

    public static bool IsEntityCommand(string command) => command is Send or State or Follow or Unfollow;

    /// <summary>
    /// Parses the fields. If one is missing or invalid, returns a description that completes "NAME needs ...".
    /// </summary>
    public static (EntityFields? Fields, string? Missing) Parse(JsonElement root, string command)
    {
        if (command == Unfollow)
        {
            return ClientFrame.NumberOf(root, "stream", 0) is > 0 and var stream
                ? (new EntityFields("", "") { Stream = stream }, null)
                : (null, "a stream: the id of the follow command that opened it");
        }

        if (ClientFrame.TextOf(root, "kind") is not { } kind)
            return (null, "a kind");
        if (ClientFrame.TextOf(root, "entity") is not { } id || !EntityLimits.IsName(id))
            return (
                null,
                $"an entity: an id of 1 to {EntityLimits.NameCharactersMax} characters, without control characters"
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
