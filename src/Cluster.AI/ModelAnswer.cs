using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace ActorCluster.AI;

/// <summary>Streams one answer from the model, with the assistant's timeouts and retries.</summary>
/// <param name="options">The assistant's options.</param>
/// <param name="services">The answer's scope.</param>
/// <param name="isWanted">Returns whether the answer may go on with a tool (true) or a call (false).</param>
/// <param name="narrowed">Gets the failure after which a shorter prompt is tried.</param>
internal sealed class ModelAnswer(
    AssistantOptions options,
    IServiceProvider services,
    Func<bool, CancellationToken, Task<bool>> isWanted,
    Action<ModelException> narrowed
)
{
    public const string Unwanted = "The question was withdrawn or edited, or its author or the assistant lost access.";

    /// <summary>While the model or a tool is silent, an empty piece this often keeps the message open.</summary>
    private static readonly TimeSpan s_keepAliveInterval = TimeSpan.FromSeconds(30);

    private IChatClient? _client;
    private volatile string? _whyNoTool;
    private (int, int, string?) _countedResponse;
    private UsageDetails _earlierUsage = new();

    /// <summary>The usage so far. It is replaced and never changed, so another thread may read it.</summary>
    public UsageDetails Usage { get; private set; } = new();

    /// <summary>Returns the pieces of the answer's text as they arrive.</summary>
    /// <param name="prompts">The prompt, followed by shorter ones for the case that the provider rejects it.</param>
    /// <param name="stop">Cancels the answer.</param>
    /// <exception cref="ModelException">The answer is incomplete.</exception>
    public async IAsyncEnumerable<string> StreamAsync(
        Queue<List<ChatMessage>> prompts,
        [EnumeratorCancellation] CancellationToken stop = default
    )
    {
        using var answerTimeout = CancellationTokenSource.CreateLinkedTokenSource(stop);
        answerTimeout.CancelAfter(options.Timeout);
        var failures = 0;
        for (var attempt = 1; ; attempt++)
        {
            // An erasure finds an answer only once it is open. So the first call needs this check too.
            if (!await isWanted(false, stop).ConfigureAwait(false))
                throw new ModelException(Unwanted);
            var rounds = new ModelRounds(options.Chat?.Tools);
            var call = new Call(options, rounds, cancel => Start(rounds, cancel), answerTimeout.Token);
            await using (call.ConfigureAwait(false))
            {
                while (await call.NextAsync().ConfigureAwait(false) is { } update)
                {
                    foreach (var usage in update.Contents.OfType<UsageContent>())
                        Count((attempt, rounds.ToolResults, update.ResponseId), usage.Details);
                    yield return rounds.Take(update);
                }

                stop.ThrowIfCancellationRequested();
                if (_whyNoTool is { } reason)
                    throw new ModelException(reason);
                if (call.Failure is not { } failure)
                    yield break;
                if (!rounds.IsBlank || call.HasTimedOut)
                    throw failure;

                // Clients report a rejected prompt in many ways, so any failure that lasts gets a shorter one.
                var mayNarrow = prompts.Count > 1;
                if ((failure.RejectsPrompt && mayNarrow) || !rounds.MayRetry || ++failures >= options.Calls)
                {
                    if (!mayNarrow)
                        throw failure;
                    narrowed(failure);
                    prompts.Dequeue();
                    continue;
                }
            }

            await Task.Delay(TimeSpan.FromSeconds(failures), stop).ConfigureAwait(false);
        }

        IAsyncEnumerable<ChatResponseUpdate> Start(ModelRounds rounds, CancellationToken cancel)
        {
            var chat = AnswerTool.WrapAll(options.Chat, services, () => CheckAsync(rounds, answerTimeout));
            return (_client ??= options.Client(services)).GetStreamingResponseAsync(prompts.Peek(), chat, cancel);
        }
    }

    /// <summary>It cancels the answer, because the chat client would report a mere exception to the model.</summary>
    private async Task CheckAsync(ModelRounds rounds, CancellationTokenSource answer)
    {
        // A client that invokes tools by its own means may not report their calls first.
        var reason = rounds.JudgeRound(options.NeedsFinishReason && rounds.AwaitsTool);
        if (reason is null && await isWanted(true, answer.Token).ConfigureAwait(false))
            return;
        _whyNoTool = reason ?? Unwanted;
        await answer.CancelAsync().ConfigureAwait(false);
        throw new OperationCanceledException(_whyNoTool);
    }

    /// <summary>Only the last report of a response counts, because some servers send running totals.</summary>
    private void Count((int Attempt, int Round, string? Id) response, UsageDetails usage)
    {
        if (response != _countedResponse)
            _earlierUsage = Usage;
        _countedResponse = response;
        var sum = new UsageDetails();
        sum.Add(_earlierUsage);
        sum.Add(usage);
        Usage = sum;
    }

    /// <summary>One call to the chat client.</summary>
    private sealed class Call(
        AssistantOptions options,
        ModelRounds rounds,
        Func<CancellationToken, IAsyncEnumerable<ChatResponseUpdate>> start,
        CancellationToken answerTimeout
    ) : IAsyncDisposable
    {
        private readonly CancellationTokenSource _silenceTimeout = CancellationTokenSource.CreateLinkedTokenSource(
            answerTimeout
        );
        private IAsyncEnumerator<ChatResponseUpdate>? _updates;
        private Task<bool>? _moveNext;
        private bool _isWaiting;

        public ModelException? Failure { get; private set; }

        public bool HasTimedOut => _silenceTimeout.IsCancellationRequested;

        /// <summary>
        /// Returns the next update, an empty one during a silence, or null at the end. <see cref="Failure"/> is then
        /// set if the call failed.
        /// </summary>
        public async Task<ChatResponseUpdate?> NextAsync()
        {
            try
            {
                var cancel = _silenceTimeout.Token;
                if (!_isWaiting)
                {
                    _silenceTimeout.CancelAfter(rounds.AwaitsTool ? Timeout.InfiniteTimeSpan : options.Silence);
                    _updates ??= start(cancel).GetAsyncEnumerator(cancel);

                    // A tool may block its caller.
                    _moveNext = Task.Run(() => _updates.MoveNextAsync().AsTask(), CancellationToken.None);
                }
                await ((Task)_moveNext!)
                    .WaitAsync(s_keepAliveInterval, cancel)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                cancel.ThrowIfCancellationRequested();
                _isWaiting = !_moveNext.IsCompleted;
                if (_isWaiting)
                    return new();
                if (await _moveNext.ConfigureAwait(false))
                    return _updates!.Current;
                if (rounds.Judge(options.NeedsFinishReason) is { } reason)
                    Failure = new(reason);
            }
            catch (Exception cause)
            {
                if (answerTimeout.IsCancellationRequested)
                    Failure = new($"The model did not finish within {options.Timeout}.");
                else if (_silenceTimeout.IsCancellationRequested)
                    Failure = new($"The model sent nothing for {options.Silence}.");
                else
                    Failure = new("The model failed.", cause);
            }

            return null;
        }

        public async ValueTask DisposeAsync()
        {
            await _silenceTimeout.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _silenceTimeout.Dispose();

            // An enumerator cannot be disposed while MoveNextAsync is running, and that call may ignore its token. So
            // the enumerator is disposed in a continuation of MoveNextAsync, which this method does not await.
            _ = _moveNext?.ContinueWith(_ => _updates!.DisposeAsync().AsTask(), TaskScheduler.Default);
        }
    }
}
