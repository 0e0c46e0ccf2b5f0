using System.Text.Json;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>One request of the HTTP API by a signed-in user.</summary>
internal sealed class ApiCall : UserCall
{
    private ApiCall(HttpContext context, ClusterGateway gateway, Credentials credentials)
        : base(gateway, credentials)
    {
        Context = context;
        Input = new ApiInput(context.Request);
    }

    public HttpContext Context { get; }

    public ApiInput Input { get; }

    /// <summary>
    /// Checks the caller's origin and credentials, runs the handler, and converts failures to problem details.
    /// </summary>
    public static async Task ServeAsync(HttpContext context, ClusterGateway gateway, Func<ApiCall, Task> handle)
    {
        context.Response.Headers.CacheControl = "no-store";
        context.Response.Headers.XContentTypeOptions = "nosniff";
        try
        {
            var credentials = await AdmitAsync(context, gateway).ConfigureAwait(false);
            await handle(new ApiCall(context, gateway, credentials)).ConfigureAwait(false);
        }
        catch (Exception cause) when (ApiProblem.From(cause) is { } problem && !context.Response.HasStarted)
        {
            await problem.WriteAsync(context.Response).ConfigureAwait(false);
        }
    }

    /// <summary>Creates a command that has no fields except the room in the route.</summary>
    public ClientFrame.Command CreateEmptyCommand(string name) =>
        new(Id: 1, name, Input.Address, Text: null, Prev: 0, After: -1, Limit: -1, Users: []);

    /// <summary>
    /// Returns the key of the room in the route. The name is resolved as for a <c>history</c> query, so it may refer to
    /// an existing direct conversation with a user whose account was deleted.
    /// </summary>
    public async Task<string> ResolveRoomAsync() =>
        (await ResolveAsync(CreateEmptyCommand(CommandNames.History)).ConfigureAwait(false)).Room!;

    public Task ReplyAsync(Action<Utf8JsonWriter> fields)
    {
        Context.Response.ContentType = "application/json; charset=utf-8";
        return Context.Response.Body.WriteAsync(ServerFrames.Write(fields)).AsTask();
    }
}
