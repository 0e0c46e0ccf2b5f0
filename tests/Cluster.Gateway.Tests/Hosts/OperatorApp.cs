using System.Net.Http.Headers;
using System.Security.Claims;
using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway.Tests.Hosts;

/// <summary>An application with operators, whose policy is <c>operators</c>.</summary>
internal static class OperatorApp
{
    public static WebApplication Build(Action<IServiceCollection> add, bool withAuthorization = true)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        add(builder.Services);
        if (withAuthorization)
        {
            builder
                .Services.AddAuthentication("Test")
                .AddScheme<AuthenticationSchemeOptions, HeaderSignIn>("Test", null);
            builder.Services.AddAuthorizationBuilder().AddPolicy("operators", policy => policy.RequireRole("operator"));
        }
        return builder.Build();
    }

    /// <summary>Whoever names a role has it.</summary>
    private sealed class HeaderSignIn(
        IOptionsMonitor<AuthenticationSchemeOptions> options,
        ILoggerFactory logs,
        UrlEncoder encoder
    ) : AuthenticationHandler<AuthenticationSchemeOptions>(options, logs, encoder)
    {
        protected override Task<AuthenticateResult> HandleAuthenticateAsync() =>
            Task.FromResult(
                AuthenticationHeaderValue.TryParse(Request.Headers.Authorization, out var header)
                && header.Parameter is { } role
                    ? AuthenticateResult.Success(
                        new AuthenticationTicket(
                            new ClaimsPrincipal(new ClaimsIdentity([new Claim(ClaimTypes.Role, role)], "Test")),
                            "Test"
                        )
                    )
                    : AuthenticateResult.NoResult()
            );
    }
}
