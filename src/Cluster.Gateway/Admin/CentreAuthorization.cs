using ActorCluster.Admin;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Centre;

/// <summary>
/// Authorizes requests to the control centre (the operators' web page and its API), and limits how many run
/// concurrently. It admits users who satisfy the authorization policy that was passed to <c>MapClusterCentre</c>, and
/// the command-line tool with a valid <see cref="ToolToken"/>.
/// </summary>
internal sealed class CentreAuthorization(string policy, Func<ToolToken> tokens, Func<IOperator> cluster)
{
    private const int ConcurrentMax = 64;

    private readonly SemaphoreSlim _slots = new(ConcurrentMax);

    /// <summary>Wraps a handler in the authorization check and the concurrency limit.</summary>
    /// <param name="serve">The handler. It receives the caller's description for the audit log.</param>
    public RequestDelegate Guard(Func<HttpContext, string, Task> serve) =>
        async context =>
        {
            var (caller, status, reason) = await AuthorizeAsync(context).ConfigureAwait(false);
            if (
                caller is null
                && context.Request.Headers.Accept.ToString().Contains("text/html", StringComparison.Ordinal)
            )
            {
                await RejectBrowserAsync(context, status, reason).ConfigureAwait(false);
                return;
            }
            if (caller is null || !_slots.Wait(0, CancellationToken.None))
            {
                if (caller is not null)
                {
                    status = StatusCodes.Status503ServiceUnavailable;
                    reason =
                        $"This node is already serving {ConcurrentMax} control centre requests; "
                        + "try later, or try another node.";
                }

                await CentreCalls.SendOutcomeAsync(context, status, new Outcome(false, reason)).ConfigureAwait(false);
                return;
            }
            try
            {
                await serve(context, OperatorRoute.DescribeCaller(context, caller)).ConfigureAwait(false);
            }
            finally
            {
                _slots.Release();
            }
        };

    /// <summary>
    /// Rejects a browser's page request. An anonymous user is sent to the application's sign-in, if it has one.
    /// </summary>
    private static async Task RejectBrowserAsync(HttpContext context, int status, string reason)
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
        CentreFiles.SetHeaders(context, "text/plain");
        await context.Response.WriteAsync(reason).ConfigureAwait(false);
    }

    /// <summary>
    /// Returns the name of an authorized caller. Otherwise the name is null, and the status and reason describe the
    /// rejection.
    /// </summary>
    private async Task<(string? Caller, int Status, string Reason)> AuthorizeAsync(HttpContext context)
    {
        var request = context.Request;
        var services = context.RequestServices;
        if (request.Headers.Origin.ToString() is { Length: > 0 } origin && !PageOrigin.IsAt(origin, request.Host.Value))
            return (
                null,
                StatusCodes.Status403Forbidden,
                "Pages of another origin may not send this request. A proxy must forward the Host header."
            );
        if (request.Headers.Authorization.ToString().Split(' ') is [ToolToken.Scheme, var token])
        {
            var (user, reason) = tokens()
                .Check(
                    token,
                    cluster().ClusterId,
                    (services.GetService<TimeProvider>() ?? TimeProvider.System).GetUtcNow()
                );
            return (user is null ? null : $"tool of {user}", StatusCodes.Status401Unauthorized, reason);
        }
        var operatorPolicy = await services
            .GetRequiredService<IAuthorizationPolicyProvider>()
            .GetPolicyAsync(policy)
            .ConfigureAwait(false)
            ?? throw new InvalidOperationException(
                $"MapClusterCentre names the policy '{policy}', which the application does not have."
            );
        var evaluator = services.GetRequiredService<IPolicyEvaluator>();
        var signedIn = await evaluator.AuthenticateAsync(operatorPolicy, context).ConfigureAwait(false);
        if (
            (await evaluator.AuthorizeAsync(operatorPolicy, signedIn, context, context).ConfigureAwait(false)).Succeeded
        )
            return (OperatorRoute.UserOf(context), 0, "");
        return signedIn.Succeeded
            ? (null, StatusCodes.Status403Forbidden, "Only the cluster's operators may use the control centre.")
            : (
                null,
                StatusCodes.Status401Unauthorized,
                "Sign in as an operator, or use the command-line tool with the cluster's secret."
            );
    }
}
