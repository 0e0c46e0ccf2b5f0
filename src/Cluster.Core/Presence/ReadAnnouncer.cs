using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using Akka.Event;

namespace ActorCluster.Presence;

/// <summary>The read marks of one commit, for the users' connections on another node.</summary>
internal sealed record ReadNews(IReadOnlyList<ReadMark> Marks) : IWire, IDeadLetterSuppression
{
    /// <summary>Announced by the nodes that can read it.</summary>
    public const string Capability = "actorcluster:reads";

    /// <summary>How often the read marks of a user cause the order to query the list again, where a client needs that.</summary>
    public static readonly TimeSpan OrderEvery = TimeSpan.FromSeconds(5);
}

/// <summary>Another node that may have clients.</summary>
/// <param name="Address">Of its actor system.</param>
/// <param name="TakesNews">It has <see cref="ReadNews.Capability"/>.</param>
internal readonly record struct ClientNode(string Address, bool TakesNews);

/// <summary>Tells the other nodes of committed read marks. What it sends may get lost. Thread-safe.</summary>
/// <remarks>
/// One message to each node costs less than one to each user's bucket. A node of an older release gets a <see cref="PresenceNotice"/>
/// for each user instead, and rarely, since its clients answer that with a query.
/// </remarks>
/// <param name="others">The other nodes.</param>
/// <param name="send">Sends to the inbox of the node with an address.</param>
internal sealed class ReadAnnouncer(Func<IReadOnlyList<ClientNode>> others, Action<string, object> send)
{
    private readonly HashSet<string> _untold = new(StringComparer.Ordinal);
    private TimeSpan _orderAt;

    public void Announce(IReadOnlyList<ReadMark> marks)
    {
        var nodes = others();
        if (nodes.Count == 0)
            return;
        foreach (
            var some in FrameBudget.Split([.. marks], static (ReadMark mark) =>
                FrameBudget.OfText(mark.User.Length + mark.Room.Length)
            )
        )
        {
            foreach (var node in nodes.Where(node => node.TakesNews))
                send(node.Address, new ReadNews(some));
        }

        if (nodes.All(node => node.TakesNews))
            return;
        lock (_untold)
            _untold.UnionWith(marks.Select(mark => mark.User));
    }

    /// <summary>Call it several times a second.</summary>
    public void Tick(TimeSpan now)
    {
        string[] users;
        lock (_untold)
        {
            if (_untold.Count == 0 || now < _orderAt)
                return;
            _orderAt = now + ReadNews.OrderEvery;
            users = [.. _untold];
            _untold.Clear();
        }

        foreach (var node in others().Where(node => !node.TakesNews))
        {
            foreach (var user in users)
                send(node.Address, new PresenceNotice(PresenceRegion.BucketOf(user), user));
        }
    }
}
