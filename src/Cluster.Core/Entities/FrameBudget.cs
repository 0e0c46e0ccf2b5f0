using ActorCluster.Persistence;
using ActorCluster.Rooms;

namespace ActorCluster.Entities;

/// <summary>Splits lists so that each message fits into a frame of Akka.Remote's default size, 128,000 bytes. A larger one would be dropped.</summary>
internal static class FrameBudget
{
    /// <summary>The rest of the frame is for the envelope, with two actor paths, and the room's key.</summary>
    public const int Bytes = 120_000;

    /// <summary>No UTF-16 code unit takes more bytes in UTF-8.</summary>
    private const int BytesPerCharacter = 3;

    /// <summary>All numbers, tags and the manifest of one entry.</summary>
    private const int BytesPerEntry = 128;

    public static int SizeOf(RoomCall call) =>
        SizeOf(call.Room.Length + call.Command.User.Length + call.Command.TextLength + call.Trace.Length);

    public static int SizeOf(RoomItem item) => SizeOf(item.Event.User.Length + item.Event.TextLength);

    /// <summary>An answer with a room's state, whose size is not known here, travels alone.</summary>
    public static int SizeOf(EntityAnswer answer) => answer.Standing?.State is null ? SizeOf(answer.Failure?.Text.Length ?? 0) : Bytes;

    /// <summary>An item of a <see cref="EntityBatch"/>.</summary>
    public static int SizeOf(IWire item) => item switch
    {
        RoomCall call => SizeOf(call),
        EntityCallBundle bundle => bundle.Calls.Sum(SizeOf),
        EntityAnswers answers => answers.Items.Sum(SizeOf),
        EntityEvents news => SizeOf(news.Room.Length) + news.Items.Sum(SizeOf),
        _ => SizeOf(4 * ChatNames.CharactersMax), // The key of a room and a user's name.
    };

    /// <summary>Keeps the order. A list that fits is returned itself.</summary>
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
        if (entries.Count > 0) yield return first == 0 ? entries : entries[first..];
    }

    private static int SizeOf(int characters) => BytesPerEntry + (BytesPerCharacter * characters);
}
