using System.Text.Json;
using ActorCluster.History;

namespace ActorCluster.Cli.History;

/// <summary>One record of a channel's file. <c>Id</c> is 0 if it has no valid time.</summary>
internal sealed record SlackMessage(JsonElement Json, ArchivePlace Place)
{
    /// <summary>Each time has this many ids, because records can have equal times.</summary>
    public const int IdsPerTime = 100;

    private const decimal SecondsMax = 10_000_000_000;

    private static readonly string[] s_noticePrefixes =
    [
        "channel_",
        "group_",
        "pinned_",
        "unpinned_",
        "joiner_",
        "message_",
    ];

    public long Id { get; } = IdOf(Json, "ts");

    /// <summary>
    /// A user's id or a bot's; null for none. A webhook is one author for each name that it posts under.
    /// </summary>
    public string? Author =>
        Json.Text("user")
        ?? Json.Text("comment", "user")
        ?? (Webhook is var (bot, name) ? $"{bot}-{ArchiveCheck.HashOf(name)[..6]}" : Json.Text("bot_id"));

    /// <summary>The user or bot whose name the record gives; null for none.</summary>
    public ArchiveUser? Named =>
        (Subtype, Json.Text("bot_id"), Json.Text("text")?.Split('|', '>')) switch
        {
            ("bot_add", { } bot, [_, var integration, ""]) => new(bot, integration),
            _ when Author == "USLACKBOT" => new(Author, "Slackbot"), // The list of users lacks it.
            _ when Webhook is var (bot, name) => new(Author!, name) { Aliases = [bot] },
            _ when Author is { } author
                    && (
                        Json.Text("user_profile", "real_name")
                        ?? Json.Text("bot_profile", "name")
                        ?? Json.Text("username")
                    )
                        is { } name => new(author, name),
            _ => null,
        };

    /// <summary>The id of the message whose deletion this record logs; 0 if it logs none.</summary>
    public long DeletedId =>
        Subtype == "message_deleted" ? Math.Max(IdOf(Json, "original_ts"), IdOf(Json.At("original"), "ts")) : 0;

    private string Subtype => Json.Text("subtype") ?? "";

    private (string Bot, string Name)? Webhook =>
        (Json.Text("user") ?? Json.Text("comment", "user"), Json.Text("bot_id"), Json.Text("username"))
            is (null, { } bot, { } name)
            ? (bot, name)
            : null;

    public static long IdOf(JsonElement json, string field) =>
        json.Number(field) is >= 1 and < SecondsMax and var seconds ? (long)(seconds * 1_000_000) * IdsPerTime : 0;

    public static DateTimeOffset TimeOf(long id) => DateTimeOffset.FromUnixTimeMilliseconds(id / IdsPerTime / 1_000);

    public bool Repeats(SlackMessage other) => Author == other.Author && Json.Text("text") == other.Json.Text("text");

    /// <param name="id">The entry's id, which differs from <see cref="Id"/> after a record with an equal time.</param>
    /// <param name="markup">Converts the texts.</param>
    public ArchiveRecord ToRecord(long id, SlackText markup)
    {
        if (Subtype is "message_changed" or "message_deleted")
            return new LeftOut(SourceReasons.EditLog) { Place = Place };
        if (
            Subtype is "bot_add" or "bot_remove"
            || s_noticePrefixes.Any(prefix => Subtype.StartsWith(prefix, StringComparison.Ordinal))
        )
            return new LeftOut(SourceReasons.Notice) { Place = Place };
        List<Reason> losses = Author is null ? [SourceReasons.NoAuthor] : [];
        var text = ContentOf(markup, losses);
        var thread = IdOf(Json, "thread_ts");
        if (text.Length == 0 && thread != Id)
            return new LeftOut(SourceReasons.Empty) { Place = Place };
        return new ArchiveEntry
        {
            Kind = ArchiveEntry.Message,
            Place = Place,
            Id = id,
            At = TimeOf(Id),
            User = Author,
            Text = Subtype == "me_message" ? $"_{text}_" : text,
            Reply = thread == Id ? 0 : thread,
            InRoom = Subtype is "thread_broadcast" or "reply_broadcast",
            Edited = Json.At("edited").ValueKind == JsonValueKind.Object,
            Deleted = Subtype == "tombstone",
            Reactions = ReactionsOf(losses),
            Losses = losses,
        };
    }

    /// <summary>Returns the texts of blocks, whose structure differs by their type, without buttons and menus.</summary>
    private static IEnumerable<string> TextsIn(JsonElement block) =>
        block.ValueKind switch
        {
            JsonValueKind.Array => block.EnumerateArray().SelectMany(TextsIn),
            JsonValueKind.Object when block.Text("type") is "actions" or "input" => [],
            JsonValueKind.Object when block.Text("type") == "image" =>
            [
                block.Text("image_url") is { } url
                    ? $"<{url}|{block.Text("alt_text")}>"
                    : $"({block.Text("alt_text") ?? "A picture"}, which the export lacks)",
            ],
            JsonValueKind.Object when block.Text("text") is { } text => [text],
            JsonValueKind.Object => block
                .EnumerateObject()
                .Where(field => field.Name != "accessory")
                .SelectMany(field => TextsIn(field.Value)),
            _ => [],
        };

