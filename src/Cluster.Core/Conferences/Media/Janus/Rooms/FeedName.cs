using System.Globalization;

namespace ActorCluster.Media.Janus;

/// <summary>
/// Builds and parses the name of a sender's connection in Janus: the user, <c>#</c>, and a number that is unique in the
/// room. A user who reconnects therefore need not wait until Janus has dropped the previous connection, and its streams
/// are never mistaken for those of the new one.
/// </summary>
internal static class FeedName
{
    public static string Of(string user, long number) =>
        string.Create(CultureInfo.InvariantCulture, $"{user}#{number}");

    public static bool TryRead(string feed, out string user, out long number)
    {
        var separator = feed.LastIndexOf('#');
        user = feed[..Math.Max(separator, 0)];
        number = 0;
        return separator > 0
            && long.TryParse(feed.AsSpan(separator + 1), NumberStyles.None, CultureInfo.InvariantCulture, out number);
    }
}
