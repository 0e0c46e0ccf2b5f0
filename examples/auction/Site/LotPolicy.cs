using System.Security.Claims;
using ActorCluster.Entities;

namespace Auction;

/// <summary>Signed-in users may watch and bid. Only the timer closes a lot.</summary>
public sealed class LotPolicy : IEntityPolicy<Lot, LotCommand, LotEvent>
{
    public ValueTask<bool> MaySendAsync(
        ClaimsPrincipal user,
        string id,
        LotCommand command,
        CancellationToken cancel
    ) => new(command is Bid);

    public ValueTask<bool> MayWatchAsync(ClaimsPrincipal user, string id, CancellationToken cancel) => new(true);
}
