using ActorCluster.Conferences;
using ActorCluster.Upgrades;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>Tells the node what the application has chosen in the gateway's options.</summary>
internal sealed class GatewayChoices(IOptions<ClusterGatewayOptions> options) : IUserIdChoice, IGuestChoice
{
    bool IUserIdChoice.IsDefault => options.Value.UserIdClaim is null;

    public bool AllowsGuests => options.Value.AllowsGuests;
}
