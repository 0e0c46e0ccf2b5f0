using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using Akka.Event;

namespace ActorCluster.Presence;

/// <summary>The read positions that one commit has stored, for the users' connections on another node.</summary>
internal sealed record ReadPositionsUpdate(IReadOnlyList<ReadPositionUpdate> Positions) : IWire, IDeadLetterSuppression
{
    /// <summary>The name by which a node announces that its release can deserialize this message.</summary>
    public const string Capability = "actorcluster:reads";

    /// <summary>
    /// Some clients learn of new read positions only by reloading their room list. They are told to reload it at most
    /// once in this interval.
    /// </summary>
    public static readonly TimeSpan ListReloadInterval = TimeSpan.FromSeconds(5);
}

/// <summary>Another node that may have clients.</summary>
/// <param name="Address">The address of the node's actor system.</param>
/// <param name="AcceptsReadUpdates">Whether the node announces <see cref="ReadPositionsUpdate.Capability"/>.</param>
internal readonly record struct ClientNode(string Address, bool AcceptsReadUpdates);

/// <summary>Notifies the other nodes of committed read positions. Delivery is not guaranteed. Thread-safe.</summary>
/// <remarks>
/// The positions are sent directly to every node, which takes fewer messages than routing them through each user's
/// presence bucket. A node of an older release cannot read that message, and gets a <see cref="RoomsChangedNotice"/>
/// for each user instead. Those notices are throttled, because each makes the user's clients reload their room list.
/// </remarks>
/// <param name="others">Returns the other nodes.</param>
/// <param name="send">Sends a message to the inbox of the node with the given address.</param>
internal sealed class ReadAnnouncer(Func<IReadOnlyList<ClientNode>> others, Action<string, object> send)
{
    private readonly HashSet<string> _pendingUsers = new(StringComparer.Ordinal);
    private TimeSpan _nextNoticeAt;

    public void Announce(IReadOnlyList<ReadPositionUpdate> positions)
    {
        var nodes = others();
        if (nodes.Count == 0)
            return;
        var chunks = FrameBudget.Split([.. positions], static (ReadPositionUpdate position) =>
            FrameBudget.OfText(position.User.Length + position.Room.Length)
        );
        foreach (var chunk in chunks)
        {
            foreach (var node in nodes.Where(node => node.AcceptsReadUpdates))
                send(node.Address, new ReadPositionsUpdate(chunk));
        }

        if (nodes.All(node => node.AcceptsReadUpdates))
            return;
        lock (_pendingUsers)
            _pendingUsers.UnionWith(positions.Select(position => position.User));
    }

    /// <summary>Sends the notices that are due to nodes of an older release. Call it several times a second.</summary>
    public void Tick(TimeSpan now)
    {
        string[] users;
        lock (_pendingUsers)
        {
            if (_pendingUsers.Count == 0 || now < _nextNoticeAt)
                return;
            _nextNoticeAt = now + ReadPositionsUpdate.ListReloadInterval;
            users = [.. _pendingUsers];
            _pendingUsers.Clear();
        }

        foreach (var node in others().Where(node => !node.AcceptsReadUpdates))
        {
            foreach (var user in users)
                send(node.Address, new RoomsChangedNotice(PresenceRegion.BucketOf(user), user));
        }
    }
}
