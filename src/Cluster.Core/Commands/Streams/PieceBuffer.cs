using System.Diagnostics;
using System.Runtime.ExceptionServices;
using System.Text;
using System.Threading.Channels;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Collects the application's pieces at their own pace, while the writer sends at the room's. Thread-safe.</summary>
internal sealed class PieceBuffer
{
    private readonly Channel<bool> _changes = Channel.CreateBounded<bool>(1);
    private readonly StringBuilder _text = new();
    private long _grewAt = Stopwatch.GetTimestamp();
    private volatile bool _hasEnded;

    /// <summary>Read it before the text, which is then all that there is.</summary>
    public bool HasEnded => _hasEnded;

    /// <summary>It has ended because the text did not fit.</summary>
    public bool IsCut { get; private set; }

    /// <summary>What the source has thrown; null for nothing.</summary>
    public ExceptionDispatchInfo? Failure { get; private set; }

    public TimeSpan Silence => Stopwatch.GetElapsedTime(Volatile.Read(ref _grewAt));

    /// <summary>The text so far. Half a character at its end waits for the other half, and any other half becomes U+FFFD.</summary>
    public string Text()
    {
        string text;
        lock (_text)
            text = _text.ToString(0, _text.Length - (_text.Length > 0 && char.IsHighSurrogate(_text[^1]) ? 1 : 0));
        return ChatNames.HasHalfPair(text) ? Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text)) : text;
    }

    /// <summary>Returns when there is more, or after the time.</summary>
    public async Task ChangedAsync(TimeSpan within, CancellationToken cancel)
    {
        if (_changes.Reader.TryRead(out _))
            return;
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        patience.CancelAfter(within);
        await ((Task)_changes.Reader.ReadAsync(patience.Token).AsTask()).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing
        );
        cancel.ThrowIfCancellationRequested();
    }

    public async Task ReadAsync(IAsyncEnumerable<string> pieces, CancellationToken stop)
    {
        try
        {
            await foreach (var piece in pieces.WithCancellation(stop).ConfigureAwait(false))
            {
                if (stop.IsCancellationRequested || !TryAdd(piece ?? ""))
                    break;
            }
        }
        catch (Exception cause)
        {
            Failure = ExceptionDispatchInfo.Capture(cause);
        }

        _hasEnded = true;
        _changes.Writer.TryWrite(true);
    }

    private bool TryAdd(string piece)
    {
        Volatile.Write(ref _grewAt, Stopwatch.GetTimestamp()); // An empty piece shows that the source is alive.
        if (piece.Length == 0)
            return true;
        lock (_text)
        {
            var room = Draft.CharactersMax - _text.Length;
            IsCut = piece.Length > room;
            _text.Append(piece, 0, Math.Min(piece.Length, room));
        }

        _changes.Writer.TryWrite(true);
        return !IsCut;
    }
}
