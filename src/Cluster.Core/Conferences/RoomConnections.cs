using System.Collections.Concurrent;
using ActorCluster.Media;

namespace ActorCluster.Conferences;

/// <summary>The participants' connections in one media room: carries out their requests as the conference allows. Thread-safe.</summary>
/// <param name="name">Of the conference.</param>
/// <param name="life">Of this node.</param>
/// <param name="server">Has the room.</param>
/// <param name="conference">Says who may do what, and on which server each sender is.</param>
/// <param name="relays">Null if the server has none.</param>
internal sealed class RoomConnections(
    string name,
    long life,
    IMediaServer server,
    ConferenceCopy conference,
    RelayDemand? relays
)
{
    /// <summary>Those who receive, each with the number of their small pictures.</summary>
    private readonly ConcurrentDictionary<string, int> _receiving = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, bool> _served = new(StringComparer.Ordinal);

    /// <summary>Those who have made a request, and were not removed since.</summary>
    public int Count => _served.Count;

    public bool HasReceivers => !_receiving.IsEmpty;

    public int SmallPictures => _receiving.Values.Sum();

    public bool Serves(string person) => _served.ContainsKey(person);

    /// <exception cref="MediaException">It was not done.</exception>
    public async Task<MediaReply> CallAsync(MediaCall call)
    {
        _served[call.Person] = true;
        var reply = await PassAsync(call.Person, call.Request).ConfigureAwait(false);

        // They may have been removed or sent off the stage while the request was on its way, and it would undo that.
        var person = conference.Read(known => known.Of(call.Person));
        if (person.Standing != PersonStanding.Here)
        {
            await RemoveAsync(call.Person).ConfigureAwait(false);
            throw conference.IsClosed // Then it may not know a newcomer.
                ? new MediaException(
                    MediaFailure.NotThere,
                    $"The media room of conference {name} is ending; ask again."
                )
                : new MediaException(MediaFailure.Refused, $"You are not in conference {name} any more.");
        }

        return call.Request is MediaRequest.Publish && await StopUnlessOnStageAsync(call.Person).ConfigureAwait(false)
            ? MediaReply.NotOnStage
            : reply;
    }

    public Task RemoveAsync(string person)
    {
        _served.TryRemove(person, out _);
        StopReceiving(person);
        return MediaAttempt.TryAsync(() => server.RemoveAsync(name, person));
    }

    public void StopReceiving(string person)
    {
        _receiving.TryRemove(person, out _);
        relays?.Forget(person);
    }

    public Task MuteAsync(string person, bool isMuted) =>
        MediaAttempt.TryAsync(() => server.MuteAsync(name, new MediaStream(person, MediaKind.Audio), isMuted));

    /// <summary>True if the participant may not send.</summary>
    public async Task<bool> StopUnlessOnStageAsync(string person)
    {
        if (conference.Read(known => Webinar.MaySend(known.Plan, known.Of(person))))
            return false;
        if (Serves(person))
            await MediaAttempt.TryAsync(() => server.StopAsync(name, person)).ConfigureAwait(false);
        return true;
    }

    private async Task<MediaReply> PassAsync(string person, MediaRequest request)
    {
        switch (request)
        {
            case MediaRequest.Publish publish:
                var answer = await server
                    .PublishAsync(name, person, publish.Offer, publish.Kinds)
                    .ConfigureAwait(false);
                if (conference.Read(known => known.Of(person).IsMuted))
                    await MuteAsync(person, isMuted: true).ConfigureAwait(false);
                return new MediaReply(answer);
            case MediaRequest.Subscribe subscribe:
                var offer = await SubscribeAsync(person, subscribe).ConfigureAwait(false);
                if (offer.Sections.IsEmpty)
                    _receiving.TryRemove(person, out _);
                else
                    _receiving[person] = await server
                        .ChooseSmallAsync(name, person, subscribe.Small)
                        .ConfigureAwait(false);
                return new MediaReply(offer.Sdp) { IsNew = offer.IsNew, Sections = offer.Sections };
            case MediaRequest.Answer given:
                await server.AnswerAsync(name, person, given.Sdp).ConfigureAwait(false);
                return new MediaReply();
            case MediaRequest.Candidates candidates:
                await server.AddCandidatesAsync(name, person, candidates.Way, candidates.Found).ConfigureAwait(false);
                return new MediaReply();
            default:
                await server.StopAsync(name, person).ConfigureAwait(false);
                return new MediaReply();
        }
    }

    private Task<MediaOffer> SubscribeAsync(string person, MediaRequest.Subscribe subscribe)
    {
        if (
            relays is not null
            && conference.Read(known => known.Media.HasRelays ? OriginsOf(subscribe.Streams, known) : null)
                is { } origins
        )
            return relays.SubscribeAsync(person, origins, subscribe.Small);
        relays?.Forget(person);
        return server.SubscribeAsync(name, person, subscribe.Streams);
    }

    /// <summary>A sender without a server is left out, like a stream that nobody sends.</summary>
    private Dictionary<MediaStream, long> OriginsOf(IEnumerable<MediaStream> streams, Conference known) =>
        streams
            .Distinct()
            .Select(stream => (Stream: stream, Origin: known.ServerOf(stream.Person)?.Life ?? 0))
            .Where(sent => sent.Origin != 0)
            .ToDictionary(sent => sent.Stream, sent => sent.Origin == life ? 0 : sent.Origin);
}
