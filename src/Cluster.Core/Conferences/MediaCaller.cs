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
/// <remarks>A participant counts as being in the zone of the node through which they first use audio or video.</remarks>
internal sealed class MediaCaller(
    NodeState node,
    MediaOptions options,
    IRoomHost host,
    Action<IEntityMessage> tell,
    TimeProvider time
) : IMediaCalls
{
    private static readonly TimeSpan AnswerWithin = MediaTimes.CallMax + TimeSpan.FromSeconds(1);

    /// <summary>The pauses in which a call waits for the participant to be assigned to a server.</summary>
    private static readonly int[] s_pausesMs = [15, 30, 60, 120, 250, 500];

    private static readonly MediaReply s_beingChosen = MediaReply.Failed(
        MediaFailure.Unavailable,
        "A node is being chosen for this conference, or none has a media server (Cluster:Media:Janus). Ask again."
    );

    public ImmutableArray<IceServer> IceServersFor(string person) => IceServer.For(options, person, time.GetUtcNow());

    public async Task<MediaReply> CallAsync(string conference, string person, MediaRequest request)
    {
        try
        {
            var key = ConferenceKey.Of(conference);
            for (var tries = 0; ; tries++)
            {
                var standing = await host.OwnStateAsync(key, person).ConfigureAwait(false);
                if (standing.JoinedSeq == 0 || standing.Conference is not { } state)
                    return MediaReply.Failed(
                        MediaFailure.Refused,
                        $"You are not in conference {conference}; join it first."
                    );
                if (WhyNot(conference, state, person, request) is { } rejection)
                    return rejection;
                if (state.ServerOf(person) is { } server)
                    return await AskAsync(
                            server,
                            new MediaCall(conference, person, standing.JoinedSeq, request) { Head = standing.Head }
                        )
                        .ConfigureAwait(false);
                if (tries == s_pausesMs.Length)
                    return s_beingChosen;
                tell(new ServerWanted(key, person, node.Membership?.Self.Zone ?? ""));
                await Task.Delay(s_pausesMs[tries]).ConfigureAwait(false);
            }
        }
        catch (HostException failure)
        {
            return MediaReply.Failed(MediaFailure.Unavailable, failure.Message);
        }
        catch (AskTimeoutException)
        {
            return MediaReply.Failed(
                MediaFailure.Unavailable,
                $"The media server gave no answer within {AnswerWithin.TotalSeconds} s. Ask again."
            );
        }
    }

    private static MediaReply? WhyNot(string conference, ConferenceState state, string person, MediaRequest request) =>
        request switch
        {
            MediaRequest.Publish publish when publish.Kinds.Any(kind => (Of(kind) & ~state.Plan.Media) != 0) =>
                MediaReply.Failed(MediaFailure.Refused, $"Conference {conference} is not for such media."),
            MediaRequest.Publish when !Webinar.MaySend(state.Plan, state.Find(person) ?? new Person(person)) =>
                MediaReply.NotOnStage,
            _ when state.Media is { Life: 0, Reason: { Length: > 0 } why } => MediaReply.Failed(
                MediaFailure.Unavailable,
                $"No node carries this conference: {why}"
            ),
            _ when state.ServerOf(person) is { Life: 0, Reason: var why } => why.Length > 0
                ? MediaReply.Failed(MediaFailure.Full, $"There is no room for your audio and video: {why}.")
                : s_beingChosen,
            _ => null,
        };

    private async Task<MediaReply> AskAsync(MediaPlace server, MediaCall call) =>
        node.AddressOf(server.Life) is { } address
            ? await MediaKeeperActor.At(node.System!, address).Ask<MediaReply>(call, AnswerWithin).ConfigureAwait(false)
            : MediaReply.Failed(
                MediaFailure.Unavailable,
                $"Node {server.Node} is gone, and another one is being chosen. Ask again."
            );

    private static MediaKinds Of(MediaKind kind) =>
        kind switch
        {
            MediaKind.Audio => MediaKinds.Audio,
            MediaKind.Camera => MediaKinds.Camera,
            _ => MediaKinds.Screen,
        };
}
