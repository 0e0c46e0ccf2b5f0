using ActorCluster.ChatRooms;
using Microsoft.Extensions.AI;
using ModelMessage = Microsoft.Extensions.AI.ChatMessage;

namespace ActorCluster.AI;

/// <summary>Builds the model's prompt from a room's messages.</summary>
internal static class Prompt
{
    /// <summary>
    /// Returns the system instructions, followed by the newest messages that fit the character limit.
    /// </summary>
    /// <param name="assistant">The assistant, whose own messages get the assistant role.</param>
    /// <param name="messages">The messages, oldest first. The last one is the question.</param>
    /// <param name="prefixesAuthors">
    /// Whether each text is prefixed with its author's id, because several users take part.
    /// </param>
    public static List<ModelMessage> Build(Assistant assistant, IReadOnlyList<RoomEntry> messages, bool prefixesAuthors)
    {
        List<ModelMessage> prompt = [];
        var characters = 0;
        var newestFirst = messages
            .Reverse()
            .Where(message => message.Text.Length > 0 && message.Stream != StreamState.Open);
        foreach (var message in newestFirst)
        {
            characters += message.Text.Length;
            if (prompt.Count > 0 && characters > assistant.Options.ContextCharacters)
                break;
            if (message.User == assistant.User)
                prompt.Add(new(ChatRole.Assistant, message.Text));
            else if (prefixesAuthors && !message.IsSystem)
                prompt.Add(new(ChatRole.User, $"{message.User}: {message.Text}"));
            else
                prompt.Add(new(ChatRole.User, message.Text));
        }

        if (assistant.Options.Instructions is { Length: > 0 } instructions)
            prompt.Add(new(ChatRole.System, instructions));
        prompt.Reverse();
        return prompt;
    }
}
