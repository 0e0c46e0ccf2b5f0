using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace ActorCluster.AI;

/// <summary>The model failed, stalled or did not finish its answer.</summary>
internal sealed class ModelException(string message, Exception? cause = null) : Exception(message, cause);

/// <summary>Streams one answer from the model, with the assistant's timeouts and retries.</summary>
internal sealed class ModelAnswer(IChatClient client, IReadOnlyList<ChatMessage> prompt, AssistantOptions options)
{
    /// <summary>Returns the pieces of the answer's text as they arrive.</summary>
    /// <exception cref="ModelException">The answer is incomplete.</exception>
    public async IAsyncEnumerable<string> StreamAsync([EnumeratorCancellation] CancellationToken stop = default)
    {
        using var answerTimeout = CancellationTokenSource.CreateLinkedTokenSource(stop);
        answerTimeout.CancelAfter(options.Timeout);
        for (var attempt = 1; ; attempt++)
        {
            var call = new Call(options, answerTimeout.Token);
            await using (call.ConfigureAwait(false))
            {
                var hasText = false;
                while (await call.NextAsync(client, prompt).ConfigureAwait(false) is { } text)
                {
                    hasText |= text.Length > 0;
                    yield return text;
                }

                stop.ThrowIfCancellationRequested();
                if (call.Failure is not { } failure)
                    yield break;
                if (hasText || call.HasFinished || attempt == options.Calls || answerTimeout.IsCancellationRequested)
                    throw failure;
            }

            await Task.Delay(TimeSpan.FromSeconds(attempt), stop).ConfigureAwait(false);
        }
    }

    /// <summary>One request to the model.</summary>
    private sealed class Call(AssistantOptions options, CancellationToken answerTimeout) : IAsyncDisposable
    {
        private readonly CancellationTokenSource _silenceTimeout = CancellationTokenSource.CreateLinkedTokenSource(
            answerTimeout
        );
        private IAsyncEnumerator<ChatResponseUpdate>? _updates;
        private Task<bool>? _moveNext;
        private ChatFinishReason? _finishReason;

        public ModelException? Failure { get; private set; }

        /// <summary>Whether the model has reported a finish reason. A retry would then end in the same way.</summary>
        public bool HasFinished => _finishReason is not null;

        /// <summary>
        /// Returns the next piece of text, which may be empty, or null at the end. <see cref="Failure"/> is then set if
        /// the call failed.
        /// </summary>
        public async Task<string?> NextAsync(IChatClient client, IReadOnlyList<ChatMessage> prompt)
        {
            try
            {
                _silenceTimeout.CancelAfter(options.Silence);
                _updates ??= client
                    .GetStreamingResponseAsync(prompt, options.Chat?.Clone(), _silenceTimeout.Token)
                    .GetAsyncEnumerator(_silenceTimeout.Token);
                _moveNext = _updates.MoveNextAsync().AsTask();
                if (await _moveNext.WaitAsync(_silenceTimeout.Token).ConfigureAwait(false))
                {
                    _finishReason = _updates.Current.FinishReason ?? _finishReason;
                    return _updates.Current.Role == ChatRole.Tool ? "" : _updates.Current.Text;
                }

                if (_finishReason is null && options.NeedsFinishReason)
                    Failure = new("The model's answer ended without a finish reason.");
                else if (_finishReason == ChatFinishReason.Length || _finishReason == ChatFinishReason.ContentFilter)
                    Failure = new($"The model stopped with the finish reason {_finishReason}.");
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
