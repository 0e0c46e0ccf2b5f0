using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Media;

namespace ActorCluster.Commands;

/// <summary>
/// Forwards a signalling request to a conference's media server. Such requests are neither ordered nor deduplicated: a
/// client that gets no reply starts over.
/// </summary>
internal sealed record MediaCallRequest(string Room, MediaRequest Call) : Request<MediaReply>(Room)
{
    public override async Task<Result<MediaReply>> HandleAsync(RequestContext context)
    {
        var reply = context.Media is { } media
            ? await media.CallAsync(ConferenceKey.NameOf(Room!), context.Caller.User, Call).ConfigureAwait(false)
            : MediaReply.Failed(MediaFailure.Refused, "This server does not support audio or video.");
        return reply.Failure is { } failure ? new Rejection($"Media{failure}", reply.Text) : Result.Of(reply);
    }
}
