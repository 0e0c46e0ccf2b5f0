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
    /// <remarks>
    /// <para>
    /// The rules also decide each copy of a resent command until one is accepted. So if a decision changes during a
    /// reconnect, the client may get a rejection although another copy took effect.
    /// </para>
    /// <para>
    /// The command is validated before this call. A constructor parameter that is not nullable and has no default must
    /// have a value. So must that of a struct without <c>[JsonConstructor]</c>, unless its default is zero. The items
    /// of lists and members of generic types are not checked for null, an enum accepts any number, and unknown
    /// properties are ignored. A time without an offset is read in the node's time zone. If a rule throws, the client
    /// gets the error <c>Faulted</c>, without the exception's text.
    /// </para>
    /// </remarks>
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
    /// <remarks>
    /// It is called for each read of the state. For a stream, it is called when the stream opens or resumes, when the
    /// client renews its access token, and by <c>RecheckUserAsync</c>. A recheck also covers a read that is under way,
    /// but a command that has already reached the policy may still take effect. Erasing or disconnecting a user ends
    /// their streams.
    /// </remarks>
    /// <param name="user">The signed-in user.</param>
    /// <param name="id">The entity's id.</param>
    /// <param name="cancel">Cancelled when the time limit has passed.</param>
    ValueTask<bool> MayWatchAsync(ClaimsPrincipal user, string id, CancellationToken cancel) => new(false);
}
