using ActorCluster.Upgrades;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>Tells the node whether the application has chosen its users' ids.</summary>
internal sealed class UserIdChoice(IOptions<ClusterGatewayOptions> options) : IUserIdChoice
{
    public bool IsDefault => options.Value.UserIdClaim is null;
}
