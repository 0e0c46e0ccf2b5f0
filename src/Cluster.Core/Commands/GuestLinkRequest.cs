using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>A host asks for a link by which people without an account can come to the conference's lobby.</summary>
/// <param name="Room">The conference's key.</param>
/// <param name="Until">When it expires; null for the default.</param>
internal sealed record GuestLinkRequest(string Room, DateTimeOffset? Until)
    : Request<(string Token, DateTimeOffset Expires)>(Room)
{
    public override RoomEffects Effects => RoomEffects.Moderate;

    public override bool FavoursAdmins => true;

    public override async Task<Result<(string Token, DateTimeOffset Expires)>> HandleAsync(RequestContext context)
    {
        if (context.GuestLinks is not { } links)
            return new Rejection("NoGuests", "This server admits no guests (AllowsGuests).");
        var expires = Until ?? links.Now + GuestLink.DefaultLifetime;
        if (expires <= links.Now || expires > links.Now + GuestLink.LifetimeMax)
            return Rejection.OutOfRange(
                "until",
                $"A guest link must expire within the next {GuestLink.LifetimeMax.Days} days."
            );
        if (RoomRequest.UnlessAllHave(ConferenceWire.Guests, context.Host) is { } unknown)
            return unknown;

        var state = (await context.Host.MembershipAsync(Room!, "", withState: true).ConfigureAwait(false)).Conference;
        var caller = context.Caller;
        if (
            state is null
            || !(caller.IsAdmin || state.People.Any(person => person.IsHost && person.Name == caller.User))
        )
            return Rejections.Of(RoomRefusal.NotHost, Room!);
        return Result.Of(
            (links.Seal(new GuestLink(ConferenceKey.NameOf(Room!), state.LinkGeneration, expires)), expires)
        );
    }
}
