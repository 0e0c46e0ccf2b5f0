using ActorCluster.ChatRooms;
using ActorCluster.Jobs;
using Microsoft.Extensions.AI;
using static ActorCluster.AI.PromptText;
using ModelMessage = Microsoft.Extensions.AI.ChatMessage;

namespace ActorCluster.AI;

/// <summary>Builds the model's prompt from a room's messages.</summary>
internal static class Prompt
{
    private const string Elsewhere = "[This is handled in a separate answer.]";
    private const string Failed =
        "[This answer broke off. Its actions may have run, and are repeated only on request.]";
    private const string Gone =
        "[The answer is not available. Its actions may have run, and are repeated only on request.]";
    private const string Narrowed = "[Some earlier messages are not available.]";

    /// <summary>
    /// Returns the prompt, and then shorter ones: without the questions whose answers failed, with the newest quarter
    /// of the rest, and with the question alone; the last two first with the messages that it refers to. Otherwise one
    /// message that the provider rejects would spoil all answers for as long as it is in their context.
    /// </summary>
    /// <param name="assistant">The assistant, whose own messages get the assistant role.</param>
    /// <param name="messages">The messages, oldest first. The last one is the question.</param>
    /// <param name="answeredElsewhere">The jobs of the questions whose answers are not among the messages.</param>
    /// <param name="authors">
    /// The display names for the model, by user id. Null if the texts are not prefixed with their authors at all.
    /// </param>
    public static Queue<List<ModelMessage>> BuildWithFallbacks(
        Assistant assistant,
        IReadOnlyList<RoomEntry> messages,
        IReadOnlyDictionary<long, JobState> answeredElsewhere,
        Dictionary<string, string>? authors
    )
    {
        var all = Fit(messages, assistant);
        var bursts = Burst.OfEach(messages, assistant.Options.MergeWithin);
        var sound = all.FindAll(message => message.Seq == all[^1].Seq || NoteFor(message) != Failed);
        var newest = sound[^((sound.Count + 3) / 4)..];
        var referred = sound.FindAll(message => RefersTo(all[^1], message));
        List<RoomEntry>[] choices =
        [
            all,
            sound,
            [.. referred.Except(newest), .. newest],
            [.. referred, all[^1]],
            newest,
            [all[^1]],
        ];
        return new(
            choices
                .DistinctBy(kept => string.Join(' ', kept.Select(message => message.Seq)))
                .Select(kept => Build(assistant, kept, NoteFor, authors, isNarrowed: kept.Count < all.Count))
        );

        // A question whose answer the model does not see needs a note, or the model would repeat its tools.
        // All parts of an earlier question share its fate.
        string? NoteFor(RoomEntry part) =>
            bursts[part.Seq] is var burst && burst.Contains(messages[^1])
                ? OwnNoteFor(part)
                : OwnNoteFor(part) ?? burst.Select(OwnNoteFor).FirstOrDefault(note => note is not null);

        string? OwnNoteFor(RoomEntry question) =>
            messages.Where(message => assistant.Answers(question, message)).MinBy(message => message.IsOff) switch
            {
                null when answeredElsewhere.TryGetValue(question.Seq, out var job) => job
                    is JobState.Queued
                        or JobState.Running
                    ? Elsewhere
                    : Gone,
                null => null,
                { IsOff: true } => Gone,
                var answer when all.Exists(kept => kept.Seq == answer.Seq) => null,
                { Stream: StreamState.Interrupted or StreamState.Stopped } => Failed,
                _ => Elsewhere,
            };
    }

    /// <summary>
    /// Returns the system instructions, followed by turns that alternate and begin with a user's, as some models
    /// demand.
    /// </summary>
    private static List<ModelMessage> Build(
        Assistant assistant,
        List<RoomEntry> messages,
        Func<RoomEntry, string?> noteFor,
        Dictionary<string, string>? authors,
        bool isNarrowed
    )
    {
        List<ModelMessage> prompt = isNarrowed ? [new(ChatRole.User, Narrowed)] : [];
        foreach (var (index, message) in messages.Index())
        {
            var role = message.User == assistant.User ? ChatRole.Assistant : ChatRole.User;
            var text = role == ChatRole.User ? WithQuotation(messages, index, authors is not null) : message.Text;
            if (authors is not null && role == ChatRole.User)
                text = WithAuthor(message, authors.GetValueOrDefault(message.User), text);
            if (role == ChatRole.Assistant && message.Stream is StreamState.Interrupted or StreamState.Stopped)
                text += $"\n\n{Failed}";
            if (prompt.Count == 0 && role == ChatRole.Assistant)
                prompt.Add(new(ChatRole.User, Omission.Trim()));
            if (prompt is [.., var last] && last.Role == role)
                prompt[^1] = new(role, $"{last.Text}\n\n{text}");
            else
                prompt.Add(new(role, text));
            if (role == ChatRole.User && message.Seq != messages[^1].Seq && noteFor(message) is { } note)
                prompt.Add(new(ChatRole.Assistant, note));
        }

        if (assistant.Options.Instructions is { Length: > 0 } instructions)
            prompt.Insert(0, new(ChatRole.System, instructions));
        return prompt;
    }

    /// <summary>
    /// Keeps what the limits allow: first the messages that the question refers to, then its thread, and then the
    /// newest. A message that does not fit gets half of the remaining space. The order stays that of the room,
    /// because a "yes" refers to what its author saw last.
    /// </summary>
    private static List<RoomEntry> Fit(IReadOnlyList<RoomEntry> messages, Assistant assistant)
    {
        var options = assistant.Options;
        var question = WithNotes(messages[^1], assistant.User);
        var candidates = messages
            .SkipLast(1)
            .Select(message => WithNotes(message, assistant.User))
            .Where(message => !string.IsNullOrWhiteSpace(message.Text))
            .Where(message => message.Stream != StreamState.Open || message.User != assistant.User)
            .OrderByDescending(message => RefersTo(question, message))
            .ThenByDescending(message => (IsInThreadOf(question, message), message.Seq));
        List<RoomEntry> kept = [question];
        var space = options.ContextCharacters - question.Text.Length;
        foreach (var message in candidates.Take(options.ContextMessages - 1))
        {
            if (message.Text.Length > space && space < QuotedMax)
                break;
            kept.Add(message.Text.Length > space ? Shortened(message, space / 2, assistant.User) : message);
            space -= kept[^1].Text.Length;
        }
        return [.. kept.OrderBy(message => message.Seq)];
    }

    private static bool RefersTo(RoomEntry reply, RoomEntry message) =>
        message.Seq == reply.Answers || message.Seq == reply.Of;
}
