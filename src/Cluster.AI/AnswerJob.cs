using System.Globalization;
using ActorCluster.ChatRooms;
using ActorCluster.Jobs;
using Akka.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.AI;

/// <summary>Answers one question. A later attempt, on any node, writes the same message anew.</summary>
internal sealed partial class AnswerJob(
    AkkaConfigurationBuilder akka,
    IChatRooms rooms,
    IServiceProvider services,
    ILogger<AnswerJob> log
) : IJob
{
    public const string Kind = "assistant-answer";

    /// <summary>It only points to the question, so that no text outlasts its deletion in the table of jobs.</summary>
    public static string InputOf(string assistant, string room, long seq) =>
        FormattableString.Invariant($"{seq}\n{assistant}\n{room}");

    public async Task<string> RunAsync(JobRun run, CancellationToken stop)
    {
        if (
            run.Input.Split('\n', 3) is not [var number, var user, var room]
            || !Assistant.AllOf(akka).TryGetValue(user, out var assistant)
        )
            throw new InvalidOperationException(
                "This node has no such assistant. Call WithAssistant with the same ids on every node."
            );
        var seq = long.Parse(number, CultureInfo.InvariantCulture);
        var context = await ContextAsync(assistant, room, seq, stop).ConfigureAwait(false);
        if (context is not [.., { IsOff: false } question] || question.Seq != seq)
            return "The question is gone, or its author or the assistant.";

        var prompt = Prompt.Of(assistant, context, namesAuthors: RoomName.KindOf(room) != RoomKind.Direct);
        var pieces = new ModelAnswer(assistant.Options.Client(services), prompt, assistant.Options).PiecesAsync(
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
                throw new InvalidOperationException("The room has too many open messages.");
            return answer.Refusal == RoomRefusal.None ? $"{answer.State}" : $"{answer.State}: {answer.Refusal}";
        }
        catch (ModelException failure)
        {
            // The message has ended, so another attempt would have nothing to do.
            Interrupted(log, failure.InnerException, user, run.Id, failure.Message);
            return $"{StreamState.Interrupted}: {failure.Message}";
        }
    }

    [LoggerMessage(2601, LogLevel.Warning, "The answer of assistant {User} in job {Job} is interrupted. {Reason}")]
    private static partial void Interrupted(ILogger log, Exception? cause, string user, Guid job, string reason);

    /// <summary>The messages up to the question that both its author and the assistant may read.</summary>
    private async Task<List<RoomEntry>> ContextAsync(Assistant assistant, string room, long seq, CancellationToken stop)
    {
        var count = assistant.Options.ContextMessages;
        var own = await rooms.MessagesAsync(room, seq + 1, count, assistant.User, stop).ConfigureAwait(false);
        if (own is not [var first, ..] || own[^1].IsSystem)
            return [];
        var asked = await rooms.MessagesAsync(room, seq + 1, count, own[^1].User, stop).ConfigureAwait(false);
        return [.. asked.Where(message => message.Seq >= first.Seq)];
    }
}
