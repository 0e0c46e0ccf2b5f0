using System.Text.Json;
using ActorCluster.Commands;
using ActorCluster.Rooms;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>One request of the HTTP API by a signed-in user. Each call throws <see cref="ApiProblem"/> or <see cref="HostException"/> if it fails.</summary>
internal sealed class ApiCall
{
    private readonly ClientNames _names;

    private ApiCall(HttpContext context, ClusterGateway gateway, Credentials credentials)
    {
        Context = context;
        Gateway = gateway;
        Credentials = credentials;
        Input = new ApiInput(context.Request);
        Caller = new Caller(credentials.User!, credentials.Principal);
        _names = new ClientNames(Caller.User, gateway.Host, gateway.Dispatcher.Users);
    }

    public HttpContext Context { get; }

    public ClusterGateway Gateway { get; }

    public Credentials Credentials { get; }

    public ApiInput Input { get; }

    public Caller Caller { get; }

    /// <summary>Checks who asks and from where, and turns failures into problem details.</summary>
    public static async Task ServeAsync(HttpContext context, ClusterGateway gateway, Func<ApiCall, Task> handle)
    {
        context.Response.Headers.CacheControl = "no-store";
        context.Response.Headers.XContentTypeOptions = "nosniff";
        try
        {
            var credentials = Admit(context, gateway);
            await gateway.DisplayNames.NoteAsync(credentials).ConfigureAwait(false);
            await handle(new ApiCall(context, gateway, credentials)).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is ApiProblem or HostException or InvalidDataException && !context.Response.HasStarted)
        {
            var problem = cause as ApiProblem ?? (cause is HostException failure ? ApiProblem.Of(failure) : ApiProblem.Later("Unavailable", cause.Message));
            await problem.WriteAsync(context.Response).ConfigureAwait(false);
        }
    }

    /// <summary>The command with the ids of the users that it names, and the key of its room.</summary>
    public async Task<(ClientFrame.Command Command, string? Room)> ResolveAsync(ClientFrame.Command command)
    {
        if (command.Room is not null && _names.KeyOf(command.Room) is null) throw new ApiProblem(CommandBindings.BadRoomName);
        var resolved = ValueOf(await _names.ResolveAsync(Caller, command).ConfigureAwait(false));
        return (resolved, resolved.Room is null ? null : _names.KeyOf(resolved.Room));
    }

    /// <summary>A command that has no fields but the route's room.</summary>
    public ClientFrame.Command Bare(string name) => new(1, name, Input.Address, Text: null, Prev: 0, After: -1, Limit: -1, Users: []);

    /// <summary>The key of the route's room, for a request that only reads.</summary>
    public async Task<string> RoomAsync() => (await ResolveAsync(Bare("history")).ConfigureAwait(false)).Room!;

    public async Task<T> AskAsync<T>(Request<T> request) => ValueOf(await Gateway.Dispatcher.DispatchAsync(Caller, request).ConfigureAwait(false));

    public Task ReplyAsync(Action<Utf8JsonWriter> fields)
    {
        Context.Response.ContentType = "application/json; charset=utf-8";
        return Context.Response.Body.WriteAsync(ServerFrames.Write(fields)).AsTask();
    }

    private static T ValueOf<T>(Result<T> result) => result.Rejection is { } rejection ? throw new ApiProblem(rejection) : result.Value;

    private static Credentials Admit(HttpContext context, ClusterGateway gateway)
    {
        var request = context.Request;
        var origin = request.Headers.Origin.ToString();
        var isForeign = origin.Length > 0
            ? !gateway.MayConnectFrom(origin, request.Host.Value ?? "")
            : request.Headers["Sec-Fetch-Site"] is ["cross-site" or "same-site"];
        if (isForeign) throw new ApiProblem("ForeignOrigin", "Pages of another origin may not call this API, unless it is in Cluster:Origins.");
        if (!gateway.TakesClients) throw ApiProblem.Later("Unavailable", $"Node {gateway.NodeName} cannot serve now; ask again, or another node.");
        var credentials = Credentials.Of(context, gateway.Options);
        if (credentials.User is null) throw new ApiProblem("NoUser", credentials.Fault);
        return credentials.ExpiresAt <= gateway.UtcNow ? throw new ApiProblem("Expired", "The sign-in has expired; get a new token.") : credentials;
    }
}
