using System.Text.Json.Serialization;

namespace ActorCluster.ChatRooms;

/// <summary>The metadata of a file that is attached to a message. The content is stored separately.</summary>
/// <param name="Id">128 random bits as 32 hexadecimal digits.</param>
/// <param name="Name">The name, sanitized by <see cref="FileName"/>.</param>
/// <param name="Type">The media type that <see cref="FileType"/> detected.</param>
/// <param name="Bytes">The length.</param>
internal sealed record RoomFile(string Id, string Name, string Type, long Bytes)
{
    /// <summary>The maximum number of files in one message.</summary>
    public const int PerMessageMax = 10;

    [JsonIgnore]
    public Thumbnail? Thumbnail { get; init; }

    /// <summary>Returns the ids of the files and of their thumbnails.</summary>
    public static IEnumerable<string> AllIdsOf(IEnumerable<RoomFile> files) =>
        files.SelectMany(file => new[] { file.Id, file.Thumbnail?.Id ?? file.Id }).Distinct();

    /// <summary>Returns whether a text has the format of a file id.</summary>
    public static bool IsId(string id) => id.Length == 32 && id.All(char.IsAsciiHexDigitLower);
}
