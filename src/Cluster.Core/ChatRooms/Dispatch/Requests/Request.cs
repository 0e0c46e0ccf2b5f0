using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>A command or query that a caller sends to the cluster, independent of its transport.</summary>
/// <param name="Room">The key of the room that the request concerns; null for none.</param>
internal abstract record Request(string? Room)
{
    /// <summary>The effects that the application's policy must allow in <see cref="Room"/>.</summary>
    public virtual RoomEffects Effects => Room is null ? RoomEffects.None : RoomEffects.Read;

    /// <summary>Whether the outcome depends on <see cref="Caller.IsAdmin"/>.</summary>
    public virtual bool DependsOnAdmin => false;

    public virtual RateCost Cost => RateCost.None;

    /// <summary>
    /// Checks the request as far as is possible without calling the cluster. Returns null if it is valid.
    /// </summary>
    public virtual Rejection? Validate(Caller caller) => null;
}

/// <summary>A request together with its handler.</summary>
internal abstract record Request<TResult>(string? Room) : Request(Room)
{
    /// <summary>
    /// Executes the request. <see cref="CommandDispatcher"/> calls it once the request has passed its checks.
    /// </summary>
    /// <exception cref="CallFailedException">The cluster did not reply.</exception>
    public abstract Task<Result<TResult>> HandleAsync(RequestContext context);
}

/// <summary>The caller and the services that a request's handler uses.</summary>
/// <param name="Caller">The originator of the request.</param>
/// <param name="Host">The cluster's rooms, presence and search.</param>
/// <param name="Media">Forwards requests to media servers; null if this node reaches none.</param>
/// <param name="Users">The application's user directory; null if it has none.</param>
internal readonly record struct RequestContext(Caller Caller, IChatHost Host, IMediaCalls? Media, UserLookup? Users)
{
    /// <summary>Checks the application's policy; null if the application has none, or is itself the caller.</summary>
    public Authorizer? Authorizer { get; init; }

    /// <summary>Orders the writes of a user for a room that do not pass that room's actor.</summary>
    public required CallOrder<(string User, string Room)> Writes { get; init; }

    /// <inheritdoc cref="CommandDispatcher.ListsRooms" />
    public bool ListsRooms { get; init; }

    /// <inheritdoc cref="CommandDispatcher.GuestLinks" />
    public GuestLinks? GuestLinks { get; init; }

    /// <inheritdoc cref="CommandDispatcher.Filters" />
    public MessageFilters? Filters { get; init; }

    /// <summary>
    /// Returns the rooms in which the policy allows the caller these effects, for a handler that spans several rooms.
    /// </summary>
    /// <exception cref="CallFailedException">The policy has failed.</exception>
    public async Task<IReadOnlySet<string>> AllowedRoomsAsync(RoomEffects effects, IEnumerable<string> rooms) =>
        Authorizer is null
            ? rooms.ToHashSet()
            : await Authorizer.AllowedRoomsAsync(Caller, effects, rooms).ConfigureAwait(false);
}
