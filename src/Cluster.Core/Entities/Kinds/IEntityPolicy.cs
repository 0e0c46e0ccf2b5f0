using System.Security.Claims;

namespace ActorCluster.Entities;

/// <summary>
/// Decides what the gateway's clients may do with the entities of one kind. Register it as a singleton or scoped
/// service on every node. Without it clients cannot reach the kind. It does not apply to the application's own calls.
/// </summary>
/// <remarks>
/// If a call throws, or takes longer than <c>Cluster:Limits:PolicyTimeout</c>, the request has no effect and the client
/// is told to retry. Guests of conferences are rejected without a call.
/// </remarks>
public interface IEntityPolicy<TState, TCommand, TEvent>
    where TState : notnull
    where TCommand : class
    where TEvent : class
{
    /// <summary>
    /// Returns whether a user may send a command. It is called again if the client resends the command. The default is
    /// false.
    /// </summary>
    /// <param name="user">The signed-in user, whose id becomes <see cref="CommandContext.User"/>.</param>
    /// <param name="id">The entity's id.</param>
    /// <param name="command">
    /// The client's command. It may be any command of the kind, including one that is meant for a timer.
    /// </param>
    /// <param name="cancel">Cancelled when the time limit has passed.</param>
    ValueTask<bool> MaySendAsync(ClaimsPrincipal user, string id, TCommand command, CancellationToken cancel) =>
        new(false);

    /// <summary>
    /// Returns whether a user may read an entity's whole state and all its events, with their users. The default is
    /// false.
    /// </summary>
    /// <param name="user">The signed-in user.</param>
    /// <param name="id">The entity's id.</param>
    /// <param name="cancel">Cancelled when the time limit has passed.</param>
    ValueTask<bool> MayWatchAsync(ClaimsPrincipal user, string id, CancellationToken cancel) => new(false);
}
