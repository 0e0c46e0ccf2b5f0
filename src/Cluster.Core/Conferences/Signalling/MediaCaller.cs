using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Media;
using ActorCluster.Membership;
using Akka.Actor;

namespace ActorCluster.Conferences;

/// <summary>
/// Forwards participants' WebRTC signalling requests to the node whose media server they use. Thread-safe.
/// </summary>
internal interface IMediaCalls
{
    /// <summary>
    /// Forwards a request. Never throws. It is rejected unless the user is in the conference, and the conference's plan
    /// allows the media.
    /// </summary>
    Task<MediaReply> CallAsync(string conference, string user, MediaRequest request);

    /// <summary>Returns the STUN and TURN servers for a user's browser.</summary>
    ImmutableArray<IceServer> IceServersFor(string user);
}

/// <inheritdoc />
/// <remarks>
/// A participant counts as being in the zone of the node through which they first use audio or video.
/// </remarks>
internal sealed class MediaCaller(
    NodeState node,
    MediaOptions options,
    IRoomHost host,
    Action<IEntityMessage> tell,
    TimeProvider time
) : IMediaCalls
{
    private static readonly TimeSpan ReplyTimeout = MediaTimes.CallMax + TimeSpan.FromSeconds(1);

    /// <summary>
    /// The delays, in milliseconds, between checks whether the participant has been assigned to a server.
    /// </summary>
    private static readonly int[] s_pausesMs = [15, 30, 60, 120, 250, 500];

    private static readonly MediaReply s_placementPending = MediaReply.Failed(
        MediaFailure.Unavailable,
        "A node is being chosen for this conference, or none has a media server (Cluster:Media:Janus). Try again."
    );

    public ImmutableArray<IceServer> IceServersFor(string user) => IceServer.For(options, user, time.GetUtcNow());

    public async Task<MediaReply> CallAsync(string conference, string user, MediaRequest request)
    {
        try
        {
            var key = ConferenceKey.Of(conference);
            for (var tries = 0; ; tries++)
            {
                var membership = await host.OwnStateAsync(key, user).ConfigureAwait(false);
                if (membership.JoinedSeq == 0 || membership.Conference is not { } state)
                    return MediaReply.Failed(
                        MediaFailure.Refused,
                        $"You are not in conference {conference}; join it first."
                    );
                if (FindRejection(conference, state, user, request) is { } rejection)
                    return rejection;
                if (state.ServerOf(user) is { } server)
                    return await AskAsync(
                            server,
                            new MediaCall(conference, user, membership.JoinedSeq, request) { Head = membership.Head }
                        )
                        .ConfigureAwait(false);
                if (tries == s_pausesMs.Length)
                    return s_placementPending;
                tell(new ServerWanted(key, user, node.Membership?.Self.Zone ?? ""));
                await Task.Delay(s_pausesMs[tries]).ConfigureAwait(false);
            }
        }
        catch (CallFailedException failure)
        {
            return MediaReply.Failed(MediaFailure.Unavailable, failure.Message);
        }
        catch (AskTimeoutException)
        {
            return MediaReply.Failed(
                MediaFailure.Unavailable,
                $"The media server did not reply within {ReplyTimeout.TotalSeconds} s. Try again."
            );
        }
    }

    /// <summary>
    /// Returns the failure for a request that is not allowed or has no server, or null if it can proceed.
    /// </summary>
    private static MediaReply? FindRejection(
        string conference,
        ConferenceState state,
        string user,
        MediaRequest request
    ) =>
        request switch
        {
            MediaRequest.Publish publish when publish.Kinds.Any(kind => (ToFlag(kind) & ~state.Plan.Media) != 0) =>
                MediaReply.Failed(MediaFailure.Refused, $"Conference {conference} does not allow this kind of media."),
            MediaRequest.Publish when !Webinar.MaySend(state.Plan, state.Find(user) ?? new Participant(user)) =>
                MediaReply.NotOnStage,
            _ when state.Media is { IncarnationId: 0, Reason: { Length: > 0 } reason } => MediaReply.Failed(
                MediaFailure.Unavailable,
                $"No node can host this conference: {reason}"
            ),
            _ when state.ServerOf(user) is { IncarnationId: 0, Reason: var reason } => reason.Length > 0
                ? MediaReply.Failed(MediaFailure.Full, $"There is no capacity for your audio and video: {reason}.")
                : s_placementPending,
            _ => null,
        };

    private async Task<MediaReply> AskAsync(MediaPlace server, MediaCall call) =>
        node.AddressOf(server.IncarnationId) is { } address
            ? await MediaKeeperActor.At(node.System!, address).Ask<MediaReply>(call, ReplyTimeout).ConfigureAwait(false)
            : MediaReply.Failed(
                MediaFailure.Unavailable,
                $"Node {server.Node} is gone, and another one is being chosen. Try again."
            );

    private static MediaKinds ToFlag(MediaKind kind) =>
        kind switch
        {
            MediaKind.Audio => MediaKinds.Audio,
            MediaKind.Camera => MediaKinds.Camera,
            _ => MediaKinds.Screen,
        };
}
