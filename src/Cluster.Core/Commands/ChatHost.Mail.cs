using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Commands;

/// <summary>What this node hears from rooms, and what other nodes send to the rooms that it hosts.</summary>
internal sealed partial class ChatHost
{
    /// <summary>The node that an actor takes the mail of. <paramref name="watch"/> is called for a new one.</summary>
    internal PeerNode PeerOf(IActorRef node, Func<IActorRef, IActorRef> watch) => _post.Find(node) ?? _post.Add(watch(node));

    internal void Read(EntityBatch mail, PeerNode from)
    {
        if (mail.Number == 0)
        {
            if (_life is { RoomsEnded.IsCompleted: false, Rooms: { } region }) foreach (var item in mail.Items) region.Tell(item, from.Actor);
            else SendBack(mail, from);
            return;
        }
        var isAfterALoss = mail.Number != from.Received + 1;
        from.Received = mail.Number;
        Read(from, mail.Items);
        if (isAfterALoss) _subscriptions.Gone(from);
    }

    /// <param name="message">Of a room.</param>
    /// <param name="from">Its node, if it came by mail.</param>
    internal void Heard(IWire message, PeerNode? from)
    {
        switch (message)
        {
            case EntityAnswers answers:
                var now = NowMs;
                foreach (var answer in answers.Items) Answered(answer, from, now);
                break;
            case EntityEvents news:
                foreach (var listener in _subscriptions.Of(news.Room)) listener.News(news.Items);
                break;
            case RoomTyping typing:
                foreach (var listener in _subscriptions.Of(typing.Room)) listener.Typing(typing.User);
                break;
            case EntityLocated here when from is not null:
                _routes.Found(here.Room, from, NowMs);
                break;
            case EntitySubscribed listening:
                Listening(listening, from, owner: null);
                break;
            case SubscriptionEnded gone when from is not null:
                _subscriptions.Gone(gone.Room, from);
                break;
        }
    }

    /// <inheritdoc cref="EntitySubscriptions.Answered" path="/summary" />
    internal IActorRef? Listening(EntitySubscribed listening, PeerNode? from, IActorRef? owner)
    {
        _routes.Heard(listening.Room, from, NowMs);
        return _subscriptions.Answered(listening, from, owner);
    }

    /// <summary>A room's actor has ended, or a node.</summary>
    internal void Gone(IActorRef actor)
    {
        if (_post.Remove(actor) is not { } peer)
        {
            _subscriptions.Gone(actor);
            return;
        }
        _routes.Forget(peer);
        _subscriptions.Gone(peer);
    }

    private void Read(PeerNode from, IReadOnlyList<IWire> items)
    {
        foreach (var item in items)
        {
            try { Heard(item, from); }
            catch (Exception cause) { _life?.System.Log.Error(cause, "A room's message could not be handed on."); } // It must cost no other room its own.
        }
    }

    /// <summary>Without a region nothing is forwarded, so the callers are to look for the shard at once.</summary>
    private void SendBack(EntityBatch mail, PeerNode from)
    {
        var failure = new EntityFailure(HostFailure.Unavailable, "The room is moving.");
        var numbers = mail.Items.SelectMany(item => item switch
        {
            RoomCall call => [call.Number],
            EntityCallBundle bundle => bundle.Calls.Select(call => call.Number),
            RoomQuestion question => [question.Number],
            _ => [],
        });
        foreach (var number in numbers) _post.Send(from, new EntityAnswers([new EntityAnswer(number, null, null, failure)]));
    }
}
