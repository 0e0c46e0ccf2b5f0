using ActorCluster.Commands;
using ActorCluster.Entities;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>
/// One call by a signed-in user that needs no session: an HTTP request, or a method of the hub. Each member throws
/// <see cref="ApiProblem"/> or <see cref="CallFailedException"/> if it fails.
/// </summary>
internal class UserCall(ClusterGateway gateway, Credentials credentials)
{
    private readonly ClientNames _names = new(
        credentials.User!,
        gateway.Host,
        gateway.Dispatcher.Users,
        gateway.MistakenNames
    );

    public ClusterGateway Gateway { get; } = gateway;

    public Credentials Credentials { get; } = credentials;

    public Caller Caller { get; } = credentials.ToCaller();

    /// <summary>
    /// Checks the request's origin, the node's readiness and the user's credentials, and returns the credentials.
    /// </summary>
    public static async Task<Credentials> AdmitAsync(HttpContext context, ClusterGateway gateway)
    {
        var request = context.Request;
        var origin = request.Headers.Origin.ToString();

        // Without an Origin header, Sec-Fetch-Site shows whether a page of another origin has caused the request.
        var isForeign =
            origin.Length > 0
                ? !gateway.MayConnectFrom(origin, request.Host.Value ?? "")
                : request.Headers["Sec-Fetch-Site"] is ["cross-site" or "same-site"];
        if (isForeign)
            throw new ApiProblem(
                "ForeignOrigin",
                "Pages of another origin may not call this API, unless it is in Cluster:Origins."
            );
        if (!gateway.AcceptsClients)
            throw ApiProblem.Retryable(
                "Unavailable",
                $"Node {gateway.NodeName} cannot serve requests now; try again, or try another node."
            );
        var credentials = Credentials.FromRequest(context, gateway.Options);
        if (credentials.User is null)
            throw new ApiProblem("NoUser", credentials.Error);
        if (await gateway.IdSource.CheckAsync(credentials).ConfigureAwait(false) is { } otherSource)
            throw new ApiProblem("NoUser", otherSource);
        if (credentials.ExpiresAt <= gateway.UtcNow)
            throw new ApiProblem("Expired", "The sign-in has expired; get a new token.");
        await gateway.StoreSignInAsync(credentials).ConfigureAwait(false);
        return credentials;
    }

    /// <summary>Returns the command with user ids in place of names, and the key of its room, if it has one.</summary>
    public async Task<(ClientFrame.Command Command, string? Room)> ResolveAsync(ClientFrame.Command command)
    {
        if (command.Room is not null && _names.KeyOf(command.Room) is null)
            throw new ApiProblem(CommandBindings.BadRoomName);
        var resolved = ValueOrThrow(await _names.ResolveAsync(Caller, command).ConfigureAwait(false));
        return (resolved, resolved.Room is null ? null : _names.KeyOf(resolved.Room));
    }

    public async Task<T> DispatchAsync<T>(Request<T> request) =>
        ValueOrThrow(await Gateway.Dispatcher.DispatchAsync(Caller, request).ConfigureAwait(false));

    public static T ValueOrThrow<T>(Result<T> result) =>
        result.Rejection is { } rejection ? throw new ApiProblem(rejection) : result.Value;
}
