using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>The application's rule in front of what rooms decide. Returns why a user may not do something, or null.</summary>
internal delegate ValueTask<string?> CommandPolicy(ClaimsPrincipal user, CommandIntent intent, string room);

/// <summary>Takes each request through validation, policy and rate limits to its handler. It knows no transport. Thread-safe.</summary>
internal sealed class CommandDispatcher(IChatHost host)
{
    public IMediaCalls? Media { get; init; }

    public CommandPolicy? Policy { get; init; }

    public RateLimits? Limits { get; init; }

    /// <summary>Unless the policy is asynchronous, a command takes its place in the room's order before this returns.</summary>
    /// <exception cref="HostException">The cluster did not answer; the kind says whether the request may have taken effect.</exception>
    public async ValueTask<Result<T>> DispatchAsync<T>(Caller caller, Request<T> request)
    {
        if (request.Validate(caller) is { } invalid) return invalid;
        if (caller.Principal is { } principal && request.Room is { } room)
        {
            if (request.Intent is { } intent && Policy is not null && await Policy(principal, intent, room).ConfigureAwait(false) is { } why)
                return new Rejection(nameof(RoomRefusal.NotAllowed), why);
            if (request.IsRateLimited && Limits?.Count(caller.User, room) is { } busy) return busy;
        }
        return await request.HandleAsync(new RequestContext(caller, host, Media)).ConfigureAwait(false);
    }
}
