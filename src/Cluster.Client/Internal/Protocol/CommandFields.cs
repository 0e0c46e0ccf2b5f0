using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>
/// The fields of a command other than its room. They are named as in the protocol (docs/client-protocol.md,
/// "Commands"). Null and false values are omitted from the frame.
/// </summary>
internal readonly record struct CommandFields
{
    public long? Seq { get; init; }
    public string? Text { get; init; }

    /// <summary>
    /// The sequence number of the message that a new message replies to, or whose thread is searched.
    /// </summary>
    public long? Reply { get; init; }

    public long? Answers { get; init; }

    /// <summary>True removes a reaction or a block instead of adding it.</summary>
    public bool Off { get; init; }
    public string? Title { get; init; }
    public string? Topic { get; init; }

    /// <summary>The action of a <c>do</c> command, such as <c>invite</c>.</summary>
    public string? Act { get; init; }

    /// <summary>The user's availability, such as <c>busy</c>.</summary>
    public string? Show { get; init; }

    /// <summary>The target user of the action.</summary>
    public string? Whom { get; init; }
    public IReadOnlyList<string>? Media { get; init; }
    public long? After { get; init; }
    public long? Before { get; init; }

    /// <summary>The paging cursor of a list that is sorted by name. The page starts after it.</summary>
    public string? Behind { get; init; }
    public int? Limit { get; init; }

    /// <summary>For <c>join</c>: the number of earlier items with which the room's stream begins.</summary>
    public int? Newest { get; init; }

    /// <summary>For <c>join</c>: true only subscribes.</summary>
    public bool IfMember { get; init; }
    public IReadOnlyCollection<string>? Users { get; init; }

    /// <summary>The name of an uploaded file, or of an entity's command.</summary>
    public string? Name { get; init; }

    /// <summary>The size of an uploaded file.</summary>
    public long? Bytes { get; init; }

    /// <summary>The id of the file to download.</summary>
    public string? File { get; init; }

    /// <summary>The ids of the files to attach to a message.</summary>
    public IReadOnlyList<string>? Files { get; init; }

    /// <summary>For <c>rooms</c>: the fingerprints of the entries that the client has.</summary>
    public IReadOnlyList<string>? Known { get; init; }
    public ConferencePlan? Plan { get; init; }
    public string? Type { get; init; }
    public JsonElement? Data { get; init; }
    public string? AccessToken { get; init; }
    public string? Author { get; init; }
    public DateTimeOffset? Since { get; init; }

    /// <summary>The end of a search's time range, or the time at which a guest link expires.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>For <c>members</c>: true lists the invited users instead of the members.</summary>
    public bool Invited { get; init; }
    public bool OnlyMessages { get; init; }

    /// <summary>The kind of the entity whose id is <see cref="Entity"/>.</summary>
    public string? Kind { get; init; }
    public string? Entity { get; init; }

    /// <summary>
    /// For <c>follow</c>: the time of the entity's event whose sequence number is <see cref="After"/>, in Unix
    /// milliseconds, or 0 if it is unknown.
    /// </summary>
    public long? At { get; init; }

    /// <summary>The id of the <c>follow</c> command whose subscription is to end.</summary>
    public long? Stream { get; init; }

    public bool SharedHistory { get; init; }

    public bool WithLast { get; init; }

    public string? Level { get; init; }

    public string? Reason { get; init; }

    public long? Report { get; init; }

    /// <summary>The names of further fields that are true.</summary>
    public IEnumerable<string>? Flags { get; init; }

    public string? OutboxKey { get; init; }

    public long? SeenSeq { get; init; }

    public long? SeenAt { get; init; }

    public SeenPosition? AsOf { get; init; }
}
