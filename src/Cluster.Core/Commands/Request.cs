using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Something that a caller asks of the cluster, whatever transport it came by.</summary>
/// <param name="Room">The key of the room that it concerns; null for none.</param>
internal abstract record Request(string? Room)
{
    /// <summary>What the application's policy is asked about, for <see cref="Room"/>.</summary>
    public virtual RoomEffects Effects => Room is null ? RoomEffects.None : RoomEffects.Read;

    /// <summary>Whether the outcome depends on <see cref="Caller.IsAdmin"/>.</summary>
    public virtual bool FavoursAdmins => false;

    public virtual RateCost Cost => RateCost.None;

    /// <summary>What is wrong with it, as far as that can be told without asking the cluster; null for nothing.</summary>
    public virtual Rejection? Validate(Caller caller) => null;
}

/// <summary>A request together with its handler.</summary>
internal abstract record Request<TResult>(string? Room) : Request(Room)
{
    /// <summary>Called by <see cref="CommandDispatcher"/> once the request has passed its checks.</summary>
    /// <exception cref="HostException">The cluster did not answer.</exception>
    public abstract Task<Result<TResult>> HandleAsync(RequestContext context);
}

/// <summary>What a handler works with.</summary>
/// <param name="Caller">Who asks.</param>
/// <param name="Host">Rooms and presence.</param>
/// <param name="Media">Media servers; null if this node reaches none.</param>
/// <param name="Users">The application's directory; null if it has none.</param>
internal readonly record struct RequestContext(Caller Caller, IChatHost Host, IMediaCalls? Media, UserLookup? Users)
{
    /// <summary>Null if the application has no policy, or is itself the caller.</summary>
    public Authorizer? Authorizer { get; init; }

    /// <inheritdoc cref="CommandDispatcher.ListsRooms" />
    public bool ListsRooms { get; init; }

    /// <inheritdoc cref="CommandDispatcher.GuestLinks" />
    public GuestLinks? GuestLinks { get; init; }

    /// <inheritdoc cref="CommandDispatcher.Filters" />
    public MessageFilters? Filters { get; init; }

    /// <summary>For a handler that spans rooms: those of them in which the policy allows the caller these effects.</summary>
    /// <exception cref="HostException">The policy has failed.</exception>
    public async Task<IReadOnlySet<string>> AllowedAsync(RoomEffects effects, IEnumerable<string> rooms) =>
        Authorizer is null
            ? rooms.ToHashSet()
            : await Authorizer.AllowedAsync(Caller, effects, rooms).ConfigureAwait(false);
}

/// <summary>A value, or why there is none.</summary>
internal readonly record struct Result<T>(T Value, Rejection? Rejection = null)
{
    public static implicit operator Result<T>(Rejection rejection) => new(default!, rejection);
}

internal static class Result
{
    public static Result<T> Of<T>(T value) => new(value);
}

/// <summary>The result of a request that returns nothing.</summary>
internal readonly record struct Nothing;
