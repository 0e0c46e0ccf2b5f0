using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using Akka.Event;

namespace ActorCluster.Presence;

/// <summary>The read positions that one commit has stored, for the users' connections on another node.</summary>
internal sealed record ReadPositionsUpdate(IReadOnlyList<ReadPositionUpdate> Positions) : IWire, IDeadLetterSuppression
{
    /// <summary>
    /// Some clients learn of new read positions only by reloading their room list. They are told to reload it at most
    /// once in this interval.
    /// </summary>
    public static readonly TimeSpan ListReloadInterval = TimeSpan.FromSeconds(5);

    /// <summary>Returns the updates for the positions of one commit, each of which fits into a frame.</summary>
    public static IEnumerable<ReadPositionsUpdate> Split(IReadOnlyList<ReadPositionUpdate> positions) =>
        FrameBudget
            .Split([.. positions], static (ReadPositionUpdate position) =>
                FrameBudget.OfText(position.User.Length + position.Room.Length)
            )
            .Select(chunk => new ReadPositionsUpdate(chunk));
}
