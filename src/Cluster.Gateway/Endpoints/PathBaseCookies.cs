using ActorCluster.Hosting;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Mvc;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>
/// Appends the path of <c>Cluster:PublicUrl</c> to the names of the framework's cookies. A browser also sends the
/// cookies of a site at the host's root, and of two with one name, ASP.NET Core would take that site's. With HTTPS,
/// the cookies also become secure.
/// </summary>
internal sealed class PathBaseCookies(PublicAddress address)
    : IPostConfigureOptions<CookieAuthenticationOptions>,
        IPostConfigureOptions<AntiforgeryOptions>,
        IPostConfigureOptions<CookieTempDataProviderOptions>
{
    public static void AddTo(IServiceCollection services) =>
        services.TryAddEnumerable([
            ServiceDescriptor.Singleton<IPostConfigureOptions<CookieAuthenticationOptions>, PathBaseCookies>(),
            ServiceDescriptor.Singleton<IPostConfigureOptions<AntiforgeryOptions>, PathBaseCookies>(),
            ServiceDescriptor.Singleton<IPostConfigureOptions<CookieTempDataProviderOptions>, PathBaseCookies>(),
        ]);

    // The framework may not have given this cookie its default name yet.
    public void PostConfigure(string? name, CookieAuthenticationOptions options) =>
        Adapt(options.Cookie, CookieAuthenticationDefaults.CookiePrefix + Uri.EscapeDataString(name ?? ""));

    public void PostConfigure(string? name, AntiforgeryOptions options) => Adapt(options.Cookie);

    public void PostConfigure(string? name, CookieTempDataProviderOptions options) => Adapt(options.Cookie);

    // Startup code such as UseAntiforgery reads the options before the node starts.
    private void Adapt(CookieBuilder cookie, string defaultName = "") =>
        address.WhenKnown(url =>
        {
            var path = url.AbsolutePath.TrimEnd('/');
            if (cookie.Path is null && path.Length > 0)
                cookie.Name =
                    (cookie.Name ?? defaultName)
                    + string.Concat(path.Select(c => char.IsAsciiLetterOrDigit(c) ? c : '.'));
            if (cookie.SecurePolicy == CookieSecurePolicy.None)
                cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
        });
}
