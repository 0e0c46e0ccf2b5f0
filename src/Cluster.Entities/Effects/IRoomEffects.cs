using ActorCluster.Entities;

namespace ActorCluster.Effects;

/// <summary>The feature of ActorCluster.Core that takes the effects which are messages to rooms.</summary>
internal interface IRoomEffects
{
    /// <summary>Stands for the outcome of a message that waits for its room. It is never stored.</summary>
    static readonly StoredOutcome Pending = new(nameof(Pending));

    static readonly StoredOutcome NoRoom = new("NotInRoom");

    /// <summary>Whether this node has chat rooms.</summary>
    bool HasRooms { get; }

    /// <summary>Always returns an outcome, although a room that accepts the message ends the effect itself.</summary>
    /// <exception cref="CallFailedException">There was no reply.</exception>
    Task<StoredOutcome?> PostAsync(WaitingEffect effect);

    /// <summary>Returns a room's address for operators, who must not see who is in a direct conversation.</summary>
    string Show(string address);
}
