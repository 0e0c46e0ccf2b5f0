using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;

namespace ActorCluster.Media.Janus;

/// <summary>The peer connection over which a participant receives.</summary>
/// <remarks>
/// Each stream has a <i>section</i>: an SDP media section, identified by its <c>mid</c>. A camera with simulcast is
/// sent in several resolutions, called layers. <i>Small</i> means the lowest layer, and to <i>resize</i> is to switch
/// layers.
/// </remarks>
internal sealed class JanusReceiver(JanusRoom room, string user, CandidateFilter candidates)
    : JanusPeer(room, user, MediaWay.Receiving, candidates)
{
    /// <summary>
    /// The delays, in milliseconds, before a layer switch is repeated. A switch needs a key frame from the sender.
    /// Janus asks for one only once, and Chromium ignores a request within 300 ms of the previous one.
    /// </summary>
    private static readonly int[] s_resizeRetryDelaysMs = [500, 1_000, 2_000];

    /// <summary>For each <c>mid</c>, whether Janus has reported that it forwards the lowest layer.</summary>
    private readonly ConcurrentDictionary<string, bool> _forwardsSmall = new(StringComparer.Ordinal);

    private bool _awaitsAnswer;
    private long _resizeVersion;

    /// <summary>
    /// For each simulcast section, whether the lowest layer was requested. Janus reuses sections that have ended, and a
    /// reused section keeps its old layer. So a layer is always requested for a section that is not listed here.
    /// </summary>
    private ImmutableDictionary<ReceivedSection, bool> _isSmallRequested = [];

    /// <summary>The sections that the participant receives while the connection exists.</summary>
    public ImmutableArray<ReceivedSection> Sections { get; private set; } = [];

    /// <summary>Sets the complete list of streams that the participant receives.</summary>
    /// <param name="wanted">Each stream with the node incarnation from which it comes; 0 for this server.</param>
    /// <param name="cancel">Stops the wait.</param>
    public async Task<MediaOffer> SubscribeAsync(
        IReadOnlyDictionary<MediaStream, long> wanted,
        CancellationToken cancel
    )
    {
        if (wanted.Count > MediaStream.ReceivedMax)
            throw MediaStream.TooMany(wanted.Count);
        var offer = new MediaOffer(null, IsNew: false, []);
        await RunExclusiveAsync(
                async () => offer = await UpdateSubscriptionAsync(wanted, cancel).ConfigureAwait(false),
                cancel
            )
            .ConfigureAwait(false);
        return offer;
    }

    /// <summary>Requests the lowest layer for these senders' cameras, and the highest for all others.</summary>
    /// <returns>The number of sections for which the lowest layer is now requested.</returns>
    public async Task<int> ChooseSmallAsync(IReadOnlyCollection<string> senders, CancellationToken cancel)
    {
        await RunExclusiveAsync(
                async () =>
                {
                    var wanted = Sections
                        .Where(IsSimulcast)
                        .ToImmutableDictionary(section => section, section => senders.Contains(section.Stream.Person));
                    var changed = wanted
                        .Except(_isSmallRequested)
                        .Select(section => (section.Key.Mid, section.Value))
                        .ToList();
                    if (Handle is { } handle && changed.Count > 0)
                    {
                        await handle.AskAsync(VideoRoom.Resize(changed), cancel).ConfigureAwait(false);
                        _ = RetryResizeAsync(handle, ++_resizeVersion);
                    }
                    _isSmallRequested = wanted;
                },
                cancel
            )
            .ConfigureAwait(false);
        return _isSmallRequested.Count(section => section.Value);
    }

    /// <summary>Handles a plugin event about this connection.</summary>
    public void OnEvent(JsonElement data)
    {
        if (data.Text("mid") is { } mid && data.Member("substream").ValueKind == JsonValueKind.Number)
            _forwardsSmall[mid] = data.Number("substream") == 0;
    }

    public Task AnswerAsync(string answer, CancellationToken cancel)
    {
        var sdp = SessionDescription.Read(answer, Candidates);
        return RunExclusiveAsync(
            async () =>
            {
                if (Handle is not { } handle || !_awaitsAnswer)
                    throw new MediaException(
                        MediaFailure.NotThere,
                        $"{User} has no pending offer to answer. Subscribe again to get a new offer."
                    );
                await handle.AskAsync(VideoRoom.Start(), "answer", sdp.Text, cancel).ConfigureAwait(false);
                _awaitsAnswer = false;
            },
            cancel
        );
    }

    private async Task<MediaOffer> UpdateSubscriptionAsync(
        IReadOnlyDictionary<MediaStream, long> wanted,
        CancellationToken cancel
    )
    {
        var chosen = wanted.Select(stream => SourceOf(stream.Key, stream.Value)).OfType<FeedStream>().ToList();
        if (chosen.Count == 0)
        {
            await EndAsync().ConfigureAwait(false);
            Sections = [];
            return CreateOffer(null, isNew: false);
        }

        // An unanswered offer would block all later ones, so the connection is replaced.
        if (Handle is not { } existing || _awaitsAnswer)
        {
            var joined = await BeginAsync(handle => handle.AskAsync(Room.Plugin.Subscribe(chosen), cancel), cancel)
                .ConfigureAwait(false);
            return ApplyReply(joined, joined.NewSdp(), isNew: true);
        }

        var removedMids = Sections
            .Where(section => !chosen.Contains(section.Source))
            .Select(section => section.Mid)
            .ToList();
        var added = chosen.Except(Sections.Select(section => section.Source)).ToList();
        if (removedMids.Count + added.Count == 0)
            return CreateOffer(null, isNew: false);
        var updated = await existing.AskAsync(VideoRoom.Update(added, removedMids), cancel).ConfigureAwait(false);
        return ApplyReply(updated, updated.Sdp, isNew: false);
    }

    private MediaOffer ApplyReply(JanusMessage reply, string? sdp, bool isNew)
    {
        if (sdp is not null)
            Sections = ReceivedSection.ReadAll(reply.Data);
        if (isNew)
        {
            _isSmallRequested = [];
            _forwardsSmall.Clear();
        }
        _awaitsAnswer = sdp is not null;
        return CreateOffer(sdp, isNew);
    }

    /// <summary>
    /// Repeats a layer switch that Janus has not carried out. A few retries are enough. If the sender is not sending
    /// that layer yet, no retry is needed, because a new layer starts with a key frame.
    /// </summary>
    private async Task RetryResizeAsync(JanusHandle handle, long version)
    {
        try
        {
            foreach (var pause in s_resizeRetryDelaysMs)
            {
                await Task.Delay(pause).ConfigureAwait(false);
                using var limit = new CancellationTokenSource(MediaTimes.CallMax);
                await RunExclusiveAsync(
                        () =>
                        {
                            var wrong = _isSmallRequested
                                .Select(section => (section.Key.Mid, IsSmall: section.Value))
                                .Where(section =>
                                    _forwardsSmall.TryGetValue(section.Mid, out var isSmall)
                                    && isSmall != section.IsSmall
                                )
                                .ToList();
                            var isCurrent = Handle == handle && version == _resizeVersion;
                            return isCurrent && wrong.Count > 0
                                ? handle.AskAsync(VideoRoom.Resize(wrong), limit.Token)
                                : Task.CompletedTask;
                        },
                        limit.Token
                    )
                    .ConfigureAwait(false);
            }
        }
        catch (Exception cause) when (cause is MediaException or OperationCanceledException)
        {
            // The connection has ended, and the browser opens another.
        }
    }

    /// <summary>
    /// Finds a stream in Janus; null if it is not available. After a sender reconnects, their streams are unavailable
    /// until the new connection delivers media, because the old connection is dead.
    /// </summary>
    private FeedStream? SourceOf(MediaStream stream, long origin)
    {
        if (origin != 0)
            return Room.Incoming.Find(stream, origin);
        return Room.Feeds.Streams.TryGetValue(stream, out var sent) && Room.Participants.IsCurrentFeed(sent.Feed)
            ? sent
            : null;
    }

    private bool IsSimulcast(ReceivedSection section) =>
        RemotePublisher.IsRemoteFeed(section.Source.Feed)
            ? Room.Incoming.IsSimulcast(section.Source)
            : Room.Participants.Find(section.Stream.Person)?.Sender.FormatOf(section.Stream.Kind).IsSimulcast == true;

    private MediaOffer CreateOffer(string? sdp, bool isNew) =>
        new(sdp, isNew, [.. Sections.Select(section => new MediaSection(section.Mid, section.Stream))]);
}
