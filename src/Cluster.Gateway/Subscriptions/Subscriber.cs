using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>What the subscriptions of a node share.</summary>
internal sealed record SubscriptionServices(CommandDispatcher Dispatcher, RoomRelays Relays)
{
    public CommandIds Ids { get; } = new();
}

/// <summary>One connection of any transport, as the owner of its subscriptions. Thread-safe.</summary>
internal sealed class Subscriber(SubscriptionServices services, Caller caller)
{
    /// <summary>A policy may use a database, and a call that waits for its pool would run out of time.</summary>
    private static readonly ParallelOptions s_rechecksAtOnce = new() { MaxDegreeOfParallelism = 16 };

    private readonly List<RoomSubscription> _open = [];
    private volatile Caller _caller = caller;
    private volatile int _rechecks;

    public string User { get; } = caller.User;

    public Caller Caller => _caller;

    /// <inheritdoc cref="IRoomSubscriber.OnlyWatches" />
    public bool OnlyWatches { get; init; }

    /// <summary>How many rechecks have begun. Read it before a request whose answer opens a subscription.</summary>
    public int Rechecks => _rechecks;

    public RoomRelays Relays => services.Relays;

    /// <summary>Checks that the user may read a room. The stream begins where the client asks, as far as that is allowed.</summary>
    /// <exception cref="HostException">The room, the database or the policy did not answer.</exception>
    public async Task<Result<StreamStart>> FindStartAsync(string room, StreamPosition from)
    {
        var rechecks = Rechecks;
        var (standing, rejection) = await MembershipAsync(room).ConfigureAwait(false);
        if (rejection is not null)
            return rejection;
        var access = RoomAccess.Of(standing);
        if (!access.IsMember)
            return Rejections.Of(RoomRefusal.NotInRoom, room);

        var claimed = from.After switch
        {
            StreamPosition.Now => standing.Head,
            StreamPosition.OwnJoin => standing.JoinedSeq,
            _ => from.After,
        };
        var shared = await Relays.SharedAsync(room, claimed, from.At, standing.Bounds).ConfigureAwait(false);
        var readable = access.Clamp(shared);
        var after = from.Newest < 0 ? readable : Math.Max(readable, standing.Head - from.Newest);
        return Result.Of(
            new StreamStart(access, after, rechecks)
            {
                At = after == from.After ? from.At : standing.TimeOf(after),
                Rewind = shared < claimed ? new StreamPosition(shared, standing.TimeOf(shared)) : null,
                Skips = after > readable,
            }
        );
    }

    /// <summary>What a room says of the user, if the policy lets them read it.</summary>
    /// <exception cref="HostException">The room or the policy did not answer.</exception>
    public ValueTask<Result<MembershipStatus>> MembershipAsync(string room) =>
        services.Dispatcher.DispatchAsync(Caller, new MembershipRequest(room));

    /// <summary>Asks the policy again about each subscription. Returns in how many rooms one has ended.</summary>
    public async Task<int> RecheckAsync()
    {
        var open = BeginRecheck();
        foreach (var subscription in open)
            subscription.Suspend();
        var ended = new ConcurrentBag<string>();
        await Parallel
            .ForEachAsync(open, s_rechecksAtOnce, async (subscription, _) =>
            {
                if (!await subscription.RecheckAsync().ConfigureAwait(false))
                    ended.Add(subscription.Key);
            })
            .ConfigureAwait(false);
        return ended.Distinct().Count();
    }

    /// <summary>Takes a renewed sign-in, and ends the subscriptions that the policy rejects with it.</summary>
    /// <remarks>The former sign-in still holds, so no subscription waits for the policy, or ends because that fails.</remarks>
    /// <exception cref="HostException">The policy has failed, and the former sign-in stays.</exception>
    public async Task RenewAsync(Caller renewed)
    {
        var former = _caller;
        _caller = renewed;
        try
        {
            await Parallel
                .ForEachAsync(BeginRecheck(), s_rechecksAtOnce, async (subscription, _) =>
                {
                    var rejection = await services
                        .Dispatcher.AuthorizeAsync(renewed, RoomEffects.Read, subscription.Key)
                        .ConfigureAwait(false);
                    if (rejection is not null)
                        await subscription.RevokeAsync(rejection).ConfigureAwait(false);
                })
                .ConfigureAwait(false);
        }
        catch (HostException)
        {
            _caller = former;
            throw;
        }
    }

    /// <summary>Ends the connection, and takes the user out of its conferences, whose media would go on without it.</summary>
    public void SignOut(Action disconnect)
    {
        List<string> conferences;
        lock (_open)
            conferences = [.. _open.Select(subscription => subscription.Key).Where(ConferenceKey.Is).Distinct()];
        disconnect();
        if (!OnlyWatches)
            conferences.ForEach(conference => _ = LeaveAsync(conference));
    }

    /// <summary>False if a recheck has begun since the policy was asked, and so has missed this subscription.</summary>
    internal bool Add(RoomSubscription subscription, int rechecks)
    {
        lock (_open)
        {
            _open.Add(subscription);
            return rechecks == _rechecks;
        }
    }

    internal void Remove(RoomSubscription subscription)
    {
        lock (_open)
            _open.Remove(subscription);
    }

    /// <summary>Null if the policy allows it. A policy that fails does not.</summary>
    internal async Task<Rejection?> WhyNotAsync(RoomEffects effects, string room)
    {
        try
        {
            return await services.Dispatcher.AuthorizeAsync(Caller, effects, room).ConfigureAwait(false);
        }
        catch (HostException failure)
        {
            return Failures.Of(failure);
        }
    }

    internal async Task LeaveAsync(string conference)
    {
        var request = new RoomRequest(conference, new LeaveCommand(User), services.Ids.Next());
        try
        {
            await services.Dispatcher.DispatchAsync(Caller, request).ConfigureAwait(false);
            services.Ids.Answered(request.Id);
        }
        catch (HostException)
        {
            // The conference drops the user when they have been without a connection for long enough.
        }
    }

    /// <summary>Returns the subscriptions to ask about. Those that are opening ask again by themselves.</summary>
    private RoomSubscription[] BeginRecheck()
    {
        if (services.Dispatcher.Authorizer is null)
            return [];
        lock (_open)
        {
            _rechecks++;
            return [.. _open];
        }
    }
}
