using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Takes each request through validation, policy, rate limits and filters to its handler. It knows no transport. Thread-safe.</summary>
internal sealed class CommandDispatcher(IChatHost host)
{
    private readonly CallOrder<(string User, string Room)> _order = new();
    private readonly StateEffects _effects = new(host);

    public IMediaCalls? Media { get; init; }

    /// <summary>Null if the application has no policy.</summary>
    public Authorizer? Authorizer { get; init; }

    /// <summary>Clients may read the directory of public rooms.</summary>
    public bool ListsRooms { get; init; }

    /// <summary>Null if no guests are admitted.</summary>
    public GuestLinks? GuestLinks { get; init; }

    public RateLimits? Limits { get; init; }

    /// <summary>Null if the application has none.</summary>
    public MessageFilters? Filters
    {
        get;
        init => field = value is { IsUsed: true } ? value : null;
    }

    /// <summary>Null if the application has none. The transport resolves names with it before it builds a request.</summary>
    public UserLookup? Users
    {
        get;
        init => field = value is { IsUsed: true } ? value : null;
    }

    /// <summary>A user's requests reach a room in the order of these calls, however long the policy and the filters take.</summary>
    /// <exception cref="HostException">The cluster did not answer; the kind says whether the request may have taken effect.</exception>
    public ValueTask<Result<T>> DispatchAsync<T>(Caller caller, Request<T> request)
    {
        if (request.Validate(caller) is { } invalid)
            return new(invalid);

        // Not an async method: each call that waits for a commit would keep one more state machine alive.
        if (caller.Principal is not { } user)
            return Handle(caller, request);
        if (Authorizer is not null)
            return new(AuthorizeAndHandleAsync(caller, request));
        return Handle(
            request.FavoursAdmins && Authorizer.HasAdminRole(user) ? caller with { IsAdmin = true } : caller,
            request
        );
    }

    /// <summary>Asks only the policy, for something that a transport goes on doing. Null if it is allowed.</summary>
    /// <exception cref="HostException">The policy has failed.</exception>
    public async ValueTask<Rejection?> AuthorizeAsync(Caller caller, RoomEffects effects, string room) =>
        Authorizer is null || caller.IsTrusted
            ? null
            : (
                await Authorizer.DecideAsync(caller, effects, room, asksForAdmin: false).ConfigureAwait(false)
            ).Rejection;

    private async Task<Result<T>> AuthorizeAndHandleAsync<T>(Caller caller, Request<T> request)
    {
        ValueTask<Result<T>> running;
        using (var turn = request.Room is null ? null : _order.Enter((caller.User, request.Room)))
        {
            var deciding = DecideAsync(caller, request);
            if (turn is not null)
                await turn.Ready.ConfigureAwait(false);
            var (isAdmin, rejection) = await deciding.ConfigureAwait(false);
            running =
                rejection is null ? Handle(caller with { IsAdmin = isAdmin }, request)
                : request is RoomRequest { After: not IRoomHost.Unordered } retryable
                    ? new((Task<Result<T>>)(object)RejectAsync(caller, retryable, rejection))
                : new(rejection);
        }

        return await running.ConfigureAwait(false);
    }

    private async Task<Result<bool>> DecideAsync(Caller caller, Request request)
    {
        var effects = await _effects.OfAsync(caller, request).ConfigureAwait(false);
        return await Authorizer!
            .DecideAsync(caller, effects, request.Room, request.FavoursAdmins)
            .ConfigureAwait(false);
    }

    /// <summary>The policy may have allowed an earlier attempt of the command, as a quota does that this very command has used up.</summary>
    private async Task<Result<RoomReply>> RejectAsync(Caller caller, RoomRequest request, Rejection rejection)
    {
        var result = await request.RejectAsync(ContextOf(caller), rejection).ConfigureAwait(false);
        if (result.Rejection is not null || !request.Effects.HasFlag(RoomEffects.Read))
            return result;

        // The reply opens a subscription, so it must say whether the user is still a member, and the user must still be allowed to read.
        return await AuthorizeAsync(caller, RoomEffects.Read, request.Room!).ConfigureAwait(false)
            ?? await request.HandleAsync(ContextOf(caller)).ConfigureAwait(false);
    }

    private RequestContext ContextOf(Caller caller) =>
        new(caller, host, Media, Users)
        {
            Authorizer = caller.IsTrusted ? null : Authorizer,
            ListsRooms = ListsRooms,
            GuestLinks = GuestLinks,
            Filters = Filters,
        };

    private ValueTask<Result<T>> Handle<T>(Caller caller, Request<T> request)
    {
        if (!caller.IsTrusted && request.Cost != RateCost.None && !host.TryAdmit())
            return new(Rejections.Overloaded());
        var cost = caller.IsTrusted || Limits is null ? RateCost.None : request.Cost;
        if (cost != RateCost.None && Limits!.Count(caller.User, request.Room, cost) is { } busy)
            return new(busy);
        var running = Run(request, ContextOf(caller));
        return new(cost == RateCost.IfStored && Limits!.LimitsUsers ? ChargeAsync(caller.User, running) : running);
    }

    private async Task<Result<T>> ChargeAsync<T>(string user, Task<Result<T>> running)
    {
        var result = await running.ConfigureAwait(false);
        if (result.Value is RoomReply { Refusal: RoomRefusal.None, Remark: ReplyRemark.None })
            Limits!.Charge(user);
        return result;
    }

    private Task<Result<T>> Run<T>(Request<T> request, RequestContext context) =>
        Filters is not null && request is RoomRequest change
            ? (Task<Result<T>>)(object)Filters.HandleAsync(change, context)
            : request.HandleAsync(context);
}
