using ActorCluster.Admin;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Centre;

/// <summary>Lets in admins and the tool, so many at a time, and tells everybody else why not.</summary>
internal sealed class CentreDoor(string policy, Func<ToolToken> tokens, Func<IOperator> cluster)
{
    private const int AtOnceMax = 64;

    private readonly SemaphoreSlim _places = new(AtOnceMax);

    /// <param name="serve">Gets who it is, as the audit log names him.</param>
    public RequestDelegate Guard(Func<HttpContext, string, Task> serve) =>
        async context =>
        {
            var (who, status, refusal) = await WhoAsync(context).ConfigureAwait(false);
            if (
                who is null
                && context.Request.Headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal)
            )
            {
                await RefusePersonAsync(context, status, refusal).ConfigureAwait(false);
                return;
            }
            if (who is null || !_places.Wait(0, CancellationToken.None))
            {
                if (who is not null)
                    (status, refusal) = (
                        StatusCodes.Status503ServiceUnavailable,
                        $"{AtOnceMax} pages and calls are open at this node; ask later, or another node."
                    );
                await CentreCalls.AnswerAsync(context, status, new Outcome(false, refusal)).ConfigureAwait(false);
                return;
            }
            try
            {
                await serve(context, OperatorRoute.Who(context, who)).ConfigureAwait(false);
            }
            finally
            {
                _places.Release();
            }
        };

    /// <summary>Somebody in a browser is sent to the application's sign-in, where it has one.</summary>
    private static async Task RefusePersonAsync(HttpContext context, int status, string refusal)
    {
        context.Response.StatusCode = status;
        if (
            status == StatusCodes.Status401Unauthorized
            && context.RequestServices.GetService<IAuthenticationSchemeProvider>() is { } schemes
            && await schemes.GetDefaultChallengeSchemeAsync().ConfigureAwait(false) is not null
        )
            await context.ChallengeAsync().ConfigureAwait(false);
        if (context.Response.HasStarted)
            return;
        CentreFiles.Begin(context, "text/plain");
        await context.Response.WriteAsync(refusal).ConfigureAwait(false);
    }

    private async Task<(string? Who, int Status, string Refusal)> WhoAsync(HttpContext context)
    {
        var (request, services) = (context.Request, context.RequestServices);
        if (
            request.Headers.Origin.ToString() is { Length: > 0 } origin
            && !(
                Uri.TryCreate(origin, UriKind.Absolute, out var page)
                && page.Authority.Equals(request.Host.Value, StringComparison.OrdinalIgnoreCase)
            )
        )
            return (
                null,
                StatusCodes.Status403Forbidden,
                "Pages of another origin may not ask this. A proxy must pass on the header Host."
            );
        if (request.Headers.Authorization.ToString().Split(' ') is [ToolToken.Scheme, var token])
        {
            var (user, refusal) = tokens()
                .Check(
                    token,
                    cluster().ClusterId,
                    (services.GetService<TimeProvider>() ?? TimeProvider.System).GetUtcNow()
                );
            return (user is null ? null : $"tool of {user}", StatusCodes.Status401Unauthorized, refusal);
        }
        var admins = await services
            .GetRequiredService<IAuthorizationPolicyProvider>()
            .GetPolicyAsync(policy)
            .ConfigureAwait(false)
            ?? throw new InvalidOperationException(
                $"MapClusterCentre names the policy '{policy}', which the application does not have."
            );
        var evaluator = services.GetRequiredService<IPolicyEvaluator>();
        var signedIn = await evaluator.AuthenticateAsync(admins, context).ConfigureAwait(false);
        if ((await evaluator.AuthorizeAsync(admins, signedIn, context, context).ConfigureAwait(false)).Succeeded)
            return (OperatorRoute.UserOf(context), 0, "");
        return signedIn.Succeeded
            ? (null, StatusCodes.Status403Forbidden, "This is for admins, and you are none.")
            : (
                null,
                StatusCodes.Status401Unauthorized,
                "Sign in as an admin, or use the tool with the cluster's secret."
            );
    }
}
