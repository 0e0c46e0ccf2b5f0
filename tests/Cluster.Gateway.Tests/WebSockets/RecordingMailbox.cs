using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Configuration;
using Akka.Dispatch;
using Akka.Dispatch.MessageQueues;

namespace ActorCluster.Gateway.Tests;

/// <summary>A default mailbox that records the types of ActorCluster's messages. Only one system may use it.</summary>
public sealed class RecordingMailbox(Akka.Actor.Settings settings, Config config)
    : MailboxType(settings, config),
        IProducesMessageQueue<UnboundedMessageQueue>
{
    public static string Hocon { get; } =
        $"akka.actor.default-mailbox.mailbox-type = \"{typeof(RecordingMailbox).AssemblyQualifiedName}\"";

    public static ConcurrentQueue<string> Recorded { get; } = new();

    public override IMessageQueue Create(IActorRef owner, ActorSystem system) => new Recorder();

    private sealed class Recorder : UnboundedMessageQueue, IMessageQueue
    {
        void IMessageQueue.Enqueue(IActorRef receiver, Envelope envelope)
        {
            var type = envelope.Message.GetType();
            if (type.Namespace?.StartsWith("ActorCluster", StringComparison.Ordinal) == true)
                Recorded.Enqueue(type.Name);
            Enqueue(receiver, envelope);
        }
    }
}
