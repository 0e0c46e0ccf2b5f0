using System.Diagnostics;
using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Keeps a room's draft (the text of an open streamed message) equal to the writer's text, across failovers. Make one
/// call at a time.
/// </summary>
/// <remarks>
/// The text is sent in <i>pieces</i>, each of which is the difference from the previous text. The room writes only one
/// piece a second to the database, so after a failover it may lack the later ones. The room then rejects the next
/// piece, and this class sends the whole text instead. <c>seq</c> is the message's sequence number, and <c>attempt</c>
/// is <see cref="StreamOptions.Attempt"/>.
/// </remarks>
internal sealed class DraftSender(TrustedCalls calls, string room, string user, long seq, int attempt)
{
    /// <summary>How often a piece is sent with the request to store it before the room replies.</summary>
    private static readonly TimeSpan s_storeEvery = TimeSpan.FromSeconds(1);

    /// <summary>How long a command is retried after transient failures.</summary>
    private static readonly TimeSpan s_retryFor = TimeSpan.FromMinutes(2);

    /// <summary>The delay between those retries.</summary>
    private static readonly TimeSpan s_retryAfter = TimeSpan.FromMilliseconds(250);

    /// <summary>
    /// The version of the last piece sent. Each attempt's versions are above those of all earlier attempts.
    /// </summary>
    private long _version = Draft.VersionOf(attempt + 1, 0);
    private Draft _accepted = Draft.Empty;

    /// <summary>The last text that the room has confirmed as written to the database.</summary>
    private string _stored = "";
    private long _storedAt = Stopwatch.GetTimestamp();

    /// <summary>The text that the room has accepted.</summary>
    public string Text => _accepted.Text;

    /// <summary>
    /// Sends a text with this attempt's first version, which takes the message over from any earlier attempt
    /// (see <see cref="StreamOptions.Attempt"/>).
    /// </summary>
    public Task<RoomRefusal> BeginAsync(string text, CancellationToken cancel) =>
        SendAsync("", text, waitsUntilStored: attempt > 0, cancel);

    /// <summary>Sends the whole text so far, as a difference. An unchanged text serves as a keep-alive.</summary>
    public async Task<RoomRefusal> SendAsync(string text, CancellationToken cancel)
    {
        var waitsUntilStored = text != _stored && Stopwatch.GetElapsedTime(_storedAt) >= s_storeEvery;
        var rejection = await SendAsync(Text, text, waitsUntilStored, cancel).ConfigureAwait(false);
        return rejection == RoomRefusal.WrongPiece
            ? await SendAsync("", text, waitsUntilStored, cancel).ConfigureAwait(false)
            : rejection;
    }

    /// <summary>Ends the message. The reply's sequence number is 0 unless this call has ended it.</summary>
    public async Task<RoomReply> EndAsync(StreamState state, CancellationToken cancel)
    {
        while (true)
        {
            var reply = await CallAsync(new EndStreamCommand(user, seq, state) { Version = _accepted.Version }, cancel)
                .ConfigureAwait(false);
            if (reply.Refusal != RoomRefusal.WrongPiece)
                return reply;

            // The room lacks pieces, so send the whole text and try again.
            var rejection = await SendAsync("", Text, waitsUntilStored: true, cancel).ConfigureAwait(false);
            if (rejection != RoomRefusal.None)
                return reply with { Refusal = rejection };
        }
    }

    private async Task<RoomRefusal> SendAsync(
        string before,
        string text,
        bool waitsUntilStored,
        CancellationToken cancel
    )
    {
        var append = new AppendCommand(user, seq, Piece.Between(before, text, ++_version))
        {
            WaitsUntilStored = waitsUntilStored,
        };
        var rejection = (await CallAsync(append, cancel).ConfigureAwait(false)).Refusal;
        if (rejection != RoomRefusal.None)
            return rejection;
        _accepted = new Draft(_version, text);
        if (waitsUntilStored)
        {
            _stored = text;
            _storedAt = Stopwatch.GetTimestamp();
        }
        return rejection;
    }

    private async Task<RoomReply> CallAsync(RoomCommand command, CancellationToken cancel)
    {
        for (var startedAt = Stopwatch.GetTimestamp(); ; await Task.Delay(s_retryAfter, cancel).ConfigureAwait(false))
        {
            try
            {
                return await calls.CommandAsync(room, command, once: null, cancel).ConfigureAwait(false);
            }
            catch (ChatRoomException failure)
                when (failure.IsTransient && Stopwatch.GetElapsedTime(startedAt) < s_retryFor)
            {
                // The command's version makes the retry safe.
            }
        }
    }
}
