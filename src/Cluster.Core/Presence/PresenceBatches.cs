using System.Collections.Concurrent;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using Akka.Event;

namespace ActorCluster.Presence;

/// <summary>Announcements and watches, which the receiving node passes to its shard region.</summary>
internal sealed record PresenceBatch(IReadOnlyList<IUserListMessage> Messages) : IWire, IDeadLetterSuppression { }

/// <summary>Sends the messages for all buckets of one node together. Thread-safe.</summary>
/// <remarks>A bucket's node is only a shortcut: its shard region forwards a message whose bucket has moved.</remarks>
/// <param name="toRegion">Sends a message through this node's shard region.</param>
/// <param name="toNode">Sends a batch to the inbox of the node with the given address.</param>
internal sealed class PresenceBatches(Action<object> toRegion, Action<string, object> toNode)
{
    private readonly ConcurrentDictionary<string, string> _homes = new(StringComparer.Ordinal);

    /// <summary>Records the address from which a bucket has sent a message.</summary>
    public void HeardFrom(string bucket, string address) => _homes[bucket] = address;

    /// <param name="messages">The messages.</param>
    /// <param name="recipients">The addresses of the other members.</param>
    public void Send(IEnumerable<IUserListMessage> messages, IReadOnlyCollection<string> recipients)
    {
        foreach (var ofNode in messages.GroupBy(message => _homes.GetValueOrDefault(message.Bucket, "")))
        {
            if (recipients.Contains(ofNode.Key))
                foreach (var chunk in FrameBudget.Split(ofNode.ToList(), SizeOf))
                    toNode(ofNode.Key, new PresenceBatch(chunk));
            else
                foreach (var message in ofNode)
                    toRegion(message);
        }
    }

    private static int SizeOf(IUserListMessage message) =>
        FrameBudget.OfText(
            message.Users.Sum(user => user.Length + 1)
                + ((message as PresenceAnnouncement)?.Node.Address.ToString().Length ?? 0)
        );
}
