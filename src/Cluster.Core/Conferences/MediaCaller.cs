using System.Collections.Immutable;
using ActorCluster.Entities;
using ActorCluster.Media;
using ActorCluster.Membership;
using ActorCluster.Rooms;
using Akka.Actor;

namespace ActorCluster.Conferences;

/// <summary>Carries what people ask of media servers to the node over which their conference goes. Thread-safe.</summary>
internal interface IMediaCalls
{
    /// <summary>Carries a request; never throws. Only people who are in the conference are heard, and only for the media of its plan.</summary>
    Task<MediaReply> CallAsync(string conference, string person, MediaRequest request);

    /// <summary>Servers by which a person's browser finds its way.</summary>
    ImmutableArray<IceServer> IceServersFor(string person);
}

/// <inheritdoc />
internal sealed class MediaCaller(NodeState node, MediaOptions options, IRoomHost host, TimeProvider time) : IMediaCalls
{
    private static readonly TimeSpan AnswerWithin = MediaTimes.CallMax + TimeSpan.FromSeconds(1);

    public ImmutableArray<IceServer> IceServersFor(string person) => IceServer.For(options, person, time.GetUtcNow());

    public async Task<MediaReply> CallAsync(string conference, string person, MediaRequest request)
    {
        try
        {
            var standing = await host.MembershipAsync(ConferenceKey.Of(conference), person, withState: true).ConfigureAwait(false);
            if (standing.JoinedSeq == 0 || standing.Conference is not { } state) return MediaReply.Failed(MediaFailure.Refused, $"You are not in conference {conference}; join it first.");
            if (request is MediaRequest.Publish publish && publish.Kinds.Any(kind => (Of(kind) & ~state.Plan.Media) != 0)) return MediaReply.Failed(MediaFailure.Refused, $"Conference {conference} is not for such media.");
            if (state.Media.Life == 0) return MediaReply.Failed(MediaFailure.Unavailable, state.Media.Reason is { Length: > 0 } why ? $"No node carries this conference: {why}" : "A node is being chosen for this conference, or none has a media server (Cluster:Media:Janus). Ask again.");
            if (node.AddressOf(state.Media.Life) is not { } address) return MediaReply.Failed(MediaFailure.Unavailable, $"Node {state.Media.Node} is gone, and another one is being chosen. Ask again.");
            return await node.System!.ActorSelection($"{address}/user/{MediaKeeperActor.Name}").Ask<MediaReply>(new MediaCall(conference, person, standing.JoinedSeq, request), AnswerWithin).ConfigureAwait(false);
        }
        catch (HostException failure)
        {
            return MediaReply.Failed(MediaFailure.Unavailable, failure.Message);
        }
        catch (AskTimeoutException)
        {
            return MediaReply.Failed(MediaFailure.Unavailable, $"The media server gave no answer within {AnswerWithin.TotalSeconds} s. Ask again.");
        }
    }

    private static MediaKinds Of(MediaKind kind) => kind switch
    {
        MediaKind.Audio => MediaKinds.Audio,
        MediaKind.Camera => MediaKinds.Camera,
        _ => MediaKinds.Screen,
    };
}
