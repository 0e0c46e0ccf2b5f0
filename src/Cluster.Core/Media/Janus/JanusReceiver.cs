using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Text.Json;

namespace ActorCluster.Media.Janus;

/// <summary>The connection by which a person receives.</summary>
internal sealed class JanusReceiver(JanusRoom room, string person, Candidates candidates) : JanusEnd(room, person, MediaWay.Receiving, candidates)
{
    /// <summary>Streams that one person may choose. A browser's answer has up to 850 characters for each and must stay within <see cref="SessionDescription.CharactersMax"/>.</summary>
    public const int StreamsMax = 60;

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

    public async Task<MediaOffer> SubscribeAsync(IReadOnlyCollection<MediaStream> wanted, CancellationToken cancel)
    {
        if (wanted.Count > StreamsMax) throw new MediaException(MediaFailure.Refused, $"{wanted.Count} streams were chosen; {StreamsMax} are allowed. Leave out those that are not shown.");
        var offer = new MediaOffer(null, IsNew: false, []);
        await InTurnAsync(async () => offer = await ChooseAsync(wanted, cancel).ConfigureAwait(false), cancel).ConfigureAwait(false);
        return offer;
    }

    /// <returns>How many sections carry a small picture now.</returns>
    public async Task<int> ChooseSmallAsync(IReadOnlyCollection<string> senders, CancellationToken cancel)
    {
        await InTurnAsync(async () =>
        {
            var wanted = Sections.Where(section => HasSizes(section.Stream))
                .ToImmutableDictionary(section => section, section => senders.Contains(section.Stream.Person));
            var changed = wanted.Except(_isSmall).Select(section => (section.Key.Mid, section.Value)).ToList();
            if (Handle is { } handle && changed.Count > 0)
            {
                await handle.AskAsync(VideoRoom.Resize(changed), cancel).ConfigureAwait(false);
                _ = InsistAsync(handle, ++_choices);
            }
            _isSmall = wanted;
        }, cancel).ConfigureAwait(false);
        return _isSmall.Count(section => section.Value);
    }

    /// <summary>An event of the plugin about this connection.</summary>
    public void Hear(JsonElement told)
    {
        if (told.Text("mid") is { } mid && told.Member("substream").ValueKind == JsonValueKind.Number) _forwardsSmall[mid] = told.Number("substream") == 0;
    }

    public Task AnswerAsync(string answer, CancellationToken cancel)
    {
        var sdp = SessionDescription.Read(answer, Candidates);
        return InTurnAsync(async () =>
        {
            if (Handle is not { } handle || !_awaitsAnswer) throw new MediaException(MediaFailure.NotThere, $"No offer awaits an answer of {Person}. Choose streams again to get one.");
            await handle.AskAsync(VideoRoom.Start(), "answer", sdp.Text, cancel).ConfigureAwait(false);
            _awaitsAnswer = false;
        }, cancel);
    }

    private async Task<MediaOffer> ChooseAsync(IReadOnlyCollection<MediaStream> wanted, CancellationToken cancel)
    {
        var sent = Room.Feeds.Streams;
        // Who sends by a new connection is left out until his stream flows: the former one never will again.
        var chosen = wanted.Distinct().Where(sent.ContainsKey).Select(s => sent[s]).Where(s => Room.People.Has(s.Feed)).ToList();
        if (chosen.Count == 0)
        {
            await EndAsync().ConfigureAwait(false);
            Sections = [];
            return Offer(null, isNew: false);
        }

        // An offer that nobody answered would hold up all that follow, so the connection begins anew.
        if (Handle is not { } known || _awaitsAnswer)
        {
            var begun = await BeginAsync(handle => handle.AskAsync(Room.Plugin.Subscribe(chosen), cancel), cancel).ConfigureAwait(false);
            return Take(begun, begun.NewSdp(), isNew: true);
        }

        var less = Sections.Where(s => !chosen.Contains(s.Source)).Select(s => s.Mid).ToList();
        var more = chosen.Except(Sections.Select(s => s.Source)).ToList();
        if (less.Count + more.Count == 0) return Offer(null, isNew: false);
        var updated = await known.AskAsync(VideoRoom.Update(more, less), cancel).ConfigureAwait(false);
        return Take(updated, updated.Sdp, isNew: false);
    }

    private MediaOffer Take(JanusMessage told, string? sdp, bool isNew)
    {
        if (sdp is not null) Sections = ReceivedSection.ReadAll(told.Data);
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
                await InTurnAsync(() =>
                {
                    var wrong = _isSmall.Select(section => (section.Key.Mid, IsSmall: section.Value))
                        .Where(section => _forwardsSmall.TryGetValue(section.Mid, out var isSmall) && isSmall != section.IsSmall).ToList();
                    var isCurrent = Handle == handle && choice == _choices;
                    return isCurrent && wrong.Count > 0 ? handle.AskAsync(VideoRoom.Resize(wrong), limit.Token) : Task.CompletedTask;
                }, limit.Token).ConfigureAwait(false);
            }
        }
        catch (Exception cause) when (cause is MediaException or OperationCanceledException)
        {
            // The connection has ended, and the browser makes another.
        }
    }

    private bool HasSizes(MediaStream stream) => stream.Kind == MediaKind.Camera && Room.People.Find(stream.Person)?.Sender.IsSimulcast == true;

    private MediaOffer Offer(string? sdp, bool isNew) => new(sdp, isNew, [.. Sections.Select(s => new MediaSection(s.Mid, s.Stream))]);
}
