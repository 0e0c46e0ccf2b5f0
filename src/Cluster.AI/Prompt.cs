using ActorCluster.ChatRooms;
using Microsoft.Extensions.AI;
using ModelMessage = Microsoft.Extensions.AI.ChatMessage;

namespace ActorCluster.AI;

/// <summary>Turns a room's messages into what the model is sent.</summary>
internal static class Prompt
{
    /// <param name="assistant">Its own messages get the role of the assistant.</param>
    /// <param name="messages">The oldest first, and the question last.</param>
    /// <param name="namesAuthors">Several users take part, so each text begins with its author's id.</param>
    public static List<ModelMessage> Of(Assistant assistant, IReadOnlyList<RoomEntry> messages, bool namesAuthors)
    {
        List<ModelMessage> prompt = [];
        var characters = 0;
        foreach (
            var message in messages
                .Reverse()
                .Where(message => message.Text.Length > 0 && message.Stream != StreamState.Open)
        )
        {
            characters += message.Text.Length;
            if (prompt.Count > 0 && characters > assistant.Options.ContextCharacters)
                break;
            prompt.Add(
                message.User == assistant.User
                    ? new(ChatRole.Assistant, message.Text)
                    : new(
                        ChatRole.User,
                        namesAuthors && !message.IsSystem ? $"{message.User}: {message.Text}" : message.Text
                    )
            );
        }

        if (assistant.Options.Instructions is { Length: > 0 } instructions)
            prompt.Add(new(ChatRole.System, instructions));
        prompt.Reverse();
        return prompt;
    }
}
