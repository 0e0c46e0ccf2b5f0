using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway;

/// <summary>Stops the start if users sign in with ASP.NET Core Identity, and the chat would not follow it.</summary>
internal sealed class UnfollowedAccounts(IServiceProviderIsService services) : HostLifecycle
{
    public override Task StartingAsync(CancellationToken cancellationToken) =>
        services.IsService(typeof(ISecurityStampValidator)) && !services.IsService(typeof(IAccounts))
            ? throw new ClusterStartException(
                "Users sign in with ASP.NET Core Identity, but a locked or deleted account would stay in the chat. "
                    + "Add .AddClusterAccounts() to the call that adds Identity, and call: "
                    + "builder.Services.AddClusterGateway(gateway => gateway.UserIdClaim = \"sub\"); "
                    + "If a UserName is an email address, also give users a DisplayNameClaim. See docs/users.md."
            )
            : Task.CompletedTask;
}
