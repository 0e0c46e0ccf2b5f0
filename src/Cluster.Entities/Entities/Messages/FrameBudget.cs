using ActorCluster.Persistence;

namespace ActorCluster.Entities;

/// <summary>
/// Splits lists so that each message fits into a frame of Akka.Remote's default size, 128,000 bytes. A larger one would
/// be dropped.
/// </summary>
internal static class FrameBudget
{
    /// <summary>
    /// The maximum size of a message's content. The rest of the frame is left for Akka's envelope, which has two actor
    /// paths, and for the entity's key.
    /// </summary>
    public const int Bytes = 120_000;

    /// <summary>The most bytes that one UTF-16 code unit takes in UTF-8.</summary>
    private const int BytesPerCharacter = 3;

    /// <summary>An upper bound for the fixed part of one entry: its numbers, field tags and manifest.</summary>
    private const int BytesPerEntry = 128;

    /// <summary>
    /// The text length that is assumed for a message that does not implement <see cref="ISized"/>. Such a message has
    /// at most a key and a user's id.
    /// </summary>
    private const int NameCharactersMax = 256;

    /// <summary>
    /// Returns the maximum size in bytes of an entry whose texts have this many UTF-16 code units in total.
    /// </summary>
    public static int OfText(int characters) => BytesPerEntry + (BytesPerCharacter * characters);

    /// <summary>Returns the maximum size of an item of an <see cref="EntityBatch"/>.</summary>
    public static int SizeOf(IWire item) => item is ISized sized ? sized.Size : OfText(NameCharactersMax);

    /// <summary>
    /// Splits a list into chunks that each fit a frame, keeping the order. A list that fits is not copied.
    /// </summary>
    public static IEnumerable<List<T>> Split<T>(List<T> entries, Func<T, int> sizeOf, int countMax = int.MaxValue) =>
        entries.Count == 1 ? [entries] : SplitSeveral(entries, sizeOf, countMax);

    private static IEnumerable<List<T>> SplitSeveral<T>(List<T> entries, Func<T, int> sizeOf, int countMax)
    {
        var first = 0;
        var bytes = 0;
        for (var i = 0; i < entries.Count; i++)
        {
            var size = sizeOf(entries[i]);
            if (i > first && (bytes + size > Bytes || i - first == countMax))
            {
                yield return entries[first..i];
                first = i;
                bytes = 0;
            }
            bytes += size;
        }
        if (entries.Count > 0)
            yield return first == 0 ? entries : entries[first..];
    }
}

/// <summary>A message, or a part of one, whose size varies.</summary>
internal interface ISized
{
    /// <summary>An upper bound of its serialized size, in bytes.</summary>
    int Size { get; }
}
