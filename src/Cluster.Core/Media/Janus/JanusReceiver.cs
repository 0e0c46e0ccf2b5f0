using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;

namespace ActorCluster.Media.Janus;

/// <summary>The connection by which a person receives.</summary>
internal sealed class JanusReceiver(JanusRoom room, string person, Candidates candidates)
    : JanusEnd(room, person, MediaWay.Receiving, candidates)
{
    /// <summary>Janus asks the sender for a key frame once, and Chromium ignores a request within 300 ms of the one before.</summary>
    private static readonly int[] s_askAgainAfterMs = [500, 1_000, 2_000];

    /// <summary>By <c>mid</c>: whether Janus forwards the small picture, as it has reported.</summary>
    private readonly ConcurrentDictionary<string, bool> _forwardsSmall = new(StringComparer.Ordinal);

    private bool _awaitsAnswer;
    private long _choices;

    /// <summary>Whether a section was told to be small. A new one is always told, because Janus reuses sections that have ended.</summary>
    private ImmutableDictionary<ReceivedSection, bool> _isSmall = [];

    /// <summary>What is sent to him while he has a connection.</summary>
    public ImmutableArray<ReceivedSection> Sections { get; private set; } = [];

    /// <param name="wanted">Each stream with the server from which it comes; 0 for this one.</param>
    /// <param name="cancel">Stops the wait.</param>
    public async Task<MediaOffer> SubscribeAsync(
        IReadOnlyDictionary<MediaStream, long> wanted,
        CancellationToken cancel
    )
    {
        if (wanted.Count > MediaStream.ReceivedMax)
            throw MediaStream.TooMany(wanted.Count);
        var offer = new MediaOffer(null, IsNew: false, []);
        await InTurnAsync(async () => offer = await ChooseAsync(wanted, cancel).ConfigureAwait(false), cancel)
            .ConfigureAwait(false);
        return offer;
    }

    /// <returns>How many sections carry a small picture now.</returns>
    public async Task<int> ChooseSmallAsync(IReadOnlyCollection<string> senders, CancellationToken cancel)
    {
        await InTurnAsync(
                async () =>
                {
                    var wanted = Sections
                        .Where(HasSizes)
                        .ToImmutableDictionary(section => section, section => senders.Contains(section.Stream.Person));
                    var changed = wanted.Except(_isSmall).Select(section => (section.Key.Mid, section.Value)).ToList();
                    if (Handle is { } handle && changed.Count > 0)
                    {
                        await handle.AskAsync(VideoRoom.Resize(changed), cancel).ConfigureAwait(false);
                        _ = InsistAsync(handle, ++_choices);
                    }
                    _isSmall = wanted;
                },
                cancel
            )
            .ConfigureAwait(false);
        return _isSmall.Count(section => section.Value);
    }

    /// <summary>An event of the plugin about this connection.</summary>
    public void Hear(JsonElement told)
    {
        if (told.Text("mid") is { } mid && told.Member("substream").ValueKind == JsonValueKind.Number)
            _forwardsSmall[mid] = told.Number("substream") == 0;
    }

    public Task AnswerAsync(string answer, CancellationToken cancel)
    {
        var sdp = SessionDescription.Read(answer, Candidates);
        return InTurnAsync(
            async () =>
            {
                if (Handle is not { } handle || !_awaitsAnswer)
                    throw new MediaException(
                        MediaFailure.NotThere,
                        $"No offer awaits an answer of {Person}. Choose streams again to get one."
                    );
                await handle.AskAsync(VideoRoom.Start(), "answer", sdp.Text, cancel).ConfigureAwait(false);
                _awaitsAnswer = false;
            },
            cancel
        );
    }

    private async Task<MediaOffer> ChooseAsync(IReadOnlyDictionary<MediaStream, long> wanted, CancellationToken cancel)
    {
        var chosen = wanted.Select(stream => SourceOf(stream.Key, stream.Value)).OfType<FeedStream>().ToList();
        if (chosen.Count == 0)
        {
            await EndAsync().ConfigureAwait(false);
            Sections = [];
            return Offer(null, isNew: false);
        }

        // An offer that nobody answered would hold up all that follow, so the connection begins anew.
        if (Handle is not { } known || _awaitsAnswer)
        {
            var begun = await BeginAsync(handle => handle.AskAsync(Room.Plugin.Subscribe(chosen), cancel), cancel)
                .ConfigureAwait(false);
            return Take(begun, begun.NewSdp(), isNew: true);
        }

        var less = Sections.Where(s => !chosen.Contains(s.Source)).Select(s => s.Mid).ToList();
        var more = chosen.Except(Sections.Select(s => s.Source)).ToList();
        if (less.Count + more.Count == 0)
            return Offer(null, isNew: false);
        var updated = await known.AskAsync(VideoRoom.Update(more, less), cancel).ConfigureAwait(false);
        return Take(updated, updated.Sdp, isNew: false);
    }

    private MediaOffer Take(JanusMessage told, string? sdp, bool isNew)
    {
        if (sdp is not null)
            Sections = ReceivedSection.ReadAll(told.Data);
        if (isNew)
        {
            _isSmall = [];
            _forwardsSmall.Clear();
        }
        _awaitsAnswer = sdp is not null;
        return Offer(sdp, isNew);
    }

    /// <summary>Repeats a choice of sizes that has had no effect. A size that the sender takes up later begins with a key frame.</summary>
    private async Task InsistAsync(JanusHandle handle, long choice)
    {
        try
        {
            foreach (var pause in s_askAgainAfterMs)
            {
                await Task.Delay(pause).ConfigureAwait(false);
                using var limit = new CancellationTokenSource(MediaTimes.CallMax);
                await InTurnAsync(
                        () =>
                        {
                            var wrong = _isSmall
                                .Select(section => (section.Key.Mid, IsSmall: section.Value))
                                .Where(section =>
                                    _forwardsSmall.TryGetValue(section.Mid, out var isSmall)
                                    && isSmall != section.IsSmall
                                )
                                .ToList();
                            var isCurrent = Handle == handle && choice == _choices;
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
            // The connection has ended, and the browser makes another.
        }
    }

    /// <summary>A sender with a new connection is left out until that one flows, because the former one never will again.</summary>
    private FeedStream? SourceOf(MediaStream stream, long origin) =>
        origin != 0 ? Room.Incoming.Find(stream, origin)
        : Room.Feeds.Streams.TryGetValue(stream, out var sent) && Room.People.Has(sent.Feed) ? sent
        : null;

    private bool HasSizes(ReceivedSection section) =>
        RemotePublisher.Is(section.Source.Feed)
            ? Room.Incoming.IsSimulcast(section.Source)
            : Room.People.Find(section.Stream.Person)?.Sender.FormatOf(section.Stream.Kind).IsSimulcast == true;

    private MediaOffer Offer(string? sdp, bool isNew) =>
        new(sdp, isNew, [.. Sections.Select(s => new MediaSection(s.Mid, s.Stream))]);
}
