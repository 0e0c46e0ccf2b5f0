using Microsoft.Extensions.AI;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.AI;

/// <summary>The options of an assistant. Use the same options on every node.</summary>
public sealed class AssistantOptions
{
    /// <summary>
    /// Resolves the model's client, once for each answer, from the services of the answer's job. The default is the
    /// registered <see cref="IChatClient"/>. <see cref="AssistantQuestion.Current"/> tells who asks.
    /// </summary>
    public Func<IServiceProvider, IChatClient> Client { get; set; } =
        static services => services.GetRequiredService<IChatClient>();

    /// <summary>The system prompt; empty for none.</summary>
    public string Instructions { get; set; } = "";

    /// <summary>The model, temperature, tools and so on. Each call gets a copy.</summary>
    /// <remarks>
    /// <para>
    /// A tool gets the services of its answer's scope. It does not start once the answer is stopped, the question is
    /// deleted or edited, or the user has lost the room, nor if the model's call was cut off, malformed or filtered by
    /// its provider. The answer then ends. A retry of the job starts no tool if the question was ever edited.
    /// </para>
    /// <para>
    /// A tool does not wait for the application's filters or the length limit, so it may run although the text before
    /// it is rejected. None of this holds for tools that the chat client adds by itself. Text that is being streamed
    /// goes on if its question is deleted or edited.
    /// </para>
    /// </remarks>
    public ChatOptions? Chat { get; set; }

    /// <summary>
    /// The maximum number of messages that are sent to the model, including the question: 1 to 1,000; 30 by default.
    /// </summary>
    /// <remarks>
    /// <para>
    /// The messages are read when an answer begins. Its retries and tool rounds send them again, even if they have
    /// since been edited, deleted or erased. A question in a thread gets that thread, and in a direct conversation also
    /// the newest messages.
    /// </para>
    /// <para>
    /// Custom data and the text of an open streamed message are replaced by a note. The model gets no reactions, pins,
    /// times, title or topic. It is not told of edits, nor of messages that exceed the limits.
    /// </para>
    /// </remarks>
    public int ContextMessages { get; set; } = 30;

    /// <summary>
    /// Whether the model gets the display name of each message's author, also in a direct conversation. False by
    /// default, with which it gets only ids.
    /// </summary>
    /// <remarks>
    /// A message then begins as in <c>"Ann Lee" (u-17): </c>. The name is quoted and the id follows it, so no name can
    /// pass for another user's. Your user directory is asked with the assistant as its caller. If it fails, the
    /// model gets only the ids.
    /// </remarks>
    public bool DisplayNames { get; set; }

    /// <summary>
    /// Messages that one user sends with pauses of at most this long are one question, with one answer: 0 to 30 s.
    /// Each answer then begins that much later. With 0, the default, each message is answered alone.
    /// </summary>
    /// <remarks>
    /// Only one of the messages must address the assistant, and at most 10 are merged.
    /// <see cref="AssistantQuestion.Message"/> is the last one that does.
    /// </remarks>
    public TimeSpan MergeWithin { get; set; }

    /// <summary>
    /// The maximum total length of the messages that are sent to the model, in UTF-16 code units; 32,000 by default.
    /// The question is always sent.
    /// </summary>
    /// <remarks>
    /// Notes and quotations do not count. After the question come the message that it answers, the first of its thread,
    /// the rest of that thread, and the newest. A message that does not fit loses its middle.
    /// </remarks>
    public int ContextCharacters { get; set; } = 32_000;

    /// <summary>
    /// The maximum number of questions that are answered per room and minute: 1 to 10,000; 20 by default. That many may
    /// also arrive at once. Beyond that, each user gets one answer a minute, and further questions are ignored.
    /// </summary>
    public int AnswersPerMinute { get; set; } = 20;

    /// <summary>
    /// The maximum number of calls to the model for one answer: 1 to 5; 3 by default. A call is retried only if it
    /// fails before it has produced text or called a tool.
    /// </summary>
    /// <remarks>
    /// The pauses are 1 s, 2 s and so on, whatever <c>Retry-After</c> says. The chat client's own retries happen within
    /// each call. After the last call, or at once after HTTP 400, 403, 413 or 422, the assistant logs a warning and
    /// tries shorter prompts.
    /// </remarks>
    public int Calls { get; set; } = 3;

    /// <summary>
    /// How long a call waits for the model's next update before it fails: 10 ms to 1 hour; 1 minute by default. The
    /// time that a tool takes does not count. Such a call is not repeated, because its user has waited long enough.
    /// </summary>
    public TimeSpan Silence { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>How long one answer may take: 10 ms to 1 hour; 10 minutes by default.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromMinutes(10);

    /// <summary>
    /// Whether an answer without a <see cref="ChatResponseUpdate.FinishReason"/> counts as interrupted. A missing
    /// finish reason is the only sign that the connection to the model ended early. True by default; turn it off for a
    /// client that never reports a finish reason.
    /// </summary>
    public bool NeedsFinishReason { get; set; } = true;

    /// <summary>
    /// Called after each attempt at an answer, with the services of its job; null for nothing. An exception is logged,
    /// and does not affect the answer.
    /// </summary>
    /// <remarks>
    /// It is not called if the node crashes. The job's span has the same usage, in the tags
    /// <c>gen_ai.usage.input_tokens</c> and <c>gen_ai.usage.output_tokens</c>, beside <c>gen_ai.agent.id</c>.
    /// </remarks>
    public Func<IServiceProvider, AssistantAnswer, Task>? OnAnswered { get; set; }

    internal IEnumerable<string> Validate()
    {
        var shortest = TimeSpan.FromMilliseconds(10);
        if (ContextMessages is < 1 or > 1_000)
            yield return $"ContextMessages is {ContextMessages}; give 1 to 1,000.";
        if (ContextCharacters < 0)
            yield return $"ContextCharacters is {ContextCharacters}; give 0 or more.";
        if (AnswersPerMinute is < 1 or > 10_000)
            yield return $"AnswersPerMinute is {AnswersPerMinute}; give 1 to 10,000.";
        if (MergeWithin < TimeSpan.Zero || MergeWithin > TimeSpan.FromSeconds(30))
            yield return $"MergeWithin is {MergeWithin}; give 0 to 30 s.";
        if (Calls is < 1 or > 5)
            yield return $"Calls is {Calls}; give 1 to 5.";
        if (Silence < shortest || Silence > TimeSpan.FromHours(1))
            yield return $"Silence is {Silence}; give 10 ms to 1 hour.";
        if (Timeout < shortest || Timeout > TimeSpan.FromHours(1))
            yield return $"Timeout is {Timeout}; give 10 ms to 1 hour.";
    }
}
