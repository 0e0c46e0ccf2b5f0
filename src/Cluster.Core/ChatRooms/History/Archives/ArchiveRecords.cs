using System.Text.Json.Serialization;
using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>A place in an archive or in another product's export. The line is 0 if it is not known.</summary>
internal readonly record struct ArchivePlace(string File, long Line = 0)
{
    public HistoryException Error(string problem, Exception? cause = null) => new($"{this}: {problem}", cause);

    public override string ToString() => Line > 0 ? $"{File}, line {Line}" : File;
}

/// <summary>
/// One line of an archive, as docs/history.md describes it. A converter yields the same records. The names of the
/// properties are a stored format.
/// </summary>
internal abstract record ArchiveRecord
{
    [JsonPropertyOrder(-1)]
    public string Kind { get; init; } = "";

    [JsonIgnore]
    public ArchivePlace Place { get; init; }

    /// <summary>What a converter has lost of this record. It is counted only if the record is imported.</summary>
    [JsonIgnore]
    public IReadOnlyList<Reason> Losses { get; init; } = [];
}

/// <summary>The first or the last line.</summary>
internal sealed record ArchiveMark(int Version = 0) : ArchiveRecord;

/// <summary>A record that a converter has left out.</summary>
internal sealed record LeftOut(Reason Reason) : ArchiveRecord;

/// <summary>A user's display name, and other names by which a mapping may refer to them.</summary>
internal sealed record ArchiveUser(string? User, string? Name) : ArchiveRecord
{
    public IReadOnlyList<string>? Aliases { get; init; }

    /// <summary>The user's name here, if the mapping has one. The import sets it before it reads on.</summary>
    [JsonIgnore]
    public string? NameHere { get; set; }
}

/// <summary>A member. <c>Since</c> and <c>Read</c> are ids of entries.</summary>
internal sealed record ArchiveMember(string User, RoomRole? Role = null, long Since = 0, long? Read = null);

/// <summary>A room as it is after all its entries, which follow it.</summary>
internal sealed record ArchiveRoom : ArchiveRecord
{
    public string? Room { get; init; }

    public string? Private { get; init; }

    public IReadOnlyList<string>? Direct { get; init; }

    /// <summary>Identifies the original, so that a later archive continues the same room.</summary>
    public string? Source { get; init; }

    /// <summary>The checked <see cref="Source"/> of an import without a prefix; null if the room gives none.</summary>
    [JsonIgnore]
    public string? PlainSource { get; init; }

    /// <summary>Whether no entry will say that a user has left.</summary>
    [JsonIgnore]
    public bool HasOnlyMessages { get; init; }

    /// <summary>The time of a room that has no entries.</summary>
    public DateTimeOffset? At { get; init; }

    public string? Title { get; init; }

    public string? Topic { get; init; }

    public string? Type { get; init; }

    [JsonConverter(typeof(RawJsonConverter))]
    public string? Data { get; init; }

    public bool Closed { get; init; }

    public bool SharedHistory { get; init; }

    public IReadOnlyList<ArchiveMember>? Members { get; init; }

    public IReadOnlyList<string>? Invited { get; init; }

    public IReadOnlyList<string>? Banned { get; init; }

    public IReadOnlyList<string>? Blockers { get; init; }

    public IReadOnlyList<long>? Pins { get; init; }
}

/// <summary>An event of the room before it. Ids rise within a room.</summary>
internal sealed record ArchiveEntry : ArchiveRecord
{
    public const string Message = "message";

    public long Id { get; init; }

    public DateTimeOffset At { get; init; }

    public string? User { get; init; }

    public long Of { get; init; }

    public RoomAct? Act { get; init; }

    public string? Whom { get; init; }

    public string? Title { get; init; }

    public string? Text { get; init; }

    public string? Type { get; init; }

    [JsonConverter(typeof(RawJsonConverter))]
    public string? Data { get; init; }

    public long Reply { get; init; }

    public long Answers { get; init; }

    public bool InRoom { get; init; }

    public bool Off { get; init; }

    public bool Deleted { get; init; }

    public bool Edited { get; init; }

    public bool Owner { get; init; }

    public StreamState Stream { get; init; }

    public OrderedDictionary<string, IReadOnlyList<string>>? Reactions { get; init; }

    public IReadOnlyList<ArchiveFile>? Files { get; init; }
}

/// <summary>A message's file. Its path is relative to the archive; a picture's size is in pixels.</summary>
internal sealed record ArchiveFile(string Path, string? Name = null, long? Bytes = null)
{
    public string? Thumbnail { get; init; }

    public int Width { get; init; }

    public int Height { get; init; }
}
