using System.Runtime.CompilerServices;
using Microsoft.Extensions.AI;

namespace ActorCluster.AI;

/// <summary>The model has failed, stalled or not finished.</summary>
internal sealed class ModelException(string message, Exception? cause = null) : Exception(message, cause);

/// <summary>The text of one answer, within the assistant's limits.</summary>
internal sealed class ModelAnswer(IChatClient client, IReadOnlyList<ChatMessage> prompt, AssistantOptions options)
{
    /// <exception cref="ModelException">The text is not whole.</exception>
    public async IAsyncEnumerable<string> PiecesAsync([EnumeratorCancellation] CancellationToken stop = default)
    {
        using var whole = CancellationTokenSource.CreateLinkedTokenSource(stop);
        whole.CancelAfter(options.Timeout);
        for (var number = 1; ; number++)
        {
            var call = new Call(options, whole.Token);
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
                if (hasText || call.HasFinished || number == options.Calls || whole.IsCancellationRequested)
                    throw failure;
            }

            await Task.Delay(TimeSpan.FromSeconds(number), stop).ConfigureAwait(false);
        }
    }

    /// <summary>One request to the model.</summary>
    private sealed class Call(AssistantOptions options, CancellationToken whole) : IAsyncDisposable
    {
        private readonly CancellationTokenSource _silence = CancellationTokenSource.CreateLinkedTokenSource(whole);
        private IAsyncEnumerator<ChatResponseUpdate>? _updates;
        private Task<bool>? _step;
        private ChatFinishReason? _reason;

        public ModelException? Failure { get; private set; }

        /// <summary>The model has said why it ends, so another call would end alike.</summary>
        public bool HasFinished => _reason is not null;

        /// <summary>Null at the end.</summary>
        public async Task<string?> NextAsync(IChatClient client, IReadOnlyList<ChatMessage> prompt)
        {
            try
            {
                _silence.CancelAfter(options.Silence);
                _updates ??= client
                    .GetStreamingResponseAsync(prompt, options.Chat?.Clone(), _silence.Token)
                    .GetAsyncEnumerator(_silence.Token);
                _step = _updates.MoveNextAsync().AsTask();
                if (await _step.WaitAsync(_silence.Token).ConfigureAwait(false))
                {
                    _reason = _updates.Current.FinishReason ?? _reason;
                    return _updates.Current.Role == ChatRole.Tool ? "" : _updates.Current.Text;
                }

                if (_reason is null && options.NeedsFinishReason)
                    Failure = new("The model's answer ended without a finish reason.");
                else if (_reason == ChatFinishReason.Length || _reason == ChatFinishReason.ContentFilter)
                    Failure = new($"The model ended for: {_reason}.");
            }
            catch (Exception cause)
            {
                Failure =
                    whole.IsCancellationRequested ? new($"The model did not finish within {options.Timeout}.")
                    : _silence.IsCancellationRequested ? new($"The model sent nothing for {options.Silence}.")
                    : new("The model failed.", cause);
            }

            return null;
        }

        public async ValueTask DisposeAsync()
        {
            await _silence.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            _silence.Dispose();

            // An enumerator cannot be disposed during a step, which may ignore its token.
            _ = _step?.ContinueWith(_ => _updates!.DisposeAsync().AsTask(), TaskScheduler.Default);
        }
    }
}
