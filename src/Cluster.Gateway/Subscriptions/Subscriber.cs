using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>The services that all room subscriptions of a node share.</summary>
internal sealed record SubscriptionServices(CommandDispatcher Dispatcher, RoomFanouts Fanouts, BlockerCache Blockers)
{
    public CommandIds Ids { get; } = new();
}

/// <summary>Owns the room subscriptions of one connection, on any transport. Thread-safe.</summary>
/// <remarks>
/// A <i>recheck</i> asks the application's policy again whether the user may read each subscribed room.
/// </remarks>
internal sealed class Subscriber(SubscriptionServices services, Caller caller)
{
    public const int ReviewEveryMs = 60_000;

    /// <summary>
    /// Limits concurrent policy calls. A policy may use a database, and calls that wait for its connection pool would
    /// time out.
    /// </summary>
    private static readonly ParallelOptions s_recheckParallelism = new() { MaxDegreeOfParallelism = 16 };

    private readonly List<RoomSubscription> _subscriptions = [];
    private volatile Caller _caller = caller;
    private volatile int _rechecks;

    public string User { get; } = caller.User;

    public Caller Caller => _caller;

    /// <inheritdoc cref="IRoomSubscriber.OnlyWatches" />
    public bool OnlyWatches { get; init; }

    /// <summary>
    /// The number of rechecks that have started. Read it before sending a request whose reply opens a subscription, and
    /// pass it in <see cref="StreamStart.Rechecks"/>. The new subscription can then detect a recheck that it has
    /// missed.
    /// </summary>
    public int RecheckCount => _rechecks;

    /// <summary>When <see cref="ReviewAsync"/> is due. It spreads the connections that open together.</summary>
    public long ReviewAt { get; set; } = Environment.TickCount64 + Random.Shared.Next(ReviewEveryMs / 2, ReviewEveryMs);

    public RoomFanouts Fanouts => services.Fanouts;

    /// <inheritdoc cref="BlockerCache.OfAsync" />
    public Task<IReadOnlySet<string>?> BlockersAsync() => services.Blockers.OfAsync(User);

    /// <summary>Returns whether a room has a subscription that is neither closed nor being rechecked.</summary>
    public bool Receives(string room)
    {
        lock (_subscriptions)
            return _subscriptions.Exists(subscription => subscription.Key == room && subscription.Fanout is not null);
    }

    /// <summary>
    /// Checks that the user may read a room, and returns the allowed start position that is closest to the requested
    /// one. With <paramref name="stored"/>, the room is not asked.
    /// </summary>
    /// <exception cref="CallFailedException">The room, the database or the policy did not reply.</exception>
    public async Task<Result<StreamStart>> FindStartAsync(
        string room,
        StreamPosition from,
        StoredMembership? stored = null
    )
    {
        var rechecks = RecheckCount;
        var (membership, rejection) = await services
            .Dispatcher.DispatchAsync(Caller, new MembershipRequest(room) { Known = stored?.Status })
            .ConfigureAwait(false);
        if (rejection is not null)
            return rejection;
        var access = RoomAccess.Of(membership);
        if (!access.IsMember)
            return Rejections.Of(RoomRefusal.NotInRoom, room);

        var requested = from.After switch
        {
            StreamPosition.Now => membership.Head,
            StreamPosition.OwnJoin => membership.JoinedSeq,
            _ => from.After,
        };
        var lastCommon =
            from.At != 0 && from.At == stored?.CursorAt
                ? requested
                : await Fanouts
                    .FindLastCommonEventAsync(room, requested, from.At, membership.Bounds)
                    .ConfigureAwait(false);
        var readable = access.Clamp(lastCommon);
        var after = from.Newest < 0 ? readable : Math.Max(readable, membership.Head - from.Newest);
        var at = after == from.After ? from.At : await TimeOfAsync(room, after, membership).ConfigureAwait(false);
        return Result.Of(
            new StreamStart(access, after, rechecks)
            {
                At = at,
                Rewind = lastCommon < requested ? new StreamPosition(lastCommon, lastCommon == after ? at : 0) : null,
                Skips = after > (ConferenceKey.Is(room) ? readable : lastCommon),
            }
        );
    }

    /// <summary>
    /// Like <see cref="MembershipStatus.TimeOf"/>, also for a room that was loaded from a snapshot alone.
    /// </summary>
    /// <exception cref="CallFailedException">The database is unavailable.</exception>
    public ValueTask<long> TimeOfAsync(string room, long seq, MembershipStatus status) =>
        seq == status.Head && status.HeadAt == 0 ? new(Fanouts.TimeOfCursorAsync(room, seq)) : new(status.TimeOf(seq));

    /// <summary>
    /// Returns the user's membership status in a room, or a rejection if the policy does not let them read it.
    /// </summary>
    /// <exception cref="CallFailedException">The room or the policy did not reply.</exception>
    public ValueTask<Result<MembershipStatus>> MembershipAsync(string room) =>
        services.Dispatcher.DispatchAsync(Caller, new MembershipRequest(room));

