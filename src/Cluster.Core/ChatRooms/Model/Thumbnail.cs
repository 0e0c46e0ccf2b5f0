namespace ActorCluster.ChatRooms;

/// <summary>
/// A small copy of a picture, which its sender has made. It is a file of the same message, so deletion, erasure, export
/// and backup treat it as they treat the picture.
/// </summary>
/// <param name="Id">The id of that file. A small picture may be its own thumbnail.</param>
/// <param name="Width">The picture's width in pixels, as the sender says. The server decodes no picture.</param>
/// <param name="Height">Its height.</param>
internal sealed record Thumbnail(string Id, int Width, int Height)
{
    public const int BytesMax = 256 * 1024;

    /// <summary>
    /// Returns the files of a message with their thumbnails. An unusable thumbnail is left out, and its file is not.
    /// </summary>
    /// <param name="ids">The message's files.</param>
    /// <param name="wanted">The thumbnails, by the ids of their files.</param>
    /// <param name="attachable">Those of all these files that the sender may attach.</param>
    public static List<RoomFile> Assign(
        IEnumerable<string> ids,
        IReadOnlyDictionary<string, Thumbnail> wanted,
        IReadOnlyList<RoomFile> attachable
    )
    {
        return [.. ids.Select(Find).OfType<RoomFile>().Select(WithThumbnail)];

        RoomFile? Find(string id) => attachable.FirstOrDefault(file => file.Id == id);

        // Only a picture has one, or a picture could pass a filter that allows only other files.
        RoomFile WithThumbnail(RoomFile file) =>
            wanted.GetValueOrDefault(file.Id) is { } thumbnail
            && FileType.IsPicture(file.Type)
            && Find(thumbnail.Id) is { Bytes: <= BytesMax } small
            && FileType.IsPicture(small.Type)
                ? file with
                {
                    Thumbnail = thumbnail,
                }
                : file;
    }
}
