using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using ActorCluster.Admin;
using ActorCluster.Storage;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway;

/// <summary>Authorization, auditing and body parsing for the routes by which operators change the cluster.</summary>
internal static class OperatorRoute
{
    public const int BodyBytesMax = 4_096;

    /// <summary>
    /// Checks that the application has registered authorization, without which a route would admit either all callers
    /// or none.
    /// </summary>
    /// <exception cref="InvalidOperationException">The application has not registered authorization.</exception>
    public static void RequireAuthorization(IEndpointRouteBuilder endpoints, string method)
    {
        if (endpoints.ServiceProvider.GetService<IAuthorizationService>() is null)
            throw new InvalidOperationException(
                $"{method} changes the cluster, so it needs authorization: call services.AddAuthorization(...) "
                    + $"and app.UseAuthorization(), and give {method} the policy of your operators."
            );
    }

    /// <summary>Requires authorization for a route, and excludes it from the application's OpenAPI document.</summary>
    /// <param name="route">The route.</param>
    /// <param name="policy">The name of the authorization policy; null for the application's default policy.</param>
    public static TBuilder Protect<TBuilder>(TBuilder route, string? policy)
        where TBuilder : IEndpointConventionBuilder =>
        (policy is null ? route.RequireAuthorization() : route.RequireAuthorization(policy)).ExcludeFromDescription();

    public static string UserOf(HttpContext context) => $"user {context.User.Identity?.Name ?? "without a name"}";

    /// <summary>Describes a caller for the audit log, by name and IP address.</summary>
    public static string DescribeCaller(HttpContext context, string name) =>
        $"{name} at {context.Connection.RemoteIpAddress}";

    /// <summary>Runs a signed-in user's action, and records it in the audit log.</summary>
    public static async Task<T> AuditedAsync<T>(
        HttpContext context,
        string description,
        Func<Task<T>> action,
        Func<T, Outcome> outcomeOf,
        Func<string, T> createFailure
    )
    {
        try
        {
            var audit = context.RequestServices.GetService<Audit>();
            var running = audit?.RunAsync(DescribeCaller(context, UserOf(context)), description, action, outcomeOf)
                ?? action();
            return await running.ConfigureAwait(false);
        }
        catch (StoreUnavailableException cause)
        {
            return createFailure($"The database is unavailable: {cause.Message} It is safe to retry.");
        }
    }

    /// <summary>Deserializes the request's JSON body. Returns null if it is invalid or too long.</summary>
    public static async Task<T?> ReadAsync<T>(HttpContext context, JsonTypeInfo<T> type, int bytesMax = BodyBytesMax)
        where T : class
    {
        var body = new byte[bytesMax + 1];
        var length = await context
            .Request.Body.ReadAtLeastAsync(body, body.Length, throwOnEndOfStream: false, context.RequestAborted)
            .ConfigureAwait(false);
        if (length > bytesMax)
            return null;
        try
        {
            return JsonSerializer.Deserialize(body.AsSpan(0, length), type);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