    private static string Lines(IEnumerable<string?> parts) =>
        string.Join('\n', parts.Where(part => !string.IsNullOrWhiteSpace(part)));

    private static string TextOfAttachment(JsonElement attachment)
    {
        var title = attachment.Text("title");
        var text = Lines([
            attachment.Text("pretext"),
            title is not null && attachment.Text("title_link") is { } url && !title.Contains('<')
                ? $"<{url}|{title}>"
                : title,
            attachment.Text("text"),
            .. attachment
                .Items("fields")
                .Select(field => $"{field.Text("title")}: {field.Text("value")}".TrimStart(':', ' ')),
            .. attachment.Items("blocks").Where(block => block.Text("type") != "table").SelectMany(TextsIn),
            attachment.Text("image_url"),
        ]);
        return text.Length > 0 || attachment.Items("blocks").Any() ? text : attachment.Text("fallback") ?? "";
    }

    private static bool IsPreview(JsonElement attachment) =>
        attachment.Is("is_app_unfurl") || (attachment.Text("from_url") ?? attachment.Text("original_url")) is not null;

    private static string QuoteOf(JsonElement forwarded, string text)
    {
        var author = forwarded.Text("author_name") ?? forwarded.Text("author_subname");
        var lines = Lines([author is null ? null : $"{author}:", text, forwarded.Text("from_url")]);
        return $"> {lines.Replace("\n", "\n> ", StringComparison.Ordinal)}";
    }

    private string BodyOf(SlackText markup, string? own)
    {
        var blocks = Json.Items("blocks").ToList();
        var rich = new SlackRichText(markup, own ?? "");
        var shown = Lines(
            blocks.Select(block =>
                IsRich(block) ? rich.ToMarkdown(block)
                : block.Text("type") == "table" ? rich.TableOf(block)
                : markup.ToMarkdown(Lines(TextsIn(block)))
            )
        );
        if (shown.Length > 0 && blocks.Exists(IsRich))
            return shown;

        // An application's text is a summary of its blocks, which may or may not repeat it.
        var summary = markup.ToMarkdown(own ?? "");
        return shown.Contains(summary, StringComparison.Ordinal) ? shown : Lines([summary, shown]);

        static bool IsRich(JsonElement block) => block.Text("type") == "rich_text";
    }

    private string ContentOf(SlackText markup, List<Reason> losses)
    {
        var own = Json.Text("text");
        List<string> parts = [BodyOf(markup, own)];
        foreach (var attachment in Json.Items("attachments"))
        {
            var isShared = attachment.Is("is_share");
            var tables = attachment.Items("blocks").Where(block => block.Text("type") == "table");
            var text = Lines([
                markup.ToMarkdown(TextOfAttachment(attachment)),
                .. tables.Select(new SlackRichText(markup, "").TableOf),
                .. isShared ? LinksOf(attachment.Items("files"), null, losses) : [],
            ]);
            if (!isShared && own is not null && IsPreview(attachment))
                losses.Add(SourceReasons.Preview);
            else
                parts.Add(isShared ? QuoteOf(attachment, text) : text);
        }

        var files = Json.Items("files").Append(Subtype == "file_share" ? Json.At("file") : default);
        return Lines([.. parts, .. LinksOf(files, own, losses)]);
    }

    /// <summary>Leaves out the links that the message's own text has already.</summary>
    private static List<string> LinksOf(IEnumerable<JsonElement> files, string? own, List<Reason> losses)
    {
        List<string> links = [];
        foreach (var file in files.Where(file => file.ValueKind == JsonValueKind.Object))
        {
            losses.Add(SourceReasons.FileLink);
            var name = file.Text("name") ?? file.Text("title") ?? "A file";
            if ((file.Text("permalink") ?? file.Text("url_private")) is not { } url)
                links.Add($"({MarkedText.Escape(name)}, which the export lacks)");
            else if (own?.Contains(url, StringComparison.Ordinal) != true)
                links.Add(LinkText.Of(name, url));
        }
        return links;
    }

    private OrderedDictionary<string, IReadOnlyList<string>>? ReactionsOf(List<Reason> losses)
    {
        OrderedDictionary<string, IReadOnlyList<string>> all = [];
        foreach (var reaction in Json.Items("reactions"))
        {
            var users = reaction.Texts("users");
            if (EmojiCodes.Find(reaction.Text("name") ?? "") is { } emoji)
                all[emoji] = [.. all.GetValueOrDefault(emoji, []).Union(users)];
            else
                losses.AddRange(users.Select(_ => Reason.Reaction));
        }
        return all.Count > 0 ? all : null;
    }
}
