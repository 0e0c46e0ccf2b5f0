using System.Globalization;

namespace ActorCluster.Media.Janus;

/// <summary>
/// What Janus calls a sender: the person and a number that no other connection has. So somebody who comes back need not wait until Janus has forgotten his former connection, and what others received of
/// that is never taken for the new one.
/// </summary>
internal static class FeedName
{
    public static string Of(string person, long number) =>
        string.Create(CultureInfo.InvariantCulture, $"{person}#{number}");

    public static bool TryRead(string feed, out string person, out long number)
    {
        var mark = feed.LastIndexOf('#');
        (person, number) = (feed[..Math.Max(mark, 0)], 0);
        return mark > 0
            && long.TryParse(feed.AsSpan(mark + 1), NumberStyles.None, CultureInfo.InvariantCulture, out number);
    }
}
