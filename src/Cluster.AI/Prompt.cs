using ActorCluster.ChatRooms;
using Microsoft.Extensions.AI;
using ModelMessage = Microsoft.Extensions.AI.ChatMessage;

namespace ActorCluster.AI;

/// <summary>Builds the model's prompt from a room's messages.</summary>
internal static class Prompt
{
    private const string Omission = "\n[…]\n";
    private const string Elsewhere = "[This is handled in a separate answer.]";
    private const int QuotedMax = 200;

    /// <summary>
    /// Returns the system instructions, followed by turns that alternate and begin with a user's, as some models
    /// demand.
    /// </summary>
    /// <param name="assistant">The assistant, whose own messages get the assistant role.</param>
    /// <param name="messages">The messages, oldest first. The last one is the question.</param>
    /// <param name="answeredElsewhere">The earlier questions that get a note in place of their answers.</param>
    /// <param name="prefixesAuthors">
    /// Whether each text is prefixed with its author's id, because several users take part.
    /// </param>
    public static List<ModelMessage> Build(
        Assistant assistant,
        IReadOnlyList<RoomEntry> messages,
        IReadOnlySet<long> answeredElsewhere,
        bool prefixesAuthors
    )
    {
        List<ModelMessage> prompt = [];
        foreach (var message in WithQuotation(Fit(messages, assistant.Options)))
        {
            var role = message.User == assistant.User ? ChatRole.Assistant : ChatRole.User;
            var text =
                prefixesAuthors && role == ChatRole.User && !message.IsSystem
                    ? $"{message.User}: {message.Text}"
                    : message.Text;
            if (prompt.Count == 0 && role == ChatRole.Assistant)
                prompt.Add(new(ChatRole.User, Omission.Trim()));
            if (prompt is [.., var last] && last.Role == role)
                prompt[^1] = new(role, $"{last.Text}\n\n{text}");
            else
                prompt.Add(new(role, text));
            if (answeredElsewhere.Contains(message.Seq))
                prompt.Add(new(ChatRole.Assistant, Elsewhere));
        }

        if (assistant.Options.Instructions is { Length: > 0 } instructions)
            prompt.Insert(0, new(ChatRole.System, instructions));
        return prompt;
    }

    /// <summary>
    /// Keeps what the limits allow: first the messages that the question refers to, and then the newest. A message that
    /// does not fit gets half of the remaining space.
    /// </summary>
    private static List<RoomEntry> Fit(IReadOnlyList<RoomEntry> messages, AssistantOptions options)
    {
        var question = WithFileNames(messages[^1]);
        var candidates = messages
            .SkipLast(1)
            .Select(WithFileNames)
            .Where(message => !string.IsNullOrWhiteSpace(message.Text) && message.Stream != StreamState.Open)
            .OrderByDescending(message => (message.Seq == question.Answers || message.Seq == question.Of, message.Seq));
        List<RoomEntry> kept = [question];
        var space = options.ContextCharacters - question.Text.Length;
        foreach (var message in candidates.Take(options.ContextMessages - 1))
        {
            if (message.Text.Length > space && space < QuotedMax)
                break;
            kept.Add(message.Text.Length > space ? message with { Text = Shorten(message.Text, space / 2) } : message);
            space -= kept[^1].Text.Length;
        }
        return [.. kept.OrderBy(message => message.Seq)];
    }

    /// <summary>Lets the question quote the message that it answers, unless it follows that message directly.</summary>
    private static List<RoomEntry> WithQuotation(List<RoomEntry> messages)
    {
        var question = messages[^1];
        if (messages.SkipLast(2).FirstOrDefault(message => message.Seq == question.Answers) is not { } quoted)
            return messages;
        var quotation = Shorten(quoted.Text, QuotedMax).ReplaceLineEndings(" ");
        return [.. messages[..^1], question with { Text = $"> {quotation}\n\n{question.Text}" }];
    }

    private static RoomEntry WithFileNames(RoomEntry message)
    {
        var lines = message.Files.Select(file => $"[Attached file, content not included: {file.Name}]");
        return message with { Text = string.Join('\n', message.Text.Length > 0 ? lines.Prepend(message.Text) : lines) };
    }

    /// <summary>Drops the middle, so that the model can continue an answer that was cut short.</summary>
    private static string Shorten(string text, int length)
    {
        if (text.Length <= length)
            return text;
        var half = (length - Omission.Length) / 2;
        var head = char.IsLowSurrogate(text[half]) ? half - 1 : half;
        var tail = char.IsLowSurrogate(text[^half]) ? half - 1 : half;
        return text[..head] + Omission + text[^tail..];
    }
}
