using System.Diagnostics;
using System.Runtime.ExceptionServices;
using System.Text;
using System.Threading.Channels;
using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Buffers the pieces of a streamed message, so that the application's source and the <see cref="MessageWriter"/> each
/// run at their own rate. Thread-safe.
/// </summary>
internal sealed class PieceBuffer
{
    private readonly Channel<bool> _changes = Channel.CreateBounded<bool>(1);
    private readonly StringBuilder _text = new();
    private long _lastPieceAt = Stopwatch.GetTimestamp();
    private volatile bool _hasEnded;

    /// <summary>Whether the source has ended. Read this before <see cref="Text"/>, which is then complete.</summary>
    public bool HasEnded => _hasEnded;

    /// <summary>Whether reading has ended because the text exceeded the maximum length.</summary>
    public bool IsTruncated { get; private set; }

    /// <summary>The exception that the source has thrown; null for none.</summary>
    public ExceptionDispatchInfo? Failure { get; private set; }

    /// <summary>The time since the source's last piece.</summary>
    public TimeSpan IdleTime => Stopwatch.GetElapsedTime(Volatile.Read(ref _lastPieceAt));

    /// <summary>
    /// Returns the text so far. A high surrogate at the end is held back until its pair arrives, and any other unpaired
    /// surrogate becomes U+FFFD.
    /// </summary>
    public string Text()
    {
        string text;
        lock (_text)
            text = _text.ToString(0, _text.Length - (_text.Length > 0 && char.IsHighSurrogate(_text[^1]) ? 1 : 0));
        return ChatNames.HasUnpairedSurrogate(text) ? Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text)) : text;
    }

    /// <summary>Waits until the text grows, the source ends, or the given time has passed.</summary>
    public async Task WaitForChangeAsync(TimeSpan within, CancellationToken cancel)
    {
        if (_changes.Reader.TryRead(out _))
            return;
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        timeout.CancelAfter(within);
        await ((Task)_changes.Reader.ReadAsync(timeout.Token).AsTask()).ConfigureAwait(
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
        Volatile.Write(ref _lastPieceAt, Stopwatch.GetTimestamp()); // An empty piece shows that the source is alive.
        if (piece.Length == 0)
            return true;
        lock (_text)
        {
            var capacity = Draft.CharactersMax - _text.Length;
            IsTruncated = piece.Length > capacity;
            _text.Append(piece, 0, Math.Min(piece.Length, capacity));
        }

        _changes.Writer.TryWrite(true);
        return !IsTruncated;
    }
}
