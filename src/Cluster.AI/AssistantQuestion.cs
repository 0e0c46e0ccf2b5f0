using System.Security.Cryptography;
using System.Text;
using ActorCluster.ChatRooms;

namespace ActorCluster.AI;

/// <summary>The question that an assistant is answering.</summary>
public sealed class AssistantQuestion
{
    private static readonly AsyncLocal<AssistantQuestion?> s_current = new();

    /// <summary>
    /// The question for which the calling code runs: a tool, a chat client, or <see cref="AssistantOptions.Client"/>.
    /// It is null elsewhere. Set it only to test such code.
    /// </summary>
    public static AssistantQuestion? Current
    {
        get => s_current.Value;
        set => s_current.Value = value;
    }

    /// <summary>The assistant's user id.</summary>
    public required string Assistant { get; init; }

    /// <summary>The room, in the form that <see cref="IChatRooms"/> accepts.</summary>
    public required string Room { get; init; }

    /// <summary>The message, with its text, data and files.</summary>
    public required RoomEntry Message { get; init; }

    /// <summary>The id of the user who asks.</summary>
    public string User => Message.User;

    /// <summary>An idempotency key that is the same in each attempt at this answer. It is also its job's id.</summary>
    public required Guid Key { get; init; }

    /// <summary>Derives an idempotency key for one of several actions within the answer.</summary>
    /// <param name="action">Identifies the action in each attempt, such as <c>refund 42</c>.</param>
    public Guid KeyFor(string action) => new(SHA256.HashData(Encoding.UTF8.GetBytes($"{Key}{action}")).AsSpan(0, 16));
}
