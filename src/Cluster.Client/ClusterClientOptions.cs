using System.Net.WebSockets;

namespace ActorCluster.Client;

/// <summary>
/// The addresses and timeouts of a <see cref="ClusterClient"/>. They are fixed once the client is created.
/// </summary>
public sealed record ClusterClientOptions
{
    /// <summary>
    /// The nodes' client addresses, <c>http(s)://host:port</c>, in the order in which they are tried. After the first
    /// connection the server's own list takes precedence. Addresses that the server does not list are tried last.
    /// </summary>
    public required IReadOnlyList<Uri> Hosts { get; init; }

    /// <summary>
    /// The user name to send as <c>?user=</c>, which the sample server trusts on loopback connections. Leave it null if
    /// the HTTP request authenticates the user.
    /// </summary>
    public string? User { get; init; }

    /// <summary>
    /// The path that the server passed to <c>MapClusterGateway</c>, <c>/ws</c> by default. It is appended to each
    /// host's path. An address in <see cref="Hosts"/> keeps its query string. If the server lists a further address
    /// without a query string, the client appends the first query string that occurs in <see cref="Hosts"/>.
    /// </summary>
    public string Path { get; init; } = "/ws";

    /// <summary>
    /// Returns the bearer token, or an empty text for none. It is called before each connection attempt, and to renew
    /// the token on an open connection after 80 % of its lifetime. Null, the default, sends no token.
    /// </summary>
    /// <remarks>
    /// Before a connection attempt the callback has the same timeout as the host (<see cref="ConnectTimeout"/>); for a
    /// renewal it has 10 s. If the callback fails or times out, the attempt uses the previous token, or fails if there
    /// is none. A failed renewal is retried with backoff. In a browser, which cannot set headers, the token is sent as
    /// a WebSocket subprotocol.
    /// </remarks>
    public Func<CancellationToken, ValueTask<string>>? AccessToken { get; init; }

    /// <summary>
    /// Called before each connection attempt, to set headers, cookies, certificates or a proxy. The client has already
    /// set the keep-alive options from <see cref="SilenceLimit"/>.
    /// </summary>
    public Action<ClientWebSocketOptions>? ConfigureSocket { get; init; }

    /// <summary>
    /// The HTTP client for uploads and downloads, if they need their own proxy or certificates. Null, the default, uses
    /// one that all clients share. It is not disposed.
    /// </summary>
    public HttpClient? Http { get; init; }

    /// <summary>
    /// The time that one host has to accept the WebSocket, and again to reply to the <c>hello</c> frame, before the
    /// next host is tried. Above zero and at most 1 day; 2 s by default. It doubles after each round over all hosts, up
    /// to 30 s, so that a slow network can still connect.
    /// </summary>
    public TimeSpan ConnectTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long a server may be silent before the client tries the next one: 30 ms to 1 day, 45 s by default. The ping
    /// interval is a third of it.
    /// </summary>
    public TimeSpan SilenceLimit { get; init; } = TimeSpan.FromSeconds(45);

    /// <summary>
    /// The maximum number of commands in flight, 1 to 128; the server may ask for fewer. A sixteenth is kept for
    /// streams and token renewals. Further commands wait, in call order for each room and each entity. They overtake
    /// the waiting calls of entities that have used their share.
    /// </summary>
    public int UnansweredMax { get; init; } = 128;

    /// <summary>
    /// The maximum number of commands that can be queued while there is no connection. A further command fails with
    /// <see cref="ErrorCodes.TooManyWaiting"/>. At least 1; 1,000 by default.
    /// </summary>
    public int WaitingMax { get; init; } = 1000;

    /// <summary>
    /// How long a call waits for its reply before it throws a <see cref="TimeoutException"/>. The command may still
    /// take effect. Above zero and at most 1 day, or infinite. The default is infinite, because a fail-over delays a
    /// reply but does not lose it.
    /// </summary>
    public TimeSpan CommandTimeout { get; init; } = Timeout.InfiniteTimeSpan;

    /// <summary>
    /// The number of rounds over all hosts after which <see cref="ClusterClient.ConnectAsync"/> fails, at least 1. The
    /// default, 8, takes about 5 s if every host rejects the connection immediately. After its first connection the
    /// client keeps trying until the server rejects the user (<see cref="ConnectionChange.Ended"/>).
    /// </summary>
    public int ConnectRoundsMax { get; init; } = 8;

