using ActorCluster.ChatRooms;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary>
/// Returns a page of the read and unread messages that mention the caller, in all of their chat rooms.
/// </summary>
/// <param name="Limit">The size of the page.</param>
/// <param name="Before">The cursor from the previous page; 0 to start with the newest message.</param>
internal sealed record MentionsRequest(long Limit, long Before = 0) : Request<MessagePage>(Room: null)
{
    private const int FoundMax = 100;

    public override Rejection? Validate(Caller caller) =>
        Before < 0
            ? Rejection.OutOfRange("before", "mentions: 'before' must be the cursor of the previous page, or 0.")
            : Rejections.ValidatePageSize(Limit, FoundMax, "mentions");

    public override async Task<Result<MessagePage>> HandleAsync(RequestContext context)
    {
        RoomFilter? allowed = context.Authorizer is null
            ? null
            : rooms => context.AllowedRoomsAsync(RoomEffects.Read, rooms);
        var before = Before > 0 ? Before : long.MaxValue;
        var page = await context
            .Host.Store.MentionsOfAsync(context.Caller.User, before, (int)Limit, allowed)
            .ConfigureAwait(false);
        var found = page.Messages.Select(message => new SearchHit(
            RoomJournal.RoomOf(message.Id),
            message.Item,
            message.Position
        ));
        return Result.Of(new MessagePage([.. found], page.Before) { IsPartial = page.IsPartial });
    }
}
