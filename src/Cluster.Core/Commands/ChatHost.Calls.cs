using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Rooms;
using ActorCluster.Storage;

namespace ActorCluster.Commands;

/// <summary>A call from its first sending until it is answered or given up.</summary>
internal sealed partial class ChatHost
{
    private const int ConfirmEveryMs = 2_000;

    /// <summary>Queued subscriptions for each tick, and the same while many calls wait.</summary>
    private const int SubscriptionsPerTick = 250, SubscriptionsPerBusyTick = 25;

    private int _ticking;
    private long _confirmAtMs;

    public bool TryAdmit()
    {
        if (_load.Admits(_calls.OfClients - _routes.Held)) return true;
        Meters?.Overloaded();
        return false;
    }

    private long GiveUpAtMs() => NowMs + (long)_settings.AskTimeout.TotalMilliseconds;

    private static HostException NotHosted(PendingCall call)
    {
        var method = call.Message is not IEntityMessage message ? "WithPresence" : ConferenceKey.Is(message.Room) ? "WithConferences" : "WithChatRooms";
        return new HostException(HostFailure.NotHosted, $"This server does not host that. Call {method}() inside AddAkka.");
    }

    private Task<RoomReply> ExecuteAsync(RoomCall call, bool ofAClient, bool inline) =>
        Spans.AreWanted || Meters?.TimesCalls == true ? MeasureAsync(call, ofAClient, inline) : CallRoom(call, ofAClient, inline);

    private Task<RoomReply> MeasureAsync(RoomCall call, bool ofAClient, bool inline) =>
        CallSpans.AroundAsync(call, traced => CallRoom(traced, ofAClient, inline), Meters);

    private Task<RoomReply> CallRoom(RoomCall call, bool ofAClient, bool inline) =>
        Call(new PendingCall<RoomReply>(call.Number, call.Room, call, inline) { GiveUpAtMs = GiveUpAtMs(), IsOfAClient = ofAClient });

    private Task<T> Call<T>(PendingCall<T> call)
    {
        if (_life is { } life && life.For(call) is null) return Task.FromException<T>(NotHosted(call));
        if (!_calls.TryAdd(call))
        {
            return Task.FromException<T>(_calls.IsClosed
                ? new HostException(HostFailure.Unavailable, "This node is stopping; ask another one.")
                : new HostException(HostFailure.Busy, $"Too many calls to {call.Target} wait for an answer. Repeat it later."));
        }
        Send(call, NowMs);
        return call.Task;
    }

    private void Send(PendingCall call, long nowMs)
    {
        if (call.Message is IEntityMessage)
        {
            _routes.Send(call, nowMs);
            return;
        }
        call.Sent(nowMs);
        if (_life is { } life) life.Presence?.Tell(call.Message, life.Actor);
    }

    /// <param name="answer">Of a room.</param>
    /// <param name="from">Its node, if it came by mail.</param>
    /// <param name="nowMs">When it came.</param>
    private void Answered(in EntityAnswer answer, PeerNode? from, long nowMs)
    {
        if (answer.Failure is { } failure)
        {
            if (_calls.Find(answer.Number) is { } failed) Failed(failed, failure, nowMs);
            return;
        }
        if (_calls.Remove(answer.Number) is not { } call) return;
        _load.Answered(nowMs - call.SentAtMs);
        if (call.Via != from) _routes.Heard(call.Target, from, nowMs);
        Count(call, answer.Reply);
        call.Answer(answer.Reply ?? (object)answer.Standing!);
    }

    private void Count(PendingCall call, RoomReply? reply)
    {
        if (Meters is not { } meters || call.Message is not RoomCall { Command: var command }) return;
        meters.Latencies.Add(Stopwatch.GetElapsedTime(call.Began));
        if (command is SayCommand && reply is { Refusal: RoomRefusal.None }) meters.MessageStored();
    }

    private void Failed(PendingCall call, EntityFailure failure, long nowMs)
    {
        var isFirst = call.Trouble is null;
        call.Trouble = failure;
        call.Rejected();
        if (failure.Kind == HostFailure.StoreUnavailable) _journal.Health.Suspect(); // Another node's disk is this node's too.
        switch (failure.Kind)
        {
            // Its next owner is there already, or what it comes behind was on its way.
            case HostFailure.Unavailable or HostFailure.OutOfOrder when isFirst:
                Send(call, nowMs);
                break;
            case HostFailure.Unavailable or HostFailure.StoreUnavailable:
            case HostFailure.OutOfOrder when call.Message is RoomCall late && _calls.IsWaiting(late.Room, late.Id with { Sequence = late.After }):
                break;
            default:
                _calls.Remove(call.Number)?.Fail(failure.Kind, failure.Text);
                break;
        }
    }

    private void SendAgain()
    {
        if (Interlocked.Exchange(ref _ticking, 1) != 0) return;
        try
        {
            var now = NowMs;
            var life = _life;
            _load.Tick(now);
            _routes.PauseMs = _load.PauseMs(_calls.Count);
            _routes.Tick(life?.Rooms is not null && _node.MemberWithout(EntityBatch.Capability) is null, now);
            var (again, over) = _calls.Due(now);
            foreach (var call in again) Send(call, now);
            foreach (var call in over) GiveUp(call);
            if (life is null) return;
            KeepInTouch(now);
            if (life.Presence is not { } presence) return;
            foreach (var held in _holdings.News(life.Self, TimeSpan.FromMilliseconds(now))) presence.Tell(held, life.Actor);
            foreach (var watch in _watches.Due(TimeSpan.FromMilliseconds(now))) presence.Tell(watch, life.Actor);
        }
        finally
        {
            Volatile.Write(ref _ticking, 0);
        }
    }

    private void KeepInTouch(long nowMs)
    {
        _subscriptions.AskSome(_calls.Count > 2 * SubscriptionsPerTick ? SubscriptionsPerBusyTick : SubscriptionsPerTick, nowMs);
        if (nowMs < _confirmAtMs) return;
        _confirmAtMs = nowMs + ConfirmEveryMs;
        _post.Confirm();
    }

    private void GiveUp(PendingCall call)
    {
        Count(call, reply: null);
        var givenUp = $"Given up after {_settings.AskTimeout.TotalSeconds:0.###} s";
        if (_node.NotStarted is { } advice)
        {
            call.Fail(HostFailure.NotStarted, $"{advice} {givenUp}; the call had no effect.");
            return;
        }
        var (kind, why) = call.Trouble is { } trouble ? (trouble.Kind, trouble.Text)
            : _life is null ? (HostFailure.Unavailable, "This node is no member yet.")
            : WithoutHosts((call.Message as IEntityMessage)?.Room) is { } nobody ? (HostFailure.Unavailable, nobody)
            : _node.State == HostState.StoreAway ? (HostFailure.StoreUnavailable, "The database is unavailable.")
            : (HostFailure.Timeout, $"{call.Target} did not answer.");
        var hint = StoreErrors.AdviceOn($"{why} {_node.StoreFault}");
        call.Fail(kind, $"{why.TrimEnd('.')}. {givenUp}; the call may have taken effect.{hint}");
    }
}
