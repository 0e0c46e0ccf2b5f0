using System.Globalization;
using ActorCluster.ChatRooms;
using ActorCluster.Jobs;
using Akka.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.AI;

/// <summary>
/// The job in which an assistant answers one question. A retry, on any node, rewrites the same message.
/// </summary>
internal sealed partial class AnswerJob(
    AkkaConfigurationBuilder akka,
    IChatRooms rooms,
    IServiceProvider services,
    ILogger<AnswerJob> log
) : IJob
{
    public const string Kind = "assistant-answer";

    /// <summary>
    /// Returns the job's input. It only references the question, so that a deleted message's text does not remain in
    /// the job table.
    /// </summary>
    public static string FormatInput(string assistant, string room, long seq) =>
        FormattableString.Invariant($"{seq}\n{assistant}\n{room}");

    public async Task<string> RunAsync(JobRun run, CancellationToken stop)
    {
        if (
            run.Input.Split('\n', 3) is not [var seqText, var user, var room]
            || !Assistant.GetAll(akka).TryGetValue(user, out var assistant)
        )
            throw new InvalidOperationException(
                "This node has no such assistant. Call WithAssistant with the same ids on every node."
            );
        var seq = long.Parse(seqText, CultureInfo.InvariantCulture);
        var context = await ReadContextAsync(assistant, room, seq, stop).ConfigureAwait(false);
        // IsOff means that the message was deleted.
        if (context is not [.., { IsOff: false } question] || question.Seq != seq)
            return "The question was deleted, or its author or the assistant can no longer read it.";

        var prompt = Prompt.Build(assistant, context, prefixesAuthors: RoomName.KindOf(room) != RoomKind.Direct);
        var pieces = new ModelAnswer(assistant.Options.Client(services), prompt, assistant.Options).StreamAsync(
            CancellationToken.None
        );
        try
        {
            var options = new StreamOptions
            {
                ReplyTo = seq,
                Once = run.Id,
                Attempt = run.Attempt,
            };
            var answer = await rooms.StreamAsync(room, user, pieces, options, stop).ConfigureAwait(false);
            if (answer.Refusal == RoomRefusal.TooManyOpen)
                throw new InvalidOperationException(
                    "The room has too many streamed messages that have not ended, so the answer cannot begin."
                );
            return answer.Refusal == RoomRefusal.None ? $"{answer.State}" : $"{answer.State}: {answer.Refusal}";
        }
        catch (ModelException failure)
        {
            // The streamed message has ended, so a retry of the job would have nothing to do.
            Interrupted(log, failure.InnerException, user, run.Id, failure.Message);
            return $"{StreamState.Interrupted}: {failure.Message}";
        }
    }

    [LoggerMessage(2601, LogLevel.Warning, "The answer of assistant {User} in job {Job} is interrupted. {Reason}")]
    private static partial void Interrupted(ILogger log, Exception? cause, string user, Guid job, string reason);

    /// <summary>
    /// Returns the messages up to the question that both the question's author and the assistant may read, oldest
    /// first.
    /// </summary>
    private async Task<List<RoomEntry>> ReadContextAsync(
        Assistant assistant,
        string room,
        long seq,
        CancellationToken stop
    )
    {
        var count = assistant.Options.ContextMessages;
        var visibleToAssistant = await rooms
            .MessagesAsync(room, seq + 1, count, assistant.User, stop)
            .ConfigureAwait(false);
        if (visibleToAssistant is not [var first, ..] || visibleToAssistant[^1].IsSystem)
            return [];
        var visibleToAuthor = await rooms
            .MessagesAsync(room, seq + 1, count, visibleToAssistant[^1].User, stop)
            .ConfigureAwait(false);
        return [.. visibleToAuthor.Where(message => message.Seq >= first.Seq)];
    }
}
