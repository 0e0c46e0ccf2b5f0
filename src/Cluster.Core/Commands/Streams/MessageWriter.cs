using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Writes one streamed message for the application's code, from its beginning to its end.</summary>
internal sealed class MessageWriter(
    TrustedCalls calls,
    MessageFilters? filters,
    string room,
    string user,
    StreamOptions options
)
{
    /// <summary>In a row. Filters are called so often that one timeout must not end the message.</summary>
    private const int FilterFailuresMax = 3;

    private static readonly TimeSpan s_sendEvery = TimeSpan.FromMilliseconds(50);

    /// <summary>A writer whose source is silent learns so soon that its message was stopped.</summary>
    private static readonly TimeSpan s_aliveEvery = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan s_sourceSilenceMax = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_cancelledEndsWithin = TimeSpan.FromSeconds(2);

    private readonly PieceBuffer _buffer = new();
    private int _filterFailures;

    /// <exception cref="ArgumentException">An option is invalid; thrown at once.</exception>
    public Task<StreamResult> WriteAsync(IAsyncEnumerable<string> pieces, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(pieces);
        if (options.Attempt is < 0 or int.MaxValue || (options.Attempt > 0 && options.Once is null))
            throw new ArgumentException("Attempt is 0, or with Once the number of the attempt.", nameof(pieces));
        var first = new ChatMessage("")
        {
            ReplyTo = options.ReplyTo,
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
        using var patience = new CancellationTokenSource(s_cancelledEndsWithin);

        // If it fails, the room interrupts the message later.
        await ((Task)sender.EndAsync(StreamState.Interrupted, patience.Token)).ConfigureAwait(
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
        var sender = new DraftSender(calls, room, user, opened.Seq, options.Attempt);
        try
        {
            var refusal = await sender.BeginAsync(cancel).ConfigureAwait(false);
            if (refusal == RoomRefusal.None)
                refusal = await CopyAsync(pieces, sender, opened.Seq, cancel).ConfigureAwait(false);
            var isWhole = refusal == RoomRefusal.None;
            var failure = isWhole ? _buffer.Failure : null;
            var how = isWhole && failure is null ? StreamState.Complete : StreamState.Interrupted;
            var ended = await sender.EndAsync(how, cancel).ConfigureAwait(false);
            failure?.Throw();
            var result =
                ended.Seq > 0
                    ? new StreamResult(opened.Seq, how, sender.Text)
                    : await ReadAsync(opened.Seq, cancel).ConfigureAwait(false);
            return result with { Refusal = isWhole ? ended.Refusal : refusal };
        }
        catch (Exception cause)
            when (cause is TimeoutException || (cancel.IsCancellationRequested && options.Attempt == 0))
        {
            await InterruptAsync(sender).ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>Until the source ends, or no more is taken.</summary>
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

        // It is not awaited, since a source may ignore its token.
        _ = Task.Run(() => _buffer.ReadAsync(pieces, stop), stop);
        try
        {
            for (var written = ""; ; await Task.Delay(s_sendEvery, cancel).ConfigureAwait(false))
            {
                await _buffer.ChangedAsync(s_aliveEvery, cancel).ConfigureAwait(false);
                var hasEnded = _buffer.HasEnded;
                var text = _buffer.Text();
                var (shown, rejection) =
                    text == written ? Result.Of(sender.Text) : await FilterAsync(text, seq).ConfigureAwait(false);
                _filterFailures = rejection?.Code == MessageFilters.Failed ? _filterFailures + 1 : 0;
                if (rejection is { RetryAfterMs: null } && _filterFailures is 0 or >= FilterFailuresMax)
                    return RoomRefusal.Filtered;
                var refusal = await sender.SendAsync(shown ?? sender.Text, cancel).ConfigureAwait(false);
                if (refusal != RoomRefusal.None)
                    return refusal;
                if (rejection is null)
                    written = text;
                if (rejection is null && hasEnded)
                    return _buffer.IsCut ? RoomRefusal.TextTooLong : RoomRefusal.None;
                if (_buffer.Silence > s_sourceSilenceMax)
                    throw new TimeoutException(
                        $"The source of a streamed message gave nothing for {s_sourceSilenceMax.TotalMinutes} minutes."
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

    private async Task<StreamResult> ReadAsync(long seq, CancellationToken cancel)
    {
        var page = await calls
            .SendAsync("", new HistoryRequest(room, seq - 1, IsBackwards: false, Limit: 1), cancel)
            .ConfigureAwait(false);
        return page.Items is [{ Event: SaidEvent said } item] && item.Seq == seq
            ? new StreamResult(seq, said.Stream, said.Text)
            : new StreamResult(seq, StreamState.None, "");
    }
}
