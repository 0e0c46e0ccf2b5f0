using ActorCluster.History;

namespace ActorCluster.Cli.History;

/// <summary>What the converters lose.</summary>
internal static class SourceReasons
{
    public static readonly Reason Notice = new(
        "notice",
        "These say that somebody joined, left or changed a room. The room gets its final members and topic."
    );

    public static readonly Reason EditLog = new(
        "edit-log",
        "These log edits and deletions. A message gets the text of its own record, or is deleted."
    );

    public static readonly Reason Canvas = new("canvas", "The export has no content of a canvas.");
    public static readonly Reason Purpose = new(
        "purpose",
        "A room has only a topic, so the channel's purpose was dropped."
    );

    public static readonly Reason Archived = new(
        "archived",
        "The public channel is archived. Its room is open, because only members can read a closed one."
    );

    public static readonly Reason Empty = new("empty", "The record has no content.");
    public static readonly Reason Duplicate = new("duplicate", "The export has the record twice.");
    public static readonly Reason NoTime = new("no-time", "The record has no valid time or number.");
    public static readonly Reason NoAuthor = new(
        "no-author",
        "The message has no author, and became a system message."
    );
    public static readonly Reason FileLink = new(
        "file-link",
        "The export has only a link to the file, which is now in the text."
    );
    public static readonly Reason Preview = new("link-preview", "The preview of a link was dropped. The link stays.");
    public static readonly Reason UnknownAuthor = new(
        "unknown-author",
        "No list of users has the author, who keeps their id."
    );

    public static readonly Reason Nested = new(
        "nested-export",
        "These belong to a workspace within the export. Unpack it, and import that workspace's folder too."
    )
    {
        NeedsAttention = true,
    };

    public static readonly Reason Unlisted = new(
        "unlisted-folder",
        "No list of channels has the folder. It became a private room of those who wrote in it."
    );
}
