using System.Security.Cryptography;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway;

/// <summary>
/// The middleware of <c>AddClusterAccounts</c>. A request that fails for want of the database gets 503, so that a proxy
/// or a client tries again.
/// </summary>
internal sealed class AccountsFilter(IServiceProvider services, ILogger<ClusterGateway> log) : IStartupFilter
{
    private bool IsNodeServing => services.GetRequiredService<NodeState>().State == HostState.Serving;

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app =>
        {
            app.Use(ServeAsync);
            next(app);
        };

    private async Task ServeAsync(HttpContext context, RequestDelegate inner)
    {
        var request = context.Request;
        try
        {
            var serving = PersonalDataDownload.IsRequested(request)
                ? services.GetRequiredService<PersonalDataDownload>().ServeAsync(context, inner)
                : inner(context);
            await serving.ConfigureAwait(false);
        }
        catch (Exception cause) when (!context.Response.HasStarted && IsUnavailable(cause))
        {
            // A node that does not serve has logged why.
            log.RequestLacksDatabase(IsNodeServing ? LogLevel.Warning : LogLevel.Debug, StoreErrors.Describe(cause));
            context.Response.Clear();
            context.Response.Headers.RetryAfter = "5";
            await Results
                .Text("The service is unavailable for the moment. Please try again shortly.", statusCode: 503)
                .ExecuteAsync(context)
                .ConfigureAwait(false);
        }
    }

    /// <summary>A starting node may lack its tables, and the keys that protect cookies.</summary>
    private bool IsUnavailable(Exception cause) =>
        cause is StoreUnavailableException or CallFailedException
        || (
            StoreErrors.DriverErrorIn(cause) is { } driver
                ? StoreErrors.IsOutage(driver) || !IsNodeServing
                : cause is CryptographicException && !IsNodeServing
        );
}
