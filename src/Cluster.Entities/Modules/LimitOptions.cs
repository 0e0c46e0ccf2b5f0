namespace ActorCluster.Hosting;

/// <summary>The limits of this node.</summary>
public sealed class LimitOptions
{
    /// <summary>Idle time after which a room leaves memory, 1 s to 1 day.</summary>
    public TimeSpan PassivateAfter { get; set; } = TimeSpan.FromMinutes(2);

    /// <summary>How long a call to a room is retried before it fails, 10 ms to 5 min.</summary>
    public TimeSpan AskTimeout { get; set; } = TimeSpan.FromSeconds(5);

    /// <summary>
    /// How long the application's filters together may take for one message before it is rejected, 10 ms to 1 min.
    /// </summary>
    public TimeSpan FilterTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>How long the application's user directory may take for one request, 10 ms to 1 min.</summary>
    public TimeSpan DirectoryTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// How long the application's room policy may take for one request, 10 ms to 1 min. When a list of rooms is
    /// checked, the limit applies to each batch of 16 rooms.
    /// </summary>
    public TimeSpan PolicyTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// The maximum number of client connections of this node, 1 to 1,000,000. Further ones are rejected with 503.
    /// </summary>
    public int Connections { get; set; } = 20_000;

    /// <summary>
    /// The maximum number of one user's connections to this node: 1 to 1,000,000, or 0 for no limit. Further ones are
    /// rejected with <c>Full</c>.
    /// </summary>
    public int UserConnections { get; set; } = 100;

    /// <summary>
    /// The maximum number of streamed messages that one user's clients keep open through this node: 1 to 1,000,000, or
    /// 0 for no limit. Further ones are rejected with <c>TooManyOpen</c>.
    /// </summary>
    public int UserOpenMessages { get; set; } = 20;

    /// <summary>
    /// How many megabytes this node buffers for all its clients, 16 to 1,000,000. Beyond that, it drops the connections
    /// that hold most, whose clients resume, and logs the event id 3014. Open streamed messages may take as much again.
    /// </summary>
    /// <remarks>
    /// A user who holds more than half of it is dropped, and gets <c>Full</c> for 10 s. By default, there is room for
    /// about 5,000 short streamed messages, or 500 of the greatest length. Beyond that, users who have more than a few
    /// get <c>TooManyOpen</c>.
    /// </remarks>
    public int BufferedMegabytes { get; set; } = 128;

    /// <summary>
    /// The rate limit for the messages and other changes that one user's clients send through this node. It is both the
    /// burst size and the number a minute: 1 to 1,000,000, or 0 for no limit.
    /// </summary>
    /// <remarks>
    /// A command beyond the limit is rejected with <c>Busy</c> and a time to wait, after which the client libraries
    /// retry it. The limit does not apply to server code. It does not count leaving a room, nor these actions in a
    /// conference: muting or removing a participant, moving a speaker to the audience, and locking or ending the
    /// conference.
    /// </remarks>
    public int UserMessages { get; set; }

    /// <summary>
    /// The rate limit for the messages that clients send to one room through this node, with the same meaning and range
    /// as <c>Limits:UserMessages</c>.
    /// </summary>
    public int RoomMessages { get; set; }
}
