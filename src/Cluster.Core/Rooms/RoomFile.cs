namespace ActorCluster.Rooms;

/// <summary>A file as a message carries it; its content stands in the store.</summary>
/// <param name="Id">128 random bits as 32 hexadecimal digits.</param>
/// <param name="Name">As <see cref="FileName"/> gives it.</param>
/// <param name="Type">As <see cref="FileType"/> gives it.</param>
/// <param name="Bytes">How long it is.</param>
internal sealed record RoomFile(string Id, string Name, string Type, long Bytes)
{
    /// <summary>Most files of one message.</summary>
    public const int PerMessageMax = 10;

    /// <summary>Whether a file may have this id.</summary>
    public static bool IsId(string id) => id.Length == 32 && id.All(char.IsAsciiHexDigitLower);
}
