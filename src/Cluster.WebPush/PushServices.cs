using ActorCluster.Common;
using Microsoft.Extensions.Options;

namespace ActorCluster.WebPush;

/// <summary>The push services that nodes may call. Clients supply the endpoints, so no other host is trusted.</summary>
internal sealed class PushServices(IOptions<WebPushOptions> options)
{
    private const string Wildcard = "://*.";

    private readonly string[] _all = [.. CommaList.Split(options.Value.Services)];

    public bool IsEmpty => _all.Length == 0;

    public static bool IsValid(string service) =>
        OriginOf(service) is { Scheme: "https" or "http", PathAndQuery: "/", UserInfo: "", Fragment: "" };

    /// <summary>
    /// Returns the entry of <see cref="WebPushOptions.Services"/> that allows an endpoint; null for none.
    /// </summary>
    public string? Find(Uri endpoint) =>
        endpoint.UserInfo.Length > 0 ? null : Array.Find(_all, service => Allows(service, endpoint));

    private static Uri? OriginOf(string service) =>
        Uri.TryCreate(service.Replace(Wildcard, "://", StringComparison.Ordinal), UriKind.Absolute, out var origin)
            ? origin
            : null;

    private static bool Allows(string service, Uri endpoint) =>
        OriginOf(service) is { } origin
        && (origin.Scheme, origin.Port) == (endpoint.Scheme, endpoint.Port)
        && (
            service.Contains(Wildcard, StringComparison.Ordinal)
                ? endpoint.IdnHost.EndsWith($".{origin.IdnHost}", StringComparison.Ordinal)
                : endpoint.IdnHost == origin.IdnHost
        );
}
