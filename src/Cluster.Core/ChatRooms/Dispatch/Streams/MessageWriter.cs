using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Writes one streamed message for the application's code, from its beginning to its end. The <i>source</i> is the
/// application's sequence of text pieces.
/// </summary>
internal sealed class MessageWriter(
    TrustedCalls calls,
    MessageFilters? filters,
    string room,
    string user,
    StreamOptions options
)
{
    /// <summary>
    /// The number of consecutive filter failures that end the message. Filters are called so often that a single
    /// timeout must not end it.
    /// </summary>
    private const int FilterFailuresMax = 3;

    private static readonly TimeSpan s_sendEvery = TimeSpan.FromMilliseconds(50);

    /// <summary>
    /// While the source yields nothing, the writer calls the room this often, and so learns whether the message was
    /// stopped.
    /// </summary>
    private static readonly TimeSpan s_keepAliveInterval = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan s_sourceSilenceMax = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_interruptTimeout = TimeSpan.FromSeconds(2);

    private readonly PieceBuffer _buffer = new();
    private int _filterFailures;

    /// <summary>Opens the message, copies the pieces into it, and ends it.</summary>
    /// <exception cref="ArgumentException">An option is invalid. This is thrown synchronously.</exception>
    public Task<StreamResult> WriteAsync(IAsyncEnumerable<string> pieces, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(pieces);
        if (options.Attempt is < 0 or int.MaxValue || (options.Attempt > 0 && options.Once is null))
            throw new ArgumentException("Attempt must be 0, or a positive number if Once is set.", nameof(pieces));
        var first = new ChatMessage("")
        {
            ReplyTo = options.ReplyTo,
            Answers = options.Answers,
            Type = options.Type,
            Data = options.Data,
        }.ToCommand(user);
        return WriteAsync(
            calls.CommandAsync(room, first with { IsStreamed = true }, options.Once, cancel),
            pieces,
            cancel
        );
    }

    private static async Task InterruptAsync(DraftSender sender)
    {
        using var timeout = new CancellationTokenSource(s_interruptTimeout);

        // If this call fails, the room interrupts the message later by itself.
        await ((Task)sender.EndAsync(StreamState.Interrupted, timeout.Token)).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing
        );
    }

    private async Task<StreamResult> WriteAsync(
        Task<RoomReply> opening,
        IAsyncEnumerable<string> pieces,
        CancellationToken cancel
    )
    {
        var opened = await opening.ConfigureAwait(false);
        if (opened.Refusal != RoomRefusal.None)
            return new StreamResult(0, StreamState.None, "") { Refusal = opened.Refusal };
        options.Opened?.Invoke(opened.Seq);
        var sender = new DraftSender(calls, room, user, opened.Seq, options.Attempt);
        try
        {
            // An earlier attempt's text stays until this one has its own.
            var earlier =
                options.Attempt > 1
                    ? await calls
                        .SendAsync(user, new StoredDraftRequest(room, opened.Seq), cancel)
                        .ConfigureAwait(false)
                    : "";
            var refusal = await sender.BeginAsync(earlier, cancel).ConfigureAwait(false);
            if (refusal == RoomRefusal.None)
                refusal = await CopyAsync(pieces, sender, opened.Seq, cancel).ConfigureAwait(false);
            var isWhole = refusal == RoomRefusal.None;
            var failure = isWhole ? _buffer.Failure : null;
            var state = isWhole && failure is null ? StreamState.Complete : StreamState.Interrupted;
            var ended = await sender.EndAsync(state, cancel).ConfigureAwait(false);
            failure?.Throw();
            var result =
                ended.Seq > 0
                    ? new StreamResult(opened.Seq, state, sender.Text)
                    : await ReadResultAsync(opened.Seq, cancel).ConfigureAwait(false);
            return result with { Refusal = isWhole ? ended.Refusal : refusal };
        }
        catch (Exception cause)
            when (cause is TimeoutException || (cancel.IsCancellationRequested && options.Attempt == 0))
        {
            // A cancelled writer that has an attempt number does not get here. It leaves the message open, so that a
            // later attempt can take it over.
            await InterruptAsync(sender).ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>
    /// Sends the source's text to the room until the source ends, or the room or a filter rejects the text.
    /// </summary>
    /// <returns><see cref="RoomRefusal.None"/> if all the text was accepted.</returns>
    /// <exception cref="TimeoutException">The source has stalled.</exception>
    private async Task<RoomRefusal> CopyAsync(
        IAsyncEnumerable<string> pieces,
        DraftSender sender,
        long seq,
        CancellationToken cancel
    )
    {
        using var reading = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        var stop = reading.Token;

        // The reader is not awaited, because a source may ignore its cancellation token.
        _ = Task.Run(() => _buffer.ReadAsync(pieces, stop), stop);
        try
        {
            for (var lastPassedText = ""; ; await Task.Delay(s_sendEvery, cancel).ConfigureAwait(false))
            {
                await _buffer.WaitForChangeAsync(s_keepAliveInterval, cancel).ConfigureAwait(false);
                var hasEnded = _buffer.HasEnded;
                var text = _buffer.Text();
                if (!hasEnded && string.IsNullOrWhiteSpace(text))
                    text = ""; // A filter may reject a blank text.
                var isCompleteAndEmpty = hasEnded && text.Length == 0 && _buffer.Failure is null;
                var (filteredText, rejection) =
                    text == lastPassedText
                        ? Result.Of(isCompleteAndEmpty ? "" : sender.Text)
                        : await FilterAsync(text, seq).ConfigureAwait(false);
                _filterFailures = rejection?.Code == MessageFilters.Failed ? _filterFailures + 1 : 0;

                // A filter's own rejection (which leaves the failure count at 0) ends the message at once. A filter
                // that throws or times out ends it only after several failures in a row. A rejection with a retry delay
                // never does. While the message continues after a rejection, the room keeps the last accepted text.
                var wasRejectedOrKeepsFailing = _filterFailures is 0 or >= FilterFailuresMax;
                if (rejection is { RetryAfterMs: null } && wasRejectedOrKeepsFailing)
                    return RoomRefusal.Filtered;
                var refusal = await sender.SendAsync(filteredText ?? sender.Text, cancel).ConfigureAwait(false);
                if (refusal != RoomRefusal.None)
                    return refusal;
                if (rejection is null)
                    lastPassedText = text;
                if (rejection is null && hasEnded)
                    return _buffer.IsTruncated ? RoomRefusal.TextTooLong : RoomRefusal.None;
                if (_buffer.IdleTime > s_sourceSilenceMax)
                    throw new TimeoutException(
                        $"A streamed message's source produced no text for {s_sourceSilenceMax.TotalMinutes} minutes."
                    );
            }
        }
        finally
        {
            await reading.CancelAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async ValueTask<Result<string>> FilterAsync(string text, long seq)
    {
        if (filters is not { IsUsed: true })
            return Result.Of(text);
        var message = new OutgoingMessage(room, user, text)
        {
            EditOf = seq,
            Type = options.Type,
            IsPartial = true,
        };
        var (passed, rejection) = await filters.CheckAsync(message).ConfigureAwait(false);
        return rejection is null ? Result.Of(passed.Text) : rejection;
    }

    private async Task<StreamResult> ReadResultAsync(long seq, CancellationToken cancel)
    {
        var page = await calls
            .SendAsync("", new HistoryRequest(room, seq - 1, IsBackwards: false, Limit: 1), cancel)
            .ConfigureAwait(false);
        return page.Items is [{ Event: SaidEvent message } item] && item.Seq == seq
            ? new StreamResult(seq, message.Stream, message.Text)
            : new StreamResult(seq, StreamState.None, "");
    }
}
