using System.Text.Json.Nodes;

namespace ActorCluster.Client.Tests;

/// <summary>
/// Answers and items as docs/client-vectors/ write them: with the fields of their kind, without those whose value is
/// what their absence means.
/// </summary>
internal static class VectorItems
{
    /// <summary>The field that names a room, as in frames.</summary>
    public static JsonObject Where(string room) =>
        new()
        {
            [
                RoomAddress.KindOf(room) == RoomKind.Public
                    ? "room"
                    : RoomAddress.KindOf(room).ToString().ToLowerInvariant()
            ] = RoomAddress.NameOf(room),
        };

    public static JsonObject Plain(CommandReply answer) =>
        answer.Result switch
        {
            Joined joined => With(
                new() { ["seq"] = joined.Seq, ["members"] = joined.Members },
                ("head", joined.Head == joined.Seq ? null : joined.Head),
                ("after", joined.After == joined.Seq ? null : joined.After)
            ),
            HistoryPage page => With(
                new()
                {
                    ["items"] = Plain(page.Items),
                    ["head"] = page.Head,
                    ["stale"] = page.IsStale,
                },
                ("begins", Said(page.Begins))
            ),
            PresenceReport { Online: var online } => new()
            {
                ["online"] = new JsonArray([.. online.Order(StringComparer.Ordinal).Select(u => (JsonNode)u)]),
            },
            IReadOnlyList<RoomMember> members => new()
            {
                ["members"] = new JsonArray([
                    .. members.Select(m => new JsonObject { ["user"] = m.User, ["role"] = m.Role }),
                ]),
            },
            RoomListReply list => new() { ["rooms"] = new JsonArray([.. list.Changed.Select(Plain)]) },
            string url => new() { ["url"] = url },
            _ => new() { ["seq"] = answer.Seq },
        };

    public static JsonArray Plain(IEnumerable<RoomItem> items) => new([.. items.Select(Plain)]);

    private static JsonObject Plain(RoomItem item)
    {
        var plain = new JsonObject
        {
            ["from"] = item.From,
            ["seq"] = item.Seq,
            ["kind"] = item.Kind.ToString().ToLowerInvariant(),
            ["at"] = item.At.ToUnixTimeMilliseconds(),
        };
        if (item.Kind == RoomItemKind.Digest)
            return With(plain, ("joined", item.JoinedCount), ("left", item.LeftCount), ("members", item.Members));
        plain["user"] = item.User;
        return item.Kind switch
        {
            RoomItemKind.Message => With(
                plain,
                ("text", item.Text),
                ("reply", Said(item.Reply)),
                ("edited", Said(item.IsEdited)),
                ("deleted", Said(item.IsDeleted)),
                ("reactions", Plain(item.Reactions)),
                ("files", Plain(item.Files))
            ),
            RoomItemKind.Edited => With(plain, ("of", item.Of), ("text", item.IsSuperseded ? null : item.Text)),
            RoomItemKind.Deleted => With(plain, ("of", item.Of)),
            RoomItemKind.Reacted => With(plain, ("of", item.Of), ("text", item.Text), ("off", Said(item.IsTakenBack))),
            RoomItemKind.Did => With(
                plain,
                ("act", item.Deed!.Act),
                ("whom", Said(item.Deed.Whom)),
                ("text", Said(item.Text))
            ),
            _ => plain,
        };
    }

    private static JsonObject? Plain(IReadOnlyDictionary<string, IReadOnlyList<string>> reactions) =>
        reactions.Count == 0
            ? null
            : new(
                reactions.Select(r =>
                    KeyValuePair.Create(r.Key, (JsonNode?)new JsonArray([.. r.Value.Select(u => (JsonNode)u)]))
                )
            );

    private static JsonArray? Plain(IReadOnlyList<RoomFile> files) =>
        files.Count == 0
            ? null
            : new([
                .. files.Select(f => new JsonObject
                {
                    ["id"] = f.Id,
                    ["name"] = f.Name,
                    ["type"] = f.Type,
                    ["bytes"] = f.Bytes,
                }),
            ]);

    private static JsonObject Plain(OwnRoom room) =>
        With(
            Where(room.Room),
            ("title", Said(room.Title)),
            ("role", Said(room.Role)),
            ("invited", Said(room.IsInvited)),
            ("since", Said(room.Since)),
            ("head", Said(room.Head)),
            ("read", Said(room.Read)),
            ("unread", Said(room.Unread)),
            ("at", room.At?.ToUnixTimeMilliseconds())
        );

    private static JsonObject With(JsonObject plain, params ReadOnlySpan<(string Name, JsonNode? Value)> fields)
    {
        foreach (var (name, value) in fields)
            if (value is not null)
                plain[name] = value;
        return plain;
    }

    private static JsonNode? Said(long number) => number == 0 ? null : number;

    private static JsonNode? Said(bool flag) => flag ? true : null;

    private static JsonNode? Said(string text) => text.Length == 0 ? null : text;
}
