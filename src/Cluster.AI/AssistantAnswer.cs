using ActorCluster.ChatRooms;
using Microsoft.Extensions.AI;

namespace ActorCluster.AI;

/// <summary>How one attempt at an answer has ended, and what it has used.</summary>
public sealed class AssistantAnswer
{
    /// <summary>The question.</summary>
    public required AssistantQuestion Question { get; init; }

    /// <summary>
    /// The state of the answer's message. It is <see cref="StreamState.None"/> if the message was rejected or deleted,
    /// and <see cref="StreamState.Open"/> if it is left to another attempt.
    /// </summary>
    public required StreamState State { get; init; }

    /// <summary>Why the answer is not complete; empty if it is.</summary>
    public required string Cause { get; init; }

    /// <summary>
    /// The sum of what the model has reported for all calls. Most models report nothing for a call that breaks off.
    /// </summary>
    public required UsageDetails Usage { get; init; }
}
