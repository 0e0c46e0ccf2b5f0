namespace ActorCluster.Client;

/// <summary>The next host to try.</summary>
/// <param name="Host">Its address.</param>
/// <param name="Pause">How long to wait before.</param>
/// <param name="RandomPause">A random part of this is added to the pause, so that many clients do not come at once.</param>
/// <param name="Limit">How long it has to take the connection, and again to welcome the client.</param>
internal readonly record struct HostAttempt(Uri Host, TimeSpan Pause, TimeSpan RandomPause, TimeSpan Limit);

/// <summary>Decides which host is tried next, after which pause and for how long (docs/client-protocol.md, "Closing").</summary>
internal sealed class HostList(IReadOnlyList<Uri> given, TimeSpan connectTimeout)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LongestLimit = TimeSpan.FromSeconds(30);

    private List<Uri> _hosts = Distinct(given);
    private int _next;
    private int _tried;
    private int _answered;

    /// <summary>The host tried last; null before the first attempt.</summary>
    public Uri? Current { get; private set; }

    /// <summary>Whole rounds since a connection last held.</summary>
    public int Rounds => _tried / _hosts.Count;

    /// <param name="spread">Over which time the clients of a node that is gone come back; zero but for the first try after a loss.</param>
    public HostAttempt Next(TimeSpan spread)
    {
        var isNewRound = _tried > 0 && _tried % _hosts.Count == 0;
        var half = isNewRound ? Doubled(FirstPause, Rounds - 1, LongestPause) / 2 : TimeSpan.Zero;
        var silentRounds = Math.Max(0, _tried - _answered) / _hosts.Count;
        var limit = Doubled(
            connectTimeout,
            silentRounds,
            connectTimeout > LongestLimit ? connectTimeout : LongestLimit
        );
        Current = _hosts[_next];
        _tried++;
        _next = (_next + 1) % _hosts.Count;
        return new HostAttempt(Current, half, half + spread, limit);
    }

    /// <summary>The same host again, at once: it refused something that will not be said again.</summary>
    public void Stay()
    {
        _next = Math.Max(0, IndexOf(Current));
        _tried = Math.Max(0, _tried - 1);
    }

    /// <summary>A connection held long enough that the next loss starts a new round.</summary>
    public void Settled() => _tried = _answered = 0;

    /// <summary>The host has answered in time that it cannot serve, so that attempt does not lengthen the limit.</summary>
    public void Answered() => _answered++;

    /// <summary>
    /// Takes the server's list; the given hosts stay behind it. The next one is the one after the current. Where the server names a given
    /// host without a path, the given address stays: it may have a path that the server does not know of.
    /// </summary>
    public void Replace(IReadOnlyList<Uri> hosts)
    {
        if (hosts.Count == 0)
            return; // A node that knows no other is no reason to forget the rest.
        if (given.All(IsSafe))
            hosts = [.. hosts.Where(IsSafe)]; // What was told over HTTPS is not carried on in the clear.
        var tried = Math.Min(_tried, 1);
        _hosts = Distinct([.. hosts.Select(AsGiven), .. given]);
        _next = (IndexOf(Current) + 1) % _hosts.Count; // Not in the list, as behind a load balancer: -1 + 1 is its first.
        _tried = tried;
        _answered = 0;
    }

    private static TimeSpan Doubled(TimeSpan first, int times, TimeSpan most)
    {
        var doubled = first * (1 << Math.Min(times, 10));
        return doubled < most ? doubled : most;
    }

    private static List<Uri> Distinct(IEnumerable<Uri> hosts) =>
        [.. hosts.DistinctBy(Key, StringComparer.OrdinalIgnoreCase)];

    private static bool IsSafe(Uri host) => host.Scheme == Uri.UriSchemeHttps;

    private static string Key(Uri host) => host.GetLeftPart(UriPartial.Path).TrimEnd('/'); // Nodes behind one proxy differ by their paths.

    private Uri AsGiven(Uri host) =>
        given.FirstOrDefault(g => IsSame(g, host)) ?? given.FirstOrDefault(g => IsSame(new Uri(g, "/"), host)) ?? host;

    private static bool IsSame(Uri one, Uri other) =>
        string.Equals(Key(one), Key(other), StringComparison.OrdinalIgnoreCase);

    private int IndexOf(Uri? host) => host is null ? -1 : _hosts.FindIndex(h => IsSame(h, host));
}