    /// <summary>
    /// The maximum number of missed items that are delivered per room after a reconnect, 0 to 500; null, the default,
    /// delivers all. <see cref="ClusterClient.ItemsSkipped"/> reports skipped items. Conference events are never
    /// skipped.
    /// </summary>
    public int? NewestMax { get; init; }

    /// <summary>
    /// Whether reading on another device raises <see cref="ClusterClient.ReadElsewhere"/> immediately, instead of
    /// <see cref="ClusterClient.RoomsChanged"/> within 5 s. False by default.
    /// </summary>
    public bool Reads { get; init; }

    /// <summary>
    /// The maximum size of a frame from the server, in bytes. At least 64 KiB; 4 MiB by default. Servers send at most 1
    /// MiB.
    /// </summary>
    public int FrameBytesMax { get; init; } = 4 << 20;

    /// <summary>
    /// The maximum number of items per room that are buffered while missing earlier items are fetched. At least 1;
    /// 1,024 by default. Further items are fetched again later.
    /// </summary>
    public int HeldItemsMax { get; init; } = 1024;

    /// <summary>The clock for timeouts and delays. Tests can replace it.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;

    /// <summary>
    /// Whether <see cref="SilenceWatch"/> enforces <see cref="SilenceLimit"/>, because the WebSocket cannot.
    /// </summary>
    internal bool WatchesSilence { get; init; } = !ClientConnection.HasKeepAliveTimeout;

    /// <summary>
    /// The upper bound of the timeouts. A .NET timer throws above about 49 days. If that happened after a command was
    /// sent, its caller would get neither a reply nor a timeout.
    /// </summary>
    private static readonly TimeSpan MaxTimeout = TimeSpan.FromDays(1);

    internal void Validate()
    {
        var errors = new List<string>();
        if (Hosts is null || Hosts.Count == 0)
            errors.Add("Hosts is empty; name at least one node, such as http://127.0.0.1:8080.");
        else
            errors.AddRange(
                from host in Hosts
                where host is null || !host.IsAbsoluteUri || (host.Scheme != "http" && host.Scheme != "https")
                select $"Hosts contains '{host}'; give an absolute address such as http://127.0.0.1:8080."
            );
        if (Path is not ['/', ..] || Path.AsSpan().ContainsAny('?', '#'))
            errors.Add($"Path is '{Path}'; give one that starts with a slash and has no query, such as /ws.");
        if (ConnectTimeout <= TimeSpan.Zero || ConnectTimeout > MaxTimeout)
            errors.Add($"ConnectTimeout is {ConnectTimeout}; give a time above zero, at most 1 day.");
        if (SilenceLimit < TimeSpan.FromMilliseconds(30) || SilenceLimit > MaxTimeout)
            errors.Add($"SilenceLimit is {SilenceLimit}; give 30 ms to 1 day.");
        if (UnansweredMax is < 1 or > 128)
            errors.Add($"UnansweredMax is {UnansweredMax}; give 1 to 128.");
        if (WaitingMax < 1)
            errors.Add($"WaitingMax is {WaitingMax}; give at least 1.");
        if (
            (CommandTimeout <= TimeSpan.Zero || CommandTimeout > MaxTimeout)
            && CommandTimeout != Timeout.InfiniteTimeSpan
        )
            errors.Add(
                $"CommandTimeout is {CommandTimeout}; "
                    + "give a time above zero, at most 1 day, or Timeout.InfiniteTimeSpan."
            );
        if (ConnectRoundsMax < 1)
            errors.Add($"ConnectRoundsMax is {ConnectRoundsMax}; give at least 1.");
        if (NewestMax is < 0 or > 500)
            errors.Add($"NewestMax is {NewestMax}; give 0 to 500, or null for all.");
        if (FrameBytesMax < 1 << 16)
            errors.Add($"FrameBytesMax is {FrameBytesMax}; give at least 65536.");
        if (HeldItemsMax < 1)
            errors.Add($"HeldItemsMax is {HeldItemsMax}; give at least 1.");
        if (errors.Count > 0)
            throw new ArgumentException(string.Join(' ', errors));
    }
}
