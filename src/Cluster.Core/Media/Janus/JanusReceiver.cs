using System.Collections.Immutable;

namespace ActorCluster.Media.Janus;

/// <summary>The connection by which a person receives.</summary>
internal sealed class JanusReceiver(JanusRoom room, string person, Candidates candidates) : JanusEnd(room, person, MediaWay.Receiving, candidates)
{
    /// <summary>Streams that one person may choose. A browser's answer has up to 850 characters for each and must stay within <see cref="SessionDescription.CharactersMax"/>.</summary>
    public const int StreamsMax = 60;

    private bool _awaitsAnswer;

    /// <summary>The sections that carry a small picture. Janus begins each with the large one.</summary>
    private ImmutableHashSet<ReceivedSection> _small = [];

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
            var small = Sections.Where(section => senders.Contains(section.Stream.Person) && HasSizes(section.Stream)).ToImmutableHashSet();
            var changed = small.SymmetricExcept(_small).Select(section => (section.Mid, small.Contains(section))).ToList();
            if (Handle is { } handle && changed.Count > 0) await handle.AskAsync(VideoRoom.Resize(changed), cancel).ConfigureAwait(false);
            _small = small;
        }, cancel).ConfigureAwait(false);
        return _small.Count;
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
            _small = [];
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
        _small = isNew ? [] : _small.Intersect(Sections);
        _awaitsAnswer = sdp is not null;
        return Offer(sdp, isNew);
    }

    private bool HasSizes(MediaStream stream) => stream.Kind == MediaKind.Camera && Room.People.Find(stream.Person)?.Sender.IsSimulcast == true;

    private MediaOffer Offer(string? sdp, bool isNew) => new(sdp, isNew, [.. Sections.Select(s => new MediaSection(s.Mid, s.Stream))]);
}
