using ActorCluster.Admin;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Gateway;

/// <summary>
/// Shares the ASP.NET Core Data Protection keys between nodes, so that a sign-in is valid on every node.
/// </summary>
public static class ClusterDataProtection
{
    /// <summary>
    /// Keeps the keys of ASP.NET Core Data Protection in the cluster's database, encrypted with <c>Cluster:Secret</c>.
    /// Without shared keys, a cookie or bearer token of one machine is rejected by the others, and clients cannot fail
    /// over.
    /// </summary>
    /// <remarks>
    /// The machine's own keys are not copied, because its other applications share them. So users must sign in again,
    /// and other data that those keys protect cannot be read. If the application already has a place for its keys, the
    /// start fails. JSON Web Tokens do not use Data Protection, and do not need this method.
    /// <para>
    /// When <see cref="IKeyManager"/> creates or revokes a key, the call either stores the change or throws. Other
    /// nodes see the change in about a second.
    /// </para>
    /// <para>
    /// A revocation date more than five minutes ahead is rejected, because no user could sign in until then. A token
    /// with an unknown key makes a node check the database at once. A node that cannot reach the database uses the keys
    /// that it has.
    /// </para>
    /// </remarks>
    public static IDataProtectionBuilder PersistKeysToCluster(this IDataProtectionBuilder builder)
    {
        ArgumentNullException.ThrowIfNull(builder);
        builder.Services.AddClusterServices();
        builder
            .Services.AddOptions<KeyManagementOptions>()
            .Configure<IServiceProvider>(
                (keys, services) =>
                {
                    if (keys.XmlRepository is not (null or KeyRepository))
                        throw new ClusterStartException(
                            $"The keys of Data Protection are already kept in a {keys.XmlRepository.GetType().Name}, "
                                + "and PersistKeysToCluster would make all that they protect unreadable. Remove it, "
                                + "and let all nodes reach those keys; or remove the other call."
                        );
                    CreateRepository(services).UseIn(keys);
                }
            )
            .ValidateOnStart();
        builder
            .Services.AddOptions<DataProtectionOptions>()
            .PostConfigure<IHostEnvironment>(
                (options, host) =>
                {
                    // The default discriminator is the content root, so nodes that run in different folders would
                    // reject each other's cookies.
                    if (
                        options.ApplicationDiscriminator is not { } name
                        || name.TrimEnd('/', '\\') == host.ContentRootPath.TrimEnd('/', '\\')
                    )
                        options.ApplicationDiscriminator = host.ApplicationName;
                }
            );
        SharedKeyRing.AddTo(builder.Services);
        return builder;
    }

    private static KeyRepository CreateRepository(IServiceProvider services)
    {
        var box = new Lazy<SecretBox>(
            () =>
                services.GetRequiredService<IGatewayNode>().Secrets is { IsEmpty: false } secrets
                    ? new SecretBox(string.Join(',', secrets), "actorcluster data protection v1")
                    : throw new IOException(Node().NotStarted ?? "The node has not read its database yet."),
            LazyThreadSafetyMode.PublicationOnly
        );
        return new KeyRepository(() => Node().Store, AdminFeature.KeyTable, box)
        {
            NotStarted = () => Node().NotStarted,
        };

        NodeState Node() => services.GetRequiredService<NodeState>();
    }
}
