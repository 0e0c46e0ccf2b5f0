using System.Collections.Concurrent;
using ActorCluster.Media;

namespace ActorCluster.Conferences;

/// <summary>
/// The participants' connections in one media room. It executes their requests as far as the conference's state allows.
/// Thread-safe.
/// </summary>
/// <param name="name">The conference's name.</param>
/// <param name="incarnationId">The id of this node's incarnation.</param>
/// <param name="server">This node's media server.</param>
/// <param name="conference">The conference's state, with each participant's rights and server.</param>
/// <param name="relays">Obtains streams from other servers; null if this server has no media relays.</param>
internal sealed class RoomConnections(
    string name,
    long incarnationId,
    IMediaServer server,
    ConferenceReplica conference,
    RelayDemand? relays
)
{
    /// <summary>
    /// The participants who receive streams, each with the number of cameras that they receive as small pictures (in
    /// the low simulcast resolution).
    /// </summary>
    private readonly ConcurrentDictionary<string, int> _receiving = new(StringComparer.Ordinal);

    /// <summary>The set of participants who use this server. The values have no meaning.</summary>
    private readonly ConcurrentDictionary<string, bool> _served = new(StringComparer.Ordinal);

    /// <summary>The number of participants who have made a request and have not been removed since.</summary>
    public int Count => _served.Count;

    public bool HasReceivers => !_receiving.IsEmpty;

    public int SmallPictures => _receiving.Values.Sum();

    public bool Serves(string user) => _served.ContainsKey(user);

    /// <exception cref="MediaException">The request failed.</exception>
    public async Task<MediaReply> CallAsync(MediaCall call)
    {
        _served[call.User] = true;
        var reply = await ExecuteAsync(call.User, call.Request).ConfigureAwait(false);

        // The user may have been removed or taken off the stage while the request ran. The request may then have
        // reopened the connection that was closed for that reason, so check again.
        var participant = conference.Read(state => state.GetOrBlank(call.User));
        if (participant.Status != ParticipantStatus.Here)
        {
            await RemoveAsync(call.User).ConfigureAwait(false);

            // A closed replica gets no more events, so it may not know a user who has just joined.
            throw conference.IsClosed
                ? new MediaException(
                    MediaFailure.NotThere,
                    $"The media room of conference {name} is ending; try again."
                )
                : new MediaException(MediaFailure.Refused, $"You are not in conference {name} any more.");
        }

        return call.Request is MediaRequest.Publish && await StopUnlessOnStageAsync(call.User).ConfigureAwait(false)
            ? MediaReply.NotOnStage
            : reply;
    }

    public Task RemoveAsync(string user)
    {
        _served.TryRemove(user, out _);
        StopReceiving(user);
        return MediaAttempt.TryAsync(() => server.RemoveAsync(name, user));
    }

    public void StopReceiving(string user)
    {
        _receiving.TryRemove(user, out _);
        relays?.Forget(user);
    }

    public Task MuteAsync(string user, bool isMuted) =>
        MediaAttempt.TryAsync(() => server.MuteAsync(name, new MediaStream(user, MediaKind.Audio), isMuted));

    /// <summary>
    /// Stops a participant's streams if they are in a webinar's audience. Returns true if they may not send.
    /// </summary>
    public async Task<bool> StopUnlessOnStageAsync(string user)
    {
        if (conference.Read(state => Webinar.MaySend(state.Plan, state.GetOrBlank(user))))
            return false;
        if (Serves(user))
            await MediaAttempt.TryAsync(() => server.StopAsync(name, user)).ConfigureAwait(false);
        return true;
    }

    private async Task<MediaReply> ExecuteAsync(string user, MediaRequest request)
    {
        switch (request)
        {
            case MediaRequest.Publish publish:
                var answer = await server.PublishAsync(name, user, publish.Offer, publish.Kinds).ConfigureAwait(false);
                if (conference.Read(state => state.GetOrBlank(user).IsMuted))
                    await MuteAsync(user, isMuted: true).ConfigureAwait(false);
                return new MediaReply(answer);
            case MediaRequest.Subscribe subscribe:
                var offer = await SubscribeAsync(user, subscribe).ConfigureAwait(false);
                if (offer.Sections.IsEmpty)
                    _receiving.TryRemove(user, out _);
                else
                    _receiving[user] = await server.ChooseSmallAsync(name, user, subscribe.Small).ConfigureAwait(false);
                return new MediaReply(offer.Sdp) { IsNew = offer.IsNew, Sections = offer.Sections };
            case MediaRequest.Answer clientAnswer:
                await server.AnswerAsync(name, user, clientAnswer.Sdp).ConfigureAwait(false);
                return new MediaReply();
            case MediaRequest.Candidates candidates:
                await server.AddCandidatesAsync(name, user, candidates.Way, candidates.Found).ConfigureAwait(false);
                return new MediaReply();
            default:
                await server.StopAsync(name, user).ConfigureAwait(false);
                return new MediaReply();
        }
    }

    private Task<MediaOffer> SubscribeAsync(string user, MediaRequest.Subscribe subscribe)
    {
        if (
            relays is not null
            && conference.Read(state => state.Media.HasRelays ? OriginsOf(subscribe.Streams, state) : null)
                is { } origins
        )
            return relays.SubscribeAsync(user, origins, subscribe.Small);
        relays?.Forget(user);
        return server.SubscribeAsync(name, user, subscribe.Streams);
    }

    /// <summary>
    /// Returns the node incarnation from which each stream comes, with 0 for this node. A stream whose sender has no
    /// server is left out, like a stream that is not being sent.
    /// </summary>
    private Dictionary<MediaStream, long> OriginsOf(IEnumerable<MediaStream> streams, Conference state) =>
        streams
            .Distinct()
            .Select(stream => (Stream: stream, Origin: state.ServerOf(stream.Person)?.IncarnationId ?? 0))
            .Where(sent => sent.Origin != 0)
            .ToDictionary(sent => sent.Stream, sent => sent.Origin == incarnationId ? 0 : sent.Origin);
}
