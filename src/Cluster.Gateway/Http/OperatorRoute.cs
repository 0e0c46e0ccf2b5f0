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

/// <summary>What routes by which operators change something have in common.</summary>
internal static class OperatorRoute
{
    public const int BodyBytesMax = 4_096;

    /// <exception cref="InvalidOperationException">The application has no authorization: nobody could be let in, or everybody would be.</exception>
    public static void RequireAuthorization(IEndpointRouteBuilder endpoints, string method)
    {
        if (endpoints.ServiceProvider.GetService<IAuthorizationService>() is null)
            throw new InvalidOperationException(
                $"{method} changes the cluster, so it needs authorization: call services.AddAuthorization(...) and app.UseAuthorization(), and give {method} the policy of your operators."
            );
    }

    /// <param name="route">The route.</param>
    /// <param name="policy">Null: whoever is signed in, by the application's default policy.</param>
    public static TBuilder For<TBuilder>(TBuilder route, string? policy)
        where TBuilder : IEndpointConventionBuilder =>
        (policy is null ? route.RequireAuthorization() : route.RequireAuthorization(policy)).ExcludeFromDescription();

    public static string UserOf(HttpContext context) => $"user {context.User.Identity?.Name ?? "without a name"}";

    /// <summary>As the audit log names somebody.</summary>
    public static string Who(HttpContext context, string name) => $"{name} at {context.Connection.RemoteIpAddress}";

    /// <summary>Does what a signed-in user asks, and writes it into the node's audit log.</summary>
    public static async Task<T> AuditedAsync<T>(
        HttpContext context,
        string what,
        Func<Task<T>> act,
        Func<T, Outcome> outcomeOf,
        Func<string, T> notDone
    )
    {
        try
        {
            return await (
                context
                    .RequestServices.GetService<Audit>()
                    ?.RunAsync(Who(context, UserOf(context)), what, act, outcomeOf)
                ?? act()
            ).ConfigureAwait(false);
        }
        catch (StoreUnavailableException away)
        {
            return notDone($"The database is unavailable: {away.Message} It is safe to retry.");
        }
    }

    /// <summary>Null when it is no such object, or too long.</summary>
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
