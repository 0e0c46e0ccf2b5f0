using System.Security.Claims;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.UserData;
using Akka.Hosting;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>Connects ASP.NET Core Identity to the cluster. See docs/users.md.</summary>
public static class ClusterAccounts
{
    /// <summary>
    /// Makes the chat follow the accounts. Signing out closes that browser's connections on all nodes, and a new
    /// password or a lock closes all of the user's. Deleting an account erases the user's chat data, and the download
    /// of personal data includes it.
    /// </summary>
    /// <remarks>
    /// Each signed-in request of the application is then checked in the database. The start is rejected unless
    /// <see cref="ClusterGatewayOptions.UserIdClaim"/> names the account's id, and the user manager is a
    /// <see cref="ClusterUserManager{TUser}"/>.
    /// <para>
    /// Nodes learn of these events through the database, so a partition between them delays nothing. The account's id
    /// is the user id even if an external login has added a claim <c>sub</c>. A principal that you build yourself needs
    /// Identity's claims for the id and the security stamp. Your own <c>OnValidatePrincipal</c> runs only in requests,
    /// and closes connections only if it calls <c>SignOutAsync</c>. An open control centre is checked once a minute.
    /// One sign-out ends all of a user's cookies from before this call was added. A client with a bearer token must log
    /// in again after each change by <c>manage/2fa</c>.
    /// </para>
    /// <para>
    /// A change by SQL or another program applies to requests at once. It closes connections within 10 s, plus 1 s for
    /// every 50 sign-ins that are connected to the node. Such a lock counts only while more than
    /// <c>DefaultLockoutTimeSpan</c> and a minute remain. Let such a change set a new <c>ConcurrencyStamp</c>, because
    /// Identity saves whole rows, and a request that is under way would undo it. An account counts as deleted once the
    /// store stops finding it, within an hour after <c>DeleteAsync</c>.
    /// </para>
    /// <para>
    /// If a request takes more than half a second after it has changed the stamp, that browser's other tabs may need a
    /// reload. If you roll such a change back, the browser must sign in again. Where writers block readers, as in
    /// SQLite with <c>Cache=Shared</c>, do not sign in, sign out or delete after a change in a transaction of your own.
    /// </para>
    /// <para>
    /// A <c>POST</c> to a path that ends in <c>/Account/Manage/DownloadPersonalData</c> and returns JSON gets the
    /// user's export instead. A node runs four of these at a time, two for one user, and answers further ones with 429.
    /// </para>
    /// </remarks>
    public static IdentityBuilder AddClusterAccounts(this IdentityBuilder identity)
    {
        ArgumentNullException.ThrowIfNull(identity);
        var services = identity.Services;
        if (services.Any(service => service.ServiceType == typeof(IAccounts)))
            return identity;

        services.AddClusterGateway().AddAuthentication();
        services
            .AddOptions<ClusterGatewayOptions>()
            .Configure<IOptions<IdentityOptions>>(
                (gateway, options) =>
                    gateway.AccountIdOf = principal => AccountSignIn.Of(principal, options.Value)?.User
            );
        services
            .AddSingleton(typeof(IAccounts), identity.Close(typeof(IdentityAccounts<>)))
            .AddSingleton<AccountEventTable>()
            .AddSingleton<SignInCheck>()
            .AddSingleton<SignInWatch>()
            .AddSingleton<ChangedAccounts>()
            .AddSingleton<AccountDeletions>()
            .AddSingleton<PersonalDataDownload>()
            .AddSingleton<AccountsFeature>()
            .AddSingleton<IStartupFilter, AccountsFilter>()
            .AddHostedService(provider => new Start(identity, provider));
        if (ManagerOf(identity)?.Namespace == typeof(UserManager<>).Namespace)
            services.AddScoped(identity.Close(typeof(UserManager<>)), identity.Close(typeof(ClusterUserManager<>)));

        var inner = services.Last(service => service.ServiceType == typeof(IAuthenticationService));
        services.AddScoped<IAuthenticationService>(provider =>
            ActivatorUtilities.CreateInstance<CheckedAuthentication>(
                provider,
                inner.ImplementationInstance
                    ?? inner.ImplementationFactory?.Invoke(provider)
                    ?? ActivatorUtilities.CreateInstance(provider, inner.ImplementationType!)
            )
        );
        return identity;
    }

    private static Type Close(this IdentityBuilder identity, Type generic) =>
        generic.MakeGenericType(identity.UserType);

    private static Type? ManagerOf(IdentityBuilder identity)
    {
        var manager = identity.Close(typeof(UserManager<>));
        return identity.Services.LastOrDefault(service => service.ServiceType == manager)?.ImplementationType;
    }

    /// <summary>Checks the application's final registrations, and adds the background tasks to the node.</summary>
    private sealed class Start(IdentityBuilder identity, IServiceProvider services) : HostLifecycle
    {
        public override Task StartingAsync(CancellationToken cancellationToken)
        {
            var claim = services.GetRequiredService<IOptions<ClusterGatewayOptions>>().Value.UserIdClaim;
            var idClaim = services.GetRequiredService<IOptions<IdentityOptions>>().Value.ClaimsIdentity.UserIdClaimType;
            var shortName = idClaim == ClaimTypes.NameIdentifier ? "sub" : idClaim;
            if (claim != idClaim && claim != shortName)
                throw new ClusterStartException(
                    "AddClusterAccounts needs the account's id as the user id: "
                        + $"set UserIdClaim to \"{shortName}\" in AddClusterGateway."
                );
            if (ManagerOf(identity)?.IsAssignableTo(identity.Close(typeof(ClusterUserManager<>))) != true)
                throw new ClusterStartException(
                    "AddClusterAccounts would not learn of changed accounts: derive your user manager from "
                        + "ClusterUserManager, and register it with AddUserManager."
                );
            NodeModules
                .Of(services.GetRequiredService<AkkaConfigurationBuilder>())
                .Add(services.GetRequiredService<AccountsFeature>());
            return Task.CompletedTask;
        }
    }
}
