using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace ActorCluster.Files;

/// <summary>Registers the file store <c>s3</c>.</summary>
public static class S3Services
{
    internal static S3Support Support { get; } = new(options => new S3FileStore(options));

    /// <summary>
    /// Lets a node use the bucket that <c>Cluster:Files:S3</c> names. Without that setting it has no effect.
    /// </summary>
    public static IServiceCollection AddS3FileStore(this IServiceCollection services)
    {
        services.TryAddSingleton(Support);
        return services;
    }
}
