using ActorCluster.Common;

namespace ActorCluster.Client;

/// <summary>The parameters of one connection attempt.</summary>
/// <param name="Host">The host's address.</param>
/// <param name="Pause">The fixed delay before the attempt.</param>
/// <param name="RandomPause">
/// The maximum jitter that is added to the delay, so that clients do not all connect at once.
/// </param>
/// <param name="Limit">
/// The time that the host has to accept the connection, and again to send its <c>welcome</c>.
/// </param>
internal readonly record struct HostAttempt(Uri Host, TimeSpan Pause, TimeSpan RandomPause, TimeSpan Limit);

/// <summary>
/// Decides which host is tried next, after which pause and for how long (docs/client-protocol.md, "Closing").
/// </summary>
internal sealed class HostList(IReadOnlyList<Uri> configured, TimeSpan connectTimeout)
{
    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxTimeout = TimeSpan.FromSeconds(30);

    private List<Uri> _hosts = Distinct(configured);
    private int _next;
    private int _attempts;

    // The number of attempts in which the host replied, before the timeout, that it cannot serve. These attempts do not
    // increase the timeout.
    private int _answeredAttempts;

    /// <summary>The host tried last; null before the first attempt.</summary>
    public Uri? Current { get; private set; }

    /// <summary>The number of complete rounds over all hosts since the last stable connection.</summary>
    public int Rounds => _attempts / _hosts.Count;

    /// <summary>Returns the next attempt. The delay between rounds and the timeout grow exponentially.</summary>
    /// <param name="spread">
    /// The period over which the clients of a lost node spread their reconnects. It is zero except for the first
    /// attempt after a lost connection.
    /// </param>
    public HostAttempt Next(TimeSpan spread)
    {
        var isNewRound = _attempts > 0 && _attempts % _hosts.Count == 0;
        var halfPause = isNewRound ? new Backoff(FirstPause, LongestPause).After(Rounds - 1) / 2 : TimeSpan.Zero;
        var unansweredRounds = Math.Max(0, _attempts - _answeredAttempts) / _hosts.Count;
        var limit = new Backoff(connectTimeout, connectTimeout > MaxTimeout ? connectTimeout : MaxTimeout).After(
            unansweredRounds
        );
        Current = _hosts[_next];
        _attempts++;
        _next = (_next + 1) % _hosts.Count;
        return new HostAttempt(Current, halfPause, halfPause + spread, limit);
    }

    /// <summary>
    /// Makes the next attempt use the same host, without counting the last attempt. The session calls it when the host
    /// has rejected only the resume token, which the next attempt omits.
    /// </summary>
    public void RetrySameHost()
    {
        _next = Math.Max(0, IndexOf(Current));
        _attempts = Math.Max(0, _attempts - 1);
    }

    /// <summary>Resets the backoff after a stable connection, so that the next loss starts a new first round.</summary>
    public void ResetBackoff() => _attempts = _answeredAttempts = 0;

    /// <summary>
    /// Records that the host replied in time that it cannot serve. Such an attempt does not increase the timeout.
    /// </summary>
    public void RecordTimelyReply() => _answeredAttempts++;

    /// <summary>
    /// Replaces the list with the server's hosts, followed by the configured hosts. The next attempt uses the host
    /// after the current one. If the server lists a configured host without a path, the configured address is kept,
    /// because it may have a path that the server does not know.
    /// </summary>
    public void Replace(IReadOnlyList<Uri> hosts)
    {
        if (hosts.Count == 0)
            return; // Keep the known hosts if the node lists none.
        if (configured.All(IsHttps))
            hosts = [.. hosts.Where(IsHttps)]; // A client that is configured for HTTPS never falls back to plain HTTP.
        var attempts = Math.Min(_attempts, 1);
        _hosts = Distinct([.. hosts.Select(PreferConfigured), .. configured]);
        // If the current host is not in the list, as behind a load balancer, IndexOf returns -1 and the first host is
        // next.
        _next = (IndexOf(Current) + 1) % _hosts.Count;
        _attempts = attempts;
        _answeredAttempts = 0;
    }

    private static List<Uri> Distinct(IEnumerable<Uri> hosts) =>
        [.. hosts.DistinctBy(Key, StringComparer.OrdinalIgnoreCase)];

    private static bool IsHttps(Uri host) => host.Scheme == Uri.UriSchemeHttps;

    // The key includes the path, because nodes behind one proxy differ only by their paths.
    private static string Key(Uri host) => host.GetLeftPart(UriPartial.Path).TrimEnd('/');

    private Uri PreferConfigured(Uri host) =>
        configured.FirstOrDefault(g => IsSame(g, host))
        ?? configured.FirstOrDefault(g => IsSame(new Uri(g, "/"), host))
        ?? host;

    private static bool IsSame(Uri one, Uri other) =>
        string.Equals(Key(one), Key(other), StringComparison.OrdinalIgnoreCase);

    private int IndexOf(Uri? host) => host is null ? -1 : _hosts.FindIndex(h => IsSame(h, host));
}
