using System.Threading.Channels;
using ActorCluster.Media;

namespace ActorCluster.Conferences;

/// <summary>
/// Reconciles the media relays from one other server, the origin, with the streams that this server's participants
/// want. Thread-safe.
/// </summary>
/// <remarks>
/// Each origin has its own loop, so that an origin that does not reply delays no other. One pass of the loop is a
/// <i>round</i>.
/// </remarks>
internal sealed class RelayLink
{
    /// <summary>
    /// The interval between rounds, each of which renews the relays. The origin ends relays that are not renewed for
    /// <see cref="RelayLeases.Duration"/>.
    /// </summary>
    public static readonly TimeSpan RenewEvery = TimeSpan.FromSeconds(1);

    private readonly Channel<bool> _wakeUps = Channel.CreateBounded<bool>(1);
    private readonly Lock _lock = new();
    private readonly HashSet<string> _keyFrames = new(StringComparer.Ordinal);
    private readonly string _room;
    private readonly long _origin;
    private readonly IRelayServer _server;
    private readonly IRelayPeers _peers;
    private TaskCompletionSource<bool> _nextRound = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile List<(MediaStream Stream, RelayTarget Target)> _relays = [];

    public RelayLink(string room, long origin, IRelayServer server, IRelayPeers peers)
    {
        _room = room;
        _origin = origin;
        _server = server;
        _peers = peers;
    }

    public int Count => _relays.Count;

    /// <summary>
    /// Triggers a round. The task completes after a round that began after this call, with whether that round
    /// succeeded.
    /// </summary>
    public Task<bool> ReconcileAsync()
    {
        lock (_lock)
        {
            _wakeUps.Writer.TryWrite(true);
            return _nextRound.Task;
        }
    }

    public void AskForKeyFrame(string source)
    {
        lock (_lock)
            _keyFrames.Add(source);
        _wakeUps.Writer.TryWrite(true);
    }

    /// <summary>Runs rounds until the link has ended.</summary>
    /// <param name="wanted">
    /// Returns the streams that participants here receive, each with whether its low simulcast resolution is enough for
    /// all of its receivers.
    /// </param>
    /// <param name="tryEnd">Called when no relay is left. If it returns true, the link has ended.</param>
    public async Task RunAsync(Func<IReadOnlyDictionary<MediaStream, bool>> wanted, Func<bool> tryEnd)
    {
        await using var renewals = new Timer(_ => _wakeUps.Writer.TryWrite(true), null, RenewEvery, RenewEvery);
        do
        {
            await _wakeUps.Reader.ReadAsync().ConfigureAwait(false);
            TaskCompletionSource<bool> round;
            List<string> keyFrames;
            lock (_lock)
            {
                round = _nextRound;
                _nextRound = new(TaskCreationOptions.RunContinuationsAsynchronously);
                keyFrames = [.. _keyFrames];
                _keyFrames.Clear();
            }

            round.SetResult(await TryRoundAsync(wanted(), keyFrames).ConfigureAwait(false));
        } while (Count > 0 || !tryEnd());
        _nextRound.SetResult(false);
    }

    private async Task<bool> TryRoundAsync(IReadOnlyDictionary<MediaStream, bool> wanted, List<string> keyFrames)
    {
        try
        {
            return await RunRoundAsync(wanted, keyFrames).ConfigureAwait(false);
        }
        catch (MediaException failure)
        {
            if (wanted.Count == 0)
                _relays = []; // The room is ending.
            else if (failure.Kind is MediaFailure.Refused or MediaFailure.Full)
                _peers.ReportFailure(_room, _origin, failure.Message);
            return false;
        }
    }

    /// <summary>
    /// Runs one round, and returns false if the origin did not reply. A new relay takes two calls. The origin's first
    /// reply describes the stream, this server prepares to receive it, and the second call tells the origin where to
    /// send it.
    /// </summary>
    private async Task<bool> RunRoundAsync(IReadOnlyDictionary<MediaStream, bool> wanted, List<string> keyFrames)
    {
        var call = new RelayCall(_room, _peers.Self, [.. wanted.Keys], TargetsFor(wanted), keyFrames);
        var reply = await AskAsync(call).ConfigureAwait(false);
        if (reply.Failure == MediaFailure.Unavailable && wanted.Count > 0)
            return false; // Keep the existing relays, which may still be flowing.

        var targets = await _server.ReceiveAsync(_room, _origin, reply.Sources).ConfigureAwait(false);
        _relays =
        [
            .. reply.Sources.Join(
                targets,
                source => source.Id,
                target => target.Source,
                (source, target) => (source.Stream, target)
            ),
        ];
        var next = call with { Targets = TargetsFor(wanted), KeyFrames = [] };
        if (next.Targets.Except(call.Targets).Any())
            await AskAsync(next).ConfigureAwait(false);
        return true;
    }

    private async Task<RelayReply> AskAsync(RelayCall call)
    {
        var reply = await _peers.AskAsync(_origin, call).ConfigureAwait(false);
        return reply.Failure is MediaFailure.Refused or MediaFailure.Full
            ? throw new MediaException(reply.Failure.Value, reply.Text)
            : reply;
    }

    private List<RelayTarget> TargetsFor(IReadOnlyDictionary<MediaStream, bool> wanted) =>
        [
            .. _relays
                .Where(relay => wanted.ContainsKey(relay.Stream))
                .Select(relay => relay.Target with { IsSmall = wanted[relay.Stream] }),
        ];
}
