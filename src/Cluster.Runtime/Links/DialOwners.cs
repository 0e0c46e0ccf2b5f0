using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Remote;

namespace ActorCluster.Links;

/// <summary>
/// Detects when the Akka.Remote actor that requested an outbound link (the link's owner) has stopped, because
/// Akka.Remote does not tell the transport. A link that is established after its owner has stopped would exchange
/// heartbeats forever, while no actor reads its messages. The other node would keep using that link, and read from no
/// other.
/// </summary>
/// <remarks>
/// Thread-safe. It handles Akka.Remote's events on the publisher's thread instead of through a mailbox. A queued event
/// that one owner has stopped could arrive after the next owner has dialled, and would be mistaken for the end of that
/// next owner.
/// </remarks>
internal sealed class DialOwners(IActorRefProvider provider) : MinimalActorRef
{
    private readonly ConcurrentDictionary<string, TaskCompletionSource> _owners = [];

    public override ActorPath Path { get; } = provider.RootPath / "dial-owners";

    public override IActorRefProvider Provider => provider;

    /// <summary>
    /// Registers a new owner for a peer, which replaces the previous one. Returns a task that completes when the new
    /// owner has stopped or is replaced.
    /// </summary>
    public Task Add(Address peer)
    {
        End(peer);
        return (_owners[LinkRoutes.KeyOf(peer)] = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
    }

    protected override void TellInternal(object message, IActorRef sender)
    {
        if (message is DisassociatedEvent { IsInbound: false } stopped)
            End(stopped.RemoteAddress);
    }

    private void End(Address peer)
    {
        if (_owners.TryRemove(LinkRoutes.KeyOf(peer), out var owner))
            owner.SetResult();
    }
}
