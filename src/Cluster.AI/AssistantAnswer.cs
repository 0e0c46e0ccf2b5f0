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
    /// <remarks>
    /// An answer is complete only if the model's last round, after all tools, has text and ends properly. It is
    /// interrupted if the model fails, stalls, ends early, refuses, gives no text, calls a tool that is not invoked,
    /// reaches its token limit or is stopped by a content filter. A blank line separates the texts of two rounds.
    /// Reasoning is not shown, unless the model's server sends it as ordinary text.
    /// </remarks>
    public required StreamState State { get; init; }

    /// <summary>Why the answer is not complete; empty if it is.</summary>
    public required string Cause { get; init; }

    /// <summary>
    /// The sum of what the model has reported for all calls. Most models report nothing for a call that breaks off.
    /// </summary>
    public required UsageDetails Usage { get; init; }
}
