using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>
/// Takes each request through validation, the authorization policy, rate limits and message filters to its handler. It
/// is independent of the transport. Thread-safe.
/// </summary>
internal sealed class CommandDispatcher(IChatHost host)
{
    private readonly CallOrder<(string User, string Room)> _order = new();
    private readonly CallOrder<(string User, string Room)> _writes = new();
    private readonly StateEffects _effects = new(host);

    /// <summary>Forwards signalling requests to media servers; null if this node reaches none.</summary>
    public IMediaCalls? Media { get; init; }

    /// <summary>Checks requests against the application's policy; null if the application has none.</summary>
    public Authorizer? Authorizer { get; init; }

    /// <summary>Whether clients may read the directory of public rooms.</summary>
    public bool ListsRooms { get; init; }

    /// <summary>Signs guest links; null if guests are not admitted.</summary>
    public GuestLinks? GuestLinks { get; init; }

    /// <summary>The rate limits for clients; null for none.</summary>
    public RateLimits? Limits { get; init; }

    /// <summary>The limits of clients' streamed messages; null for none.</summary>
    public OpenMessageLimits? OpenMessages { get; init; }

    /// <summary>The application's message filters; null if it has registered none.</summary>
    public MessageFilters? Filters
    {
        get;
        init => field = value is { IsUsed: true } ? value : null;
    }

    /// <summary>
    /// The application's user directory; null if it has none. The transport resolves names with it before it builds a
    /// request.
    /// </summary>
    public UserLookup? Users
    {
        get;
        init => field = value is { IsUsed: true } ? value : null;
    }

    /// <summary>
    /// Checks and handles a request. A user's requests reach a room in the order of these calls, however long the
    /// policy and the filters take.
    /// </summary>
    /// <exception cref="CallFailedException">
    /// The cluster did not reply. The exception's kind says whether the request may have taken effect.
    /// </exception>
    public ValueTask<Result<T>> DispatchAsync<T>(Caller caller, Request<T> request)
    {
        if (request.Validate(caller) is { } invalid)
            return new(invalid);

        // This method is deliberately not async. Otherwise each call that waits for a commit would keep one more state
        // machine in memory.
        if (caller.Principal is not { } user)
            return Handle(caller, request);
        if (Authorizer is not null)
            return new(AuthorizeAndHandleAsync(caller, request));
        return Handle(
            request.DependsOnAdmin && Authorizer.HasAdminRole(user) ? caller with { IsAdmin = true } : caller,
            request
        );
    }

    /// <summary>
    /// Checks only the policy, for an ongoing activity of a transport such as a subscription. Returns null if the
    /// effects are allowed.
    /// </summary>
    /// <exception cref="CallFailedException">The policy has failed.</exception>
    public async ValueTask<Rejection?> AuthorizeAsync(Caller caller, RoomEffects effects, string room)
    {
        if (Authorizer is null || caller.IsTrusted)
            return null;
        var decision = await Authorizer.DecideAsync(caller, effects, room, asksForAdmin: false).ConfigureAwait(false);
        return decision.Rejection;
    }

    private async Task<Result<T>> AuthorizeAndHandleAsync<T>(Caller caller, Request<T> request)
    {
        ValueTask<Result<T>> running;
        using (var turn = request.Room is null ? null : _order.Enter((caller.User, request.Room)))
        {
            var deciding = DecideAsync(caller, request);
            if (turn is not null)
                await turn.Ready.ConfigureAwait(false);
            var (isAdmin, rejection) = await deciding.ConfigureAwait(false);
            if (rejection is null)
                running = Handle(caller with { IsAdmin = isAdmin }, request);
            else if (request is RoomRequest { After: not IRoomHost.Unordered } retryable)
                running = new((Task<Result<T>>)(object)RejectUnlessAppliedAsync(caller, retryable, rejection));
            else
                running = new(rejection);
        }

        return await running.ConfigureAwait(false);
    }

    private async Task<Result<bool>> DecideAsync(Caller caller, Request request)
    {
        var effects = await _effects.GetEffectsAsync(caller, request).ConfigureAwait(false);
        return await Authorizer!
            .DecideAsync(caller, effects, request.Room, request.DependsOnAdmin)
            .ConfigureAwait(false);
    }

    /// <summary>Rejects a command that the policy forbids, unless an earlier attempt of it has taken effect.</summary>
    /// <remarks>
    /// The policy may have allowed the earlier attempt, for example if this very command used up a quota.
    /// </remarks>
    private async Task<Result<RoomReply>> RejectUnlessAppliedAsync(
        Caller caller,
        RoomRequest request,
        Rejection rejection
    )
    {
        var result = await request.RejectUnlessAppliedAsync(CreateContext(caller), rejection).ConfigureAwait(false);
        if (result.Rejection is not null || !request.Effects.HasFlag(RoomEffects.Read))
            return result;

        // The earlier attempt took effect. But the reply to this command also opens a subscription, so check that the
        // user may still read, and then send the command again to get the current membership.
        return await AuthorizeAsync(caller, RoomEffects.Read, request.Room!).ConfigureAwait(false)
            ?? await request.HandleAsync(CreateContext(caller)).ConfigureAwait(false);
    }

    private RequestContext CreateContext(Caller caller) =>
        new(caller, host, Media, Users)
        {
            Authorizer = caller.IsTrusted ? null : Authorizer,
            Writes = _writes,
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
        var running =
            !caller.IsTrusted && OpenMessages is not null && OpenMessageGate.Concerns(request)
                ? HandleStreamedAsync(caller, request)
                : FilterAndHandleAsync(request, CreateContext(caller));
        return new(cost == RateCost.IfStored && Limits!.LimitsUsers ? ChargeAsync(caller.User, running) : running);
    }

    private Task<Result<T>> HandleStreamedAsync<T>(Caller caller, Request<T> request) =>
        OpenMessageGate.RunAsync(OpenMessages!, caller.User, request, () =>
            FilterAndHandleAsync(request, CreateContext(caller))
        );

    /// <summary>Charges a request against the user's rate limit if it turns out to have stored an event.</summary>
    private async Task<Result<T>> ChargeAsync<T>(string user, Task<Result<T>> running)
    {
        var result = await running.ConfigureAwait(false);
        if (result.Value is RoomReply { Refusal: RoomRefusal.None, Remark: ReplyRemark.None })
            Limits!.Charge(user);
        return result;
    }

    private Task<Result<T>> FilterAndHandleAsync<T>(Request<T> request, RequestContext context) =>
        Filters is not null && request is RoomRequest change
            ? (Task<Result<T>>)(object)Filters.HandleAsync(change, context)
            : request.HandleAsync(context);
}
