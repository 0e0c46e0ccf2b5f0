namespace ActorCluster.SignalR;

/// <summary>A connection to a hub, on any node.</summary>
/// <param name="ConnectionId">As in <c>Context.ConnectionId</c>.</param>
/// <param name="UserId">As in <c>Context.UserIdentifier</c>; null for an anonymous connection.</param>
public sealed record HubClient(string ConnectionId, string? UserId);

/// <summary>A connection has joined or left a hub, or one of its groups.</summary>
/// <param name="Client">The connection.</param>
/// <param name="HasJoined">False if it has left, was closed, or was on a node that is gone.</param>
public sealed record HubChange(HubClient Client, bool HasJoined);
