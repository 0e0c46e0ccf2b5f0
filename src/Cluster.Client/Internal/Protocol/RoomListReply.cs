using System.Globalization;
using System.Text;

namespace ActorCluster.Client;

/// <summary>The reply to <c>rooms</c>.</summary>
/// <param name="Changed">The entries that the server has sent.</param>
/// <param name="Same">The indexes of the known entries that are still current.</param>
/// <param name="After">The cursor for the next page; 0 for none.</param>
internal sealed record RoomListReply(IReadOnlyList<OwnRoom> Changed, IReadOnlyList<int> Same, long After)
{
    /// <summary>The server compares at most this many entries.</summary>
    public const int KnownMax = 1_000;

    /// <summary>Returns an entry's fingerprint, as docs/client-protocol.md defines it.</summary>
    public static string FingerprintOf(OwnRoom entry)
    {
        long[] numbers =
        [
            entry.Since,
            entry.Head,
            entry.Read,
            entry.Unread,
            entry.Mentions,
            entry.At?.ToUnixTimeMilliseconds() ?? 0,
        ];
        List<string> lines =
        [
            Encoding.UTF8.GetString(RoomAddress.GetFieldName(RoomAddress.KindOf(entry.Room))),
            RoomAddress.NameOf(entry.Room),
            entry.Title,
            entry.Type,
            entry.Role,
            .. numbers.Select(number => number.ToString(CultureInfo.InvariantCulture)),
        ];
        if (entry.Notify != "default")
            lines.Add(entry.Notify);
        if (entry.MutedUntil is { } until)
            lines.Add(until.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture));
        if (entry.LastMessage is { } last)
            lines.Add(FormattableString.Invariant($"{last.Seq}\n{last.Text}\n{last.Files.Count}"));
        return Encoding
            .UTF8.GetBytes(string.Join('\n', lines))
            .Aggregate(0xcbf29ce484222325, (hash, unit) => unchecked((hash ^ unit) * 0x100000001b3))
            .ToString("x", CultureInfo.InvariantCulture);
    }

    public OwnRoomsPage ToPage(IReadOnlyList<OwnRoom> known)
    {
        var same = Same.Select(index => known[index] with { IsInvited = known[index].Since == 0 });
        return new(Same.Count == 0 ? Changed : [.. Changed.Concat(same).OrderByDescending(room => room.At)], After);
    }
}
