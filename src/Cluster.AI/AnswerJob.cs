using System.Diagnostics;
using System.Globalization;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Entities;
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
    IJobs jobs,
    RoomsFeature tables,
    IChatHost host,
    UserLookup users,
    IServiceProvider services,
    ILogger<AnswerJob> log
) : IJob
{
    public const string Kind = "assistant-answer";

    private static readonly TimeSpan s_stopTimeout = TimeSpan.FromSeconds(2);

    private long _answerSeq;

    /// <summary>
    /// Returns the job's input. It only references the question, so that a deleted message's text does not remain in
    /// the job table.
    /// </summary>
    public static string FormatInput(string assistant, string room, long seq) =>
        FormattableString.Invariant($"{seq}\n{assistant}\n{room}");

    /// <summary>
    /// Until the answer is open, a failed job would show nothing in the room. So it waits through an outage, within the
    /// job's timeout, and spends no attempt on it.
    /// </summary>
    public async Task<string> RunAsync(JobRun run, CancellationToken stop)
    {
        for (var isFirst = true; ; isFirst = false)
        {
            try
            {
                return await AnswerAsync(run, stop).ConfigureAwait(false);
            }
            catch (Exception cause)
                when (_answerSeq == 0
                    && cause is ChatRoomException { IsTransient: true } or JobException or CallFailedException
                )
            {
                if (isFirst)
                    Waiting(log, cause, run.Id);
                await Task.Delay(TimeSpan.FromSeconds(1), stop).ConfigureAwait(false);
            }
        }
    }

    private async Task<string> AnswerAsync(JobRun run, CancellationToken stop)
    {
        if (
            run.Input.Split('\n', 3) is not [var seqText, var user, var room]
            || !Assistant.GetAll(akka).TryGetValue(user, out var assistant)
        )
            throw new InvalidOperationException(
                "This node has no such assistant. Call WithAssistant with the same ids on every node."
            );
        var seq = long.Parse(seqText, CultureInfo.InvariantCulture);
        var context = new QuestionContext(rooms, jobs, assistant, room, stop);
        if (await context.FindAsync(seq).ConfigureAwait(false) is not { } message)
            return ModelAnswer.Unwanted;
        var merger = new QuestionMerger(tables.Journal, jobs, assistant, room, stop);
        if (await merger.FollowUpsAsync(message).ConfigureAwait(false) is not { } followUps)
            return QuestionMerger.Merged;

        // The user may have edited or deleted the question during the wait.
        if (assistant.Options.MergeWithin > TimeSpan.Zero)
            message = await context.FindAsync(seq).ConfigureAwait(false);
        if (message is null)
            return ModelAnswer.Unwanted;

        var question = new AssistantQuestion
        {
            Assistant = user,
            Room = room,
            Message = message,
            Key = run.Id,
        };
        AssistantQuestion.Current = question;
        List<RoomEntry> messages = [.. await context.ReadAsync(message).ConfigureAwait(false), .. followUps];
        var names = assistant.Options.DisplayNames
            ? await AssistantNames.AskAsync(user, messages.Select(one => one.User), host, users).ConfigureAwait(false)
            : null;
        var prompts = Prompt.BuildWithFallbacks(
            assistant,
            messages,
            await context.AnsweredElsewhereAsync(messages, message).ConfigureAwait(false),
            authors: names ?? (RoomName.KindOf(room) == RoomKind.Direct ? null : [])
        );

        // An earlier attempt may have run tools for another text.
        var mayHaveChanged = run.Attempt > 1 && message.IsEdited;
        var model = new ModelAnswer(
            assistant.Options,
            services,
            (forTool, cancel) =>
                forTool && mayHaveChanged
                    ? Task.FromResult(false)
                    : context.IsWantedAsync(message, _answerSeq, forTool, cancel),
            rejection => Narrowed(log, rejection, user, run.Id)
        );
        var end = (State: StreamState.Open, Cause: "The attempt was cancelled or has failed.");
        try
        {
            end = await WriteAsync(question, model.StreamAsync(prompts, CancellationToken.None), run.Attempt, stop)
                .ConfigureAwait(false);
            return end.Cause.Length == 0 ? $"{end.State}" : $"{end.State}: {end.Cause}";
        }
        catch (OperationCanceledException) when (stop.IsCancellationRequested && _answerSeq > 0)
        {
            await StopIfCancelledAsync(question).ConfigureAwait(false);
            throw;
        }
        finally
        {
            var answer = new AssistantAnswer
            {
                Question = question,
                State = end.State,
                Cause = end.Cause,
                Usage = model.Usage,
            };
            await ReportAsync(assistant.Options, answer).ConfigureAwait(false);
        }
    }

    [LoggerMessage(
        2605,
        LogLevel.Warning,
        "The model gave no answer to assistant {User} in job {Job}. It is asked with fewer earlier messages."
    )]
    private static partial void Narrowed(ILogger log, Exception cause, string user, Guid job);

    [LoggerMessage(2606, LogLevel.Warning, "The answer in job {Job} waits until its room is available.")]
    private static partial void Waiting(ILogger log, Exception cause, Guid job);

    [LoggerMessage(2601, LogLevel.Warning, "The answer of assistant {User} in job {Job} is interrupted. {Reason}")]
    private static partial void Interrupted(ILogger log, Exception? cause, string user, Guid job, string reason);

    [LoggerMessage(2602, LogLevel.Information, "The answer of assistant {User} in job {Job} was stopped or deleted.")]
    private static partial void Stopped(ILogger log, string user, Guid job);

    [LoggerMessage(2608, LogLevel.Debug, "The answer in job {Job} stays open until it is taken over or lapses.")]
    private static partial void NotStopped(ILogger log, Exception cause, Guid job);

    [LoggerMessage(2603, LogLevel.Warning, "OnAnswered of assistant {User} has failed in job {Job}.")]
    private static partial void ReportFailed(ILogger log, Exception cause, string user, Guid job);

    private async Task<(StreamState State, string Cause)> WriteAsync(
        AssistantQuestion question,
        IAsyncEnumerable<string> pieces,
        int attempt,
        CancellationToken stop
    )
    {
        var message = question.Message;
        var options = new StreamOptions
        {
            ReplyTo = message.Of > 0 && message.Of < message.Seq ? message.Of : message.Seq,
            Answers = message.Seq,
            Once = question.Key,
            Attempt = attempt,
            Opened = seq => _answerSeq = seq,
        };
        try
        {
            var answer = await rooms
                .StreamAsync(question.Room, question.Assistant, pieces, options, stop)
                .ConfigureAwait(false);
            if (answer.Refusal == RoomRefusal.TooManyOpen)
                throw new InvalidOperationException(
                    "The room has too many streamed messages that have not ended, so the answer cannot begin."
                );
            if (answer.State == StreamState.Complete)
                return (answer.State, "");
            if (answer is { Seq: > 0, State: StreamState.Stopped or StreamState.None })
                Stopped(log, question.Assistant, question.Key);
            else
                Interrupted(log, null, question.Assistant, question.Key, $"Its text was rejected: {answer.Refusal}.");
            return (answer.State, $"{answer.Refusal}");
        }
        catch (ModelException failure)
        {
            // The streamed message has ended, so a retry of the job would have nothing to do.
            Interrupted(log, failure.InnerException, question.Assistant, question.Key, failure.Message);
            return (StreamState.Interrupted, failure.Message);
        }
    }

    /// <summary>After any other interruption, the message stays open for the next attempt.</summary>
    private async Task StopIfCancelledAsync(AssistantQuestion question)
    {
        using var timeout = new CancellationTokenSource(s_stopTimeout);
        try
        {
            if (
                await jobs.FindAsync(question.Key, timeout.Token).ConfigureAwait(false) is { State: JobState.Cancelled }
            )
                await rooms
                    .StopMessageAsync(question.Room, question.Assistant, _answerSeq, timeout.Token)
                    .ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is ChatRoomException or JobException or OperationCanceledException)
        {
            NotStopped(log, cause, question.Key);
        }
    }

    private async Task ReportAsync(AssistantOptions options, AssistantAnswer answer)
    {
        if (Activity.Current is { Source.Name: Spans.Name } span)
        {
            span.SetTag("gen_ai.agent.id", answer.Question.Assistant)
                .SetTag("gen_ai.usage.input_tokens", answer.Usage.InputTokenCount)
                .SetTag("gen_ai.usage.output_tokens", answer.Usage.OutputTokenCount);
            if (answer.State == StreamState.Interrupted)
                span.Fail("interrupted");
        }

        try
        {
            if (options.OnAnswered is { } report)
                await report(services, answer).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            ReportFailed(log, cause, answer.Question.Assistant, answer.Question.Key);
        }
    }
}
