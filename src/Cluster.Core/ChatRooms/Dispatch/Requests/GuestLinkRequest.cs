using ActorCluster.ChatRooms;
using ActorCluster.Conferences;

namespace ActorCluster.Commands;

/// <summary>
/// Creates a guest link for a host. The link lets users without an account enter the conference's lobby.
/// </summary>
/// <param name="Room">The conference's key.</param>
/// <param name="Until">When the link expires; null for the default lifetime.</param>
internal sealed record GuestLinkRequest(string Room, DateTimeOffset? Until)
    : Request<(string Token, DateTimeOffset Expires)>(Room)
{
    public override RoomEffects Effects => RoomEffects.Moderate;

    public override bool DependsOnAdmin => true;

    public override async Task<Result<(string Token, DateTimeOffset Expires)>> HandleAsync(RequestContext context)
    {
        if (context.GuestLinks is not { } links)
            return new Rejection("NoGuests", "This server does not allow guests (AllowsGuests).");
        var expires = Until ?? links.Now + GuestLink.DefaultLifetime;
        if (expires <= links.Now || expires > links.Now + GuestLink.LifetimeMax)
            return Rejection.OutOfRange(
                "until",
                $"A guest link must expire within the next {GuestLink.LifetimeMax.Days} days."
            );

        var state = (await context.Host.MembershipAsync(Room!, "", withState: true).ConfigureAwait(false)).Conference;
        var caller = context.Caller;
        if (
            state is null
            || !(caller.IsAdmin || state.Participants.Any(person => person.IsHost && person.Name == caller.User))
        )
            return Rejections.Of(RoomRefusal.NotHost, Room!);
        var link = new GuestLink(ConferenceKey.NameOf(Room!), state.LinkGeneration, expires);
        return Result.Of((links.Seal(link), expires));
    }
}
