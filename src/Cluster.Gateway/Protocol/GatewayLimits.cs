using ActorCluster.ChatRooms;
using ActorCluster.Files;

namespace ActorCluster.Gateway;

/// <summary>
/// The fixed size limits, count limits and timeouts of client connections. See docs/client-protocol.md.
/// </summary>
internal static class GatewayLimits
{
    /// <summary>The maximum size of a client's frame, of an HTTP API request's body, and of a hub message.</summary>
    public const int FrameBytes = 64 * 1024;

    /// <summary>The maximum size of the hello frame. It is larger because it lists all rooms to resume.</summary>
    public const int HelloBytes = 1024 * 1024;

    /// <summary>The maximum number of commands of one connection that await a reply.</summary>
    public const int PendingCommands = 128;

    /// <summary>The number of malformed frames at which a connection is closed.</summary>
    public const int BadFrames = 10;

    /// <inheritdoc cref="ChatNames.CharactersMax" />
    public const int RoomNameCharacters = ChatNames.CharactersMax;

    /// <summary>The maximum number of rooms to which one connection (a gateway session) subscribes.</summary>
    public const int RoomsPerSession = 1000;

    /// <summary>The maximum number of entity subscriptions of one connection.</summary>
    public const int EntitiesPerSession = 100;

    /// <summary>The maximum number of entries in one page of a list or of a room's history.</summary>
    public const int ListMax = 500;

    /// <summary>
    /// The soft limit of an outgoing frame. A frame of items ends with the first item that takes it beyond this size.
    /// </summary>
    public const int FrameBytesSoft = 256 * 1024;

    /// <summary>The maximum number of users whose presence one connection can watch.</summary>
    public const int WatchedMax = 1000;

    /// <summary>While more bytes than this are queued for a client, the server stops reading from it.</summary>
    public const int UnsentBytes = 1024 * 1024;

    /// <summary>What Kestrel buffers by default for a connection that is not read.</summary>
    public const int ServerInputBytes = 1024 * 1024;

    /// <summary>What Kestrel buffers by default before a send blocks.</summary>
    public const int ServerOutputBytes = 64 * 1024;

    /// <summary>
    /// In a room with more members than this, consecutive joins and leaves are sent as one digest: an item that gives
    /// only their counts.
    /// </summary>
    public const int DigestMemberThreshold = 50;

    /// <summary>
    /// The maximum number of concurrent uploads on a node. Each holds one chunk in memory, or two parts for S3.
    /// </summary>
    public const int Uploads = 32;

    /// <summary>The maximum number of concurrent uploads of one user on a node.</summary>
    public const int UploadsPerUser = 3;

    /// <summary>
    /// The maximum number of concurrent downloads on a node. It is higher than <see cref="Uploads"/> because a page may
    /// show many images.
    /// </summary>
    public const int Downloads = 128;

    /// <summary>The maximum number of concurrent downloads of one user on a node.</summary>
    public const int DownloadsPerUser = 16;

    /// <summary>How long a new WebSocket may take to send its hello frame.</summary>
    public static readonly TimeSpan HelloTimeout = TimeSpan.FromSeconds(10);

    /// <summary>
    /// How long a send may block, or the send queue may stay full, before the client is disconnected.
    /// </summary>
    public static readonly TimeSpan SendTimeout = TimeSpan.FromSeconds(30);

    /// <summary>The interval at which one timer does the timed work of all connections.</summary>
    public static readonly TimeSpan TickEvery = TimeSpan.FromMilliseconds(250);

    /// <summary>Only every so many ticks check a connection's silence, sign-in and speed.</summary>
    public const int TicksPerCheck = 4;

    /// <summary>The interval of keep-alive pings on a WebSocket, and on an idle stream of server-sent events.</summary>
    public static readonly TimeSpan PingEvery = TimeSpan.FromSeconds(15);

    /// <summary>How long a WebSocket client may take to reply to a ping before its connection is aborted.</summary>
    public static readonly TimeSpan PongTimeout = TimeSpan.FromSeconds(30);

    /// <summary>How long joins and leaves in a large room are collected before they are sent as one digest.</summary>
    public static readonly TimeSpan DigestEvery = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The interval at which a connected client is sent a new session token, with which it resumes after reconnecting.
    /// </summary>
    public static readonly TimeSpan TokenRefreshInterval = TimeSpan.FromMinutes(20);

    /// <summary>Returns true if the string is a valid user name.</summary>
    public static bool IsUserName(string name) => ChatNames.IsUser(name);

    /// <summary>
    /// An upload is aborted after this long without data, so that a dead connection does not keep its slot.
    /// </summary>
    public static readonly TimeSpan UploadIdleTimeout = TimeSpan.FromMinutes(1);

    /// <summary>
    /// Returns the timeout of an upload: the time that it takes at 200 KB per second, but at least 15 minutes and at
    /// most <see cref="FileContents.MaxWriteDuration"/>.
    /// </summary>
    public static TimeSpan UploadTimeout(long bytes) =>
        TimeSpan.FromSeconds(Math.Clamp(bytes / 200_000, 15 * 60, (long)FileContents.MaxWriteDuration.TotalSeconds));
}
