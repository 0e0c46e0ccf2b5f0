using System.Buffers.Text;
using System.Text;
using ActorCluster.Common;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway;

/// <summary>
/// Passes access tokens that arrive without an <c>Authorization</c> header to the application's own authentication.
/// </summary>
internal sealed class AccessTokens(IServiceProvider services, ClusterGatewayOptions options)
{
    /// <summary>
    /// The WebSocket subprotocol that a browser offers beside its token, and that the server selects.
    /// </summary>
    public const string Protocol = "actorcluster.v1";

    private const string BearerPrefix = "actorcluster.bearer.";

    /// <summary>The maximum length of an access token, which consists of ASCII characters only.</summary>
    private const int CharactersMax = 32 * 1024;

    private readonly Lazy<RequestDelegate> _signInPipeline = new(() => BuildSignInPipeline(services, options));

    /// <summary>
    /// Moves a bearer token from the offered subprotocols to the <c>Authorization</c> header. Browsers send it as a
    /// subprotocol because they cannot set headers on a WebSocket, and a token in the URL would appear in logs.
    /// </summary>
    public static void MoveToHeader(IHeaderDictionary headers)
    {
        var offered = CommaList.Split(headers.SecWebSocketProtocol.ToString());
        if (
            offered.FirstOrDefault(protocol => protocol.StartsWith(BearerPrefix, StringComparison.Ordinal))
            is not { } bearer
        )
            return;
        headers.SecWebSocketProtocol = string.Join(", ", offered.Remove(bearer));
        var encoded = bearer.AsSpan(BearerPrefix.Length);
        if (!Base64Url.IsValid(encoded))
            return;
        var token = Encoding.UTF8.GetString(Base64Url.DecodeFromChars(encoded));
        if (IsWellFormed(token))
            headers.Authorization = $"Bearer {token}";
    }

    /// <summary>
    /// Authenticates a copy of the connection's request that carries only the new token. Returns null if the request is
    /// rejected.
    /// </summary>
    public async Task<Credentials?> RenewAsync(HttpContext connection, string token)
    {
        if (!IsWellFormed(token))
            return null;
        await using var scope = services.CreateAsyncScope();
        var request = connection.Request;
        var context = new DefaultHttpContext
        {
            RequestServices = scope.ServiceProvider,
            Connection = { RemoteIpAddress = connection.Connection.RemoteIpAddress },
            Request =
            {
                Method = HttpMethods.Get,
                Scheme = request.Scheme,
                Host = request.Host,
                PathBase = request.PathBase,
                Path = request.Path,
            },
        };
        context.Request.RouteValues = request.RouteValues;
        context.Request.Headers.Authorization = $"Bearer {token}";
        context.SetEndpoint(connection.GetEndpoint());
        await _signInPipeline.Value(context).ConfigureAwait(false);
        return context.Features.Get<Credentials>();
    }

    private static bool IsWellFormed(string token) =>
        token.Length is > 0 and <= CharactersMax && token.All(c => c is > ' ' and <= '~');

    private static RequestDelegate BuildSignInPipeline(IServiceProvider services, ClusterGatewayOptions options)
    {
        var app = new ApplicationBuilder(services);
        if (services.GetService<IAuthenticationSchemeProvider>() is not null)
            app.UseAuthentication();
        if (services.GetService<IAuthorizationPolicyProvider>() is not null)
            app.UseAuthorization();
        app.Run(context =>
        {
            context.Features.Set(Credentials.FromRequest(context, options));
            return Task.CompletedTask;
        });
        return app.Build();
    }
}
