using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>The application's rule in front of what rooms decide. Returns why a user may not do something, or null.</summary>
internal delegate ValueTask<string?> CommandPolicy(ClaimsPrincipal user, CommandIntent intent, string room);

/// <summary>Takes each request through validation, policy, rate limits and filters to its handler. It knows no transport. Thread-safe.</summary>
internal sealed class CommandDispatcher(IChatHost host)
{
    public IMediaCalls? Media { get; init; }

    public CommandPolicy? Policy { get; init; }

    /// <summary>Clients may read the directory of public rooms.</summary>
    public bool ListsRooms { get; init; }

    /// <summary>Null if no guests are admitted.</summary>
    public GuestLinks? GuestLinks { get; init; }

    public RateLimits? Limits { get; init; }

    /// <summary>Null if the application has none.</summary>
    public MessageFilters? Filters { get; init => field = value is { IsUsed: true } ? value : null; }

    /// <summary>Null if the application has none. The transport resolves names with it before it builds a request.</summary>
    public UserLookup? Users { get; init => field = value is { IsUsed: true } ? value : null; }

    /// <summary>Unless there is an asynchronous policy or a filter, a command takes its place in the room's order before this returns.</summary>
    /// <exception cref="HostException">The cluster did not answer; the kind says whether the request may have taken effect.</exception>
    public ValueTask<Result<T>> DispatchAsync<T>(Caller caller, Request<T> request)
    {
        if (request.Validate(caller) is { } invalid) return new(invalid);

        // Not an async method: each call that waits for a commit would keep one more state machine alive.
        return Policy is not null && !caller.IsTrusted && request is { Intent: { } intent, Room: { } room }
            ? AskPolicyAsync(Policy(caller.Principal!, intent, room), caller, request)
            : Handle(caller, request);
    }

    private async ValueTask<Result<T>> AskPolicyAsync<T>(ValueTask<string?> verdict, Caller caller, Request<T> request) =>
        await verdict.ConfigureAwait(false) is { } why
            ? new Rejection(nameof(RoomRefusal.NotAllowed), why)
            : await Handle(caller, request).ConfigureAwait(false);

    private ValueTask<Result<T>> Handle<T>(Caller caller, Request<T> request)
    {
        if (!caller.IsTrusted && request.Cost != RateCost.None && !host.TryAdmit()) return new(Rejections.Overloaded());
        var cost = caller.IsTrusted || Limits is null ? RateCost.None : request.Cost;
        if (cost != RateCost.None && Limits!.Count(caller.User, request.Room, cost) is { } busy) return new(busy);
        var running = Run(request, new RequestContext(caller, host, Media, Users) { Policy = Policy, ListsRooms = ListsRooms, GuestLinks = GuestLinks });
        return new(cost == RateCost.IfStored && Limits!.LimitsUsers ? ChargeAsync(caller.User, running) : running);
    }

    private async Task<Result<T>> ChargeAsync<T>(string user, Task<Result<T>> running)
    {
        var result = await running.ConfigureAwait(false);
        if (result.Value is RoomReply { Refusal: RoomRefusal.None, Remark: ReplyRemark.None }) Limits!.Charge(user);
        return result;
    }

    private Task<Result<T>> Run<T>(Request<T> request, RequestContext context) => Filters is not null && request is RoomRequest change
        ? (Task<Result<T>>)(object)Filters.HandleAsync(change, context)
        : request.HandleAsync(context);
}
