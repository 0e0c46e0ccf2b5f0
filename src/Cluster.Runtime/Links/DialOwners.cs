using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Remote;

namespace ActorCluster.Links;

/// <summary>
/// Knows when the actor of Akka.Remote that asked for a link has stopped, which Akka.Remote tells no transport. A link that is made after that would beat for ever with
/// nobody behind it, and the other node would read no other.
/// </summary>
/// <remarks>Without a mailbox: word of one owner's end must not arrive after the next has dialled. Thread-safe.</remarks>
internal sealed class DialOwners(IActorRefProvider provider) : MinimalActorRef
{
    private readonly ConcurrentDictionary<string, TaskCompletionSource> _owners = [];

    public override ActorPath Path { get; } = provider.RootPath / "dial-owners";

    public override IActorRefProvider Provider => provider;

    /// <summary>A peer has one at a time. The task ends with this one.</summary>
    public Task Add(Address peer)
    {
        End(peer);
        return (_owners[LinkWays.KeyOf(peer)] = new(TaskCreationOptions.RunContinuationsAsynchronously)).Task;
    }

    protected override void TellInternal(object message, IActorRef sender)
    {
        if (message is DisassociatedEvent { IsInbound: false } stopped)
            End(stopped.RemoteAddress);
    }

    private void End(Address peer)
    {
        if (_owners.TryRemove(LinkWays.KeyOf(peer), out var owner))
            owner.SetResult();
    }
}
