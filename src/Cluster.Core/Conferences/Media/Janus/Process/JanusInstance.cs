using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>
/// One run of Janus, from its start to its exit, with this node's connections to it. Its rooms and participants end
/// with it.
/// </summary>
internal sealed class JanusInstance : IAsyncDisposable
{
    private static readonly TimeSpan s_startTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_startPoll = TimeSpan.FromMilliseconds(20);

    private readonly ConcurrentDictionary<long, JanusRoom> _sessions = new();
    private readonly ILogger _log;
    private JanusProcess? _process;
    private JanusConnection? _client;
    private JanusConnection? _admin;

    private JanusInstance(JanusLocation location, ILogger log)
    {
        Location = location;
        _log = log;
    }

    public JanusLocation Location { get; }

    /// <summary>The process id; 0 if Janus was started externally.</summary>
    public int ProcessId => _process?.Id ?? 0;

    /// <summary>Completes with the reason when Janus can no longer be used. <see cref="StartAsync"/> sets it.</summary>
    public Task<string> Ended { get; private set; } = null!;

    /// <summary>Starts Janus, unless it is started externally, and connects to it.</summary>
    /// <exception cref="MediaException">Janus cannot be started, or does not accept connections.</exception>
    public static async Task<JanusInstance> StartAsync(
        MediaOptions options,
        string dataFolder,
        ILogger log,
        CancellationToken cancel
    )
    {
        var janus = new JanusInstance(JanusLocation.Of(options, dataFolder), log);
        try
        {
            if (janus.Location.Program.Length > 0)
            {
                janus.Location.PrepareFolder(options);
                janus._process = JanusProcess.Start(janus.Location, log);
            }
            janus._client = await janus
                .ConnectAsync(janus.Location.ClientSocket, JanusConnection.ClientProtocol, cancel)
                .ConfigureAwait(false);
            janus._admin = await janus
                .ConnectAsync(janus.Location.AdminSocket, JanusConnection.AdminProtocol, cancel)
                .ConfigureAwait(false);
            janus.Ended = janus.WaitForEndAsync();
            return janus;
        }
        catch
        {
            await janus.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Sends a request through the client socket. An error reply is thrown.</summary>
    /// <exception cref="MediaException">Janus rejected the request, or is gone.</exception>
    public async Task<JanusMessage> AskAsync(JanusRequest request, CancellationToken cancel) =>
        (await _client!.AskAsync(request, cancel).ConfigureAwait(false)).OrThrow();

    /// <summary>
    /// Sends a request to the VideoRoom plugin through the admin socket. An error reply is returned, not thrown.
    /// </summary>
    /// <exception cref="MediaException">Janus is gone.</exception>
    public Task<JanusMessage> AdministerAsync(JsonObject body, CancellationToken cancel) =>
        _admin!.AskAsync(JanusRequest.Administer(body), cancel);

    /// <summary>Routes the events of a Janus session to a room.</summary>
    public void Listen(long session, JanusRoom room) => _sessions[session] = room;

    public void Forget(long session) => _sessions.TryRemove(session, out _);

    public async ValueTask DisposeAsync()
    {
        if (_client is not null)
            await _client.DisposeAsync().ConfigureAwait(false);
        if (_admin is not null)
            await _admin.DisposeAsync().ConfigureAwait(false);
        if (_process is not null)
            await _process.DisposeAsync().ConfigureAwait(false);
    }

    private async Task<JanusConnection> ConnectAsync(string socket, string protocol, CancellationToken cancel)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        limit.CancelAfter(s_startTimeout);
        while (true)
        {
            try
            {
                return await JanusConnection
                    .OpenAsync(socket, protocol, Location.Secret, OnEvent, _log, limit.Token)
                    .ConfigureAwait(false);
            }
            catch (Exception cause)
                when (cause
                        is WebSocketException
                            or HttpRequestException
                            or SocketException
                            or IOException
                            or OperationCanceledException
                )
            {
                if (_process?.Ended is { IsCompleted: true } ended)
                    throw new MediaException(MediaFailure.Unavailable, await ended.ConfigureAwait(false));
                cancel.ThrowIfCancellationRequested();
                if (_process is null || limit.IsCancellationRequested)
                    throw new MediaException(
                        MediaFailure.Unavailable,
                        $"Cannot connect to Janus at {socket}: {cause.Message}",
                        cause
                    );
                await Task.Delay(s_startPoll, cancel).ConfigureAwait(false);
            }
        }
    }

    private async Task<string> WaitForEndAsync()
    {
        await Task.WhenAny(_client!.Ended, _admin!.Ended).ConfigureAwait(false);
        if (_process is null)
            return "Janus closed the connection.";

        // Wait briefly for the process to exit, because its exit code and output explain more. If it keeps running, it
        // is still unusable without its sockets.
        var first = await Task.WhenAny(_process.Ended, Task.Delay(TimeSpan.FromMilliseconds(200)))
            .ConfigureAwait(false);
        return first == _process.Ended ? await _process.Ended.ConfigureAwait(false) : "Janus closed the connection.";
    }

    private void OnEvent(JanusMessage message)
    {
        if (_sessions.TryGetValue(message.Session, out var room))
            room.OnEvent(message);
        else
            _log.IgnoredMessage("an event of an unknown session");
    }
}
