using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text.Json.Nodes;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>Janus from its start to its end, with our connections to it. Rooms and people live no longer.</summary>
internal sealed class JanusLife : IAsyncDisposable
{
    private static readonly TimeSpan s_startMax = TimeSpan.FromSeconds(10),
        s_startPoll = TimeSpan.FromMilliseconds(20);

    private readonly ConcurrentDictionary<long, JanusRoom> _sessions = new();
    private readonly ILogger _log;
    private JanusProcess? _process;
    private JanusConnection? _client,
        _admin;

    private JanusLife(JanusPlace place, ILogger log) => (Place, _log) = (place, log);

    public JanusPlace Place { get; }

    /// <summary>0 where somebody else started it.</summary>
    public int Process => _process?.Id ?? 0;

    /// <summary>Completes with the reason when it can be used no more.</summary>
    public Task<string> Ended { get; private set; } = null!;

    /// <exception cref="MediaException">It does not serve.</exception>
    public static async Task<JanusLife> BeginAsync(
        MediaOptions options,
        string data,
        ILogger log,
        CancellationToken cancel
    )
    {
        var life = new JanusLife(JanusPlace.Of(options, data), log);
        try
        {
            if (life.Place.Program.Length > 0)
            {
                life.Place.Furnish(options);
                life._process = JanusProcess.Start(life.Place, log);
            }
            life._client = await life.ConnectAsync(life.Place.ClientSocket, JanusConnection.ClientProtocol, cancel)
                .ConfigureAwait(false);
            life._admin = await life.ConnectAsync(life.Place.AdminSocket, JanusConnection.AdminProtocol, cancel)
                .ConfigureAwait(false);
            life.Ended = life.EndAsync();
            return life;
        }
        catch
        {
            await life.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Asks in a session.</summary>
    /// <exception cref="MediaException">Janus refuses, or is gone.</exception>
    public async Task<JanusMessage> AskAsync(JanusRequest request, CancellationToken cancel) =>
        (await _client!.AskAsync(request, cancel).ConfigureAwait(false)).OrThrow();

    /// <summary>Asks the VideoRoom plugin as its administrator. Errors are returned.</summary>
    /// <exception cref="MediaException">Janus is gone.</exception>
    public Task<JanusMessage> AdministerAsync(JsonObject body, CancellationToken cancel) =>
        _admin!.AskAsync(JanusRequest.Administer(body), cancel);

    /// <summary>What happens in the session is told to the room.</summary>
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
        limit.CancelAfter(s_startMax);
        while (true)
        {
            try
            {
                return await JanusConnection
                    .OpenAsync(socket, protocol, Place.Secret, Hear, _log, limit.Token)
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
                        $"Janus does not serve at {socket}: {cause.Message}",
                        cause
                    );
                await Task.Delay(s_startPoll, cancel).ConfigureAwait(false);
            }
        }
    }

    private async Task<string> EndAsync()
    {
        await Task.WhenAny(_client!.Ended, _admin!.Ended).ConfigureAwait(false);
        if (_process is null)
            return "Janus closed the connection.";
        // The process says best why; one that only closed its socket is of no use either.
        var first = await Task.WhenAny(_process.Ended, Task.Delay(TimeSpan.FromMilliseconds(200)))
            .ConfigureAwait(false);
        return first == _process.Ended ? await _process.Ended.ConfigureAwait(false) : "Janus closed the connection.";
    }

    private void Hear(JanusMessage message)
    {
        if (_sessions.TryGetValue(message.Session, out var room))
            room.Hear(message);
        else
            _log.Nonsense("an event of a session that is not there");
    }
}