    /// <summary>
    /// Asks the policy again about each subscription. Returns the number of rooms in which a subscription has ended.
    /// </summary>
    public async Task<int> RecheckAsync()
    {
        var open = BeginRecheck();
        foreach (var subscription in open)
            subscription.Suspend();
        var ended = new ConcurrentBag<string>();
        await Parallel
            .ForEachAsync(open, s_recheckParallelism, async (subscription, _) =>
            {
                if (!await subscription.RecheckAsync().ConfigureAwait(false))
                    ended.Add(subscription.Key);
            })
            .ConfigureAwait(false);
        return ended.Distinct().Count();
    }

    /// <summary>Ends the subscriptions that the policy now rejects. If it fails, they all go on.</summary>
    public async Task ReviewAsync()
    {
        if (services.Dispatcher.Authorizer is not { } authorizer)
            return;
        RoomSubscription[] open;
        lock (_subscriptions)
            open = [.. _subscriptions];
        try
        {
            var allowed = await authorizer
                .AllowedRoomsAsync(Caller, RoomEffects.Read, open.Select(subscription => subscription.Key))
                .ConfigureAwait(false);
            foreach (var denied in open.Where(subscription => !allowed.Contains(subscription.Key)))
            {
                var reason = await services
                    .Dispatcher.AuthorizeAsync(Caller, RoomEffects.Read, denied.Key)
                    .ConfigureAwait(false);
                if (reason is not null)
                    await denied.RevokeAsync(reason).ConfigureAwait(false);
            }
        }
        catch (CallFailedException)
        {
            // The authorizer has logged the policy's failure, and the next review asks again.
        }
    }

    /// <summary>Switches to renewed credentials, and ends the subscriptions that the policy rejects for them.</summary>
    /// <remarks>
    /// The previous credentials are still valid, so subscriptions are neither suspended during the check nor ended if
    /// the policy fails.
    /// </remarks>
    /// <exception cref="CallFailedException">The policy has failed. The previous credentials stay in use.</exception>
    public async Task RenewAsync(Caller renewed)
    {
        var previous = _caller;
        _caller = renewed;
        try
        {
            await Parallel
                .ForEachAsync(BeginRecheck(), s_recheckParallelism, async (subscription, _) =>
                {
                    var rejection = await services
                        .Dispatcher.AuthorizeAsync(renewed, RoomEffects.Read, subscription.Key)
                        .ConfigureAwait(false);
                    if (rejection is not null)
                        await subscription.RevokeAsync(rejection).ConfigureAwait(false);
                })
                .ConfigureAwait(false);
        }
        catch (CallFailedException)
        {
            _caller = previous;
            throw;
        }
    }

    /// <summary>
    /// Ends the connection, and removes the user from its conferences, whose media would otherwise continue.
    /// </summary>
    public void SignOut(Action disconnect)
    {
        List<string> conferences;
        lock (_subscriptions)
            conferences =
            [
                .. _subscriptions.Select(subscription => subscription.Key).Where(ConferenceKey.Is).Distinct(),
            ];
        disconnect();
        if (!OnlyWatches)
            conferences.ForEach(conference => _ = LeaveAsync(conference));
    }

    /// <summary>
    /// Registers a subscription. Returns false if a recheck has started since <paramref name="rechecks"/> was read.
    /// That recheck did not include this subscription, so the subscription must recheck itself.
    /// </summary>
    internal bool Add(RoomSubscription subscription, int rechecks)
    {
        lock (_subscriptions)
        {
            _subscriptions.Add(subscription);
            return rechecks == _rechecks;
        }
    }

    internal void Remove(RoomSubscription subscription)
    {
        lock (_subscriptions)
            _subscriptions.Remove(subscription);
    }

    /// <summary>
    /// Asks the policy. Returns null if it allows the effects, and a rejection if it denies them or fails.
    /// </summary>
    internal async Task<Rejection?> AuthorizeAsync(RoomEffects effects, string room)
    {
        try
        {
            return await services.Dispatcher.AuthorizeAsync(Caller, effects, room).ConfigureAwait(false);
        }
        catch (CallFailedException failure)
        {
            return Failures.ToRejection(failure);
        }
    }

    internal async Task LeaveAsync(string conference)
    {
        var request = new RoomRequest(conference, new LeaveCommand(User), services.Ids.Next());
        try
        {
            await services.Dispatcher.DispatchAsync(Caller, request).ConfigureAwait(false);
            services.Ids.Release(request.Id);
        }
        catch (CallFailedException)
        {
            // No retry is needed. The conference removes the user once they have been without a connection for long
            // enough.
        }
    }

    /// <summary>
    /// Starts a recheck, and returns the subscriptions to check; none if the application has no policy. A subscription
    /// that is still opening is not included: it sees in <see cref="Add"/> that the count has changed, and rechecks
    /// itself.
    /// </summary>
    private RoomSubscription[] BeginRecheck()
    {
        if (services.Dispatcher.Authorizer is null)
            return [];
        lock (_subscriptions)
        {
            _rechecks++;
            return [.. _subscriptions];
        }
    }
}
