using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Rooms;

/// <summary>Gathers a room's answers and notifications, so that those of one commit go to each node as one message.</summary>
/// <remarks>Belongs to the room's actor, and is used on its turn only.</remarks>
internal sealed class RoomOutbox(string room, IActorContext context, TimeProvider time)
{
    /// <summary>A subscriber renews its subscription every 2 s.</summary>
    private static readonly TimeSpan SubscriptionLasts = TimeSpan.FromSeconds(15);

    private readonly Dictionary<IActorRef, List<RoomAnswer>> _answers = [];
    private readonly Dictionary<IActorRef, long> _subscribers = [];
    private List<RoomItem> _items = [];
    private bool _isFlushDue;

    public void Subscribe(IActorRef subscriber) => _subscribers[context.Watch(subscriber)] = time.GetTimestamp();

    public void Unsubscribe(IActorRef subscriber) => _subscribers.Remove(context.Unwatch(subscriber));

    /// <summary>Sends something to all subscribers at once.</summary>
    public void Broadcast(object message)
    {
        foreach (var subscriber in _subscribers.Keys) subscriber.Tell(message, context.Self);
    }

    public void Answer(IActorRef asker, RoomAnswer answer)
    {
        if (!_answers.TryGetValue(asker, out var answers)) _answers[asker] = answers = [];
        answers.Add(answer);
        FlushSoon();
    }

    public void Publish(StoredEvent stored, long seq)
    {
        // A notification has no gap, even if the last subscriber leaves and another one comes meanwhile.
        if (_subscribers.Count == 0 && _items.Count == 0) return;
        _items.Add(stored.ToItem(seq));
        FlushSoon();
    }

    public void Flush()
    {
        _isFlushDue = false;
        foreach (var (asker, answers) in _answers)
        {
            foreach (var some in FrameBudget.Split(answers, FrameBudget.SizeOf)) asker.Tell(new RoomAnswers(some), context.Self);
        }
        _answers.Clear();
        if (_items.Count == 0) return;
        foreach (var (silent, _) in _subscribers.Where(s => time.GetElapsedTime(s.Value) > SubscriptionLasts).ToList()) Unsubscribe(silent);
        foreach (var some in FrameBudget.Split(_items, FrameBudget.SizeOf)) Broadcast(new RoomNews(room, some));
        _items = [];
    }

    /// <summary>After what is in the mailbox already, which includes the other events of the same commit.</summary>
    private void FlushSoon()
    {
        if (_isFlushDue) return;
        _isFlushDue = true;
        context.Self.Tell(FlushDue.Instance, context.Self);
    }

    /// <summary>The actor calls <see cref="Flush"/> when it receives this.</summary>
    internal sealed class FlushDue : INoSerializationVerificationNeeded, IDeadLetterSuppression
    {
        public static readonly FlushDue Instance = new();
    }
}
