using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Keeps a room's draft equal to a writer's text, through failovers. One call at a time.</summary>
/// <remarks>Only one piece a second is stored. The room's next owner may so lack some, and then gets the whole text.</remarks>
internal sealed class DraftSender(TrustedCalls calls, string room, string user, long seq, int attempt)
{
    private static readonly TimeSpan s_storeEvery = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_retryFor = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan s_retryAfter = TimeSpan.FromMilliseconds(250);

    private long _version = Draft.VersionOf(attempt + 1, 0);
    private Draft _taken = Draft.Empty;
    private string _stored = "";
    private long _storedAt = Stopwatch.GetTimestamp();

    /// <summary>What the room has taken.</summary>
    public string Text => _taken.Text;

    /// <summary>Takes the message over from earlier attempts.</summary>
    public Task<RoomRefusal> BeginAsync(CancellationToken cancel) => SendAsync("", "", isStored: attempt > 0, cancel);

    /// <summary>With an unchanged text it tells the room that the writer is alive.</summary>
    public async Task<RoomRefusal> SendAsync(string text, CancellationToken cancel)
    {
        var isStored = text != _stored && Stopwatch.GetElapsedTime(_storedAt) >= s_storeEvery;
        var refusal = await SendAsync(Text, text, isStored, cancel).ConfigureAwait(false);
        return refusal == RoomRefusal.WrongPiece
            ? await SendAsync("", text, isStored, cancel).ConfigureAwait(false)
            : refusal;
    }

    /// <summary>The reply's sequence number is 0 unless this call has ended the message.</summary>
    public async Task<RoomReply> EndAsync(StreamState how, CancellationToken cancel)
    {
        while (true)
        {
            var reply = await CallAsync(new EndStreamCommand(user, seq, how) { Version = _taken.Version }, cancel)
                .ConfigureAwait(false);
            if (reply.Refusal != RoomRefusal.WrongPiece)
                return reply;
            if (
                await SendAsync("", Text, isStored: true, cancel).ConfigureAwait(false)
                is not RoomRefusal.None
                    and var refusal
            )
                return reply with { Refusal = refusal };
        }
    }

    private async Task<RoomRefusal> SendAsync(string before, string text, bool isStored, CancellationToken cancel)
    {
        var append = new AppendCommand(user, seq, Piece.Between(before, text, ++_version)) { IsStored = isStored };
        var refusal = (await CallAsync(append, cancel).ConfigureAwait(false)).Refusal;
        if (refusal != RoomRefusal.None)
            return refusal;
        _taken = new Draft(_version, text);
        if (isStored)
            (_stored, _storedAt) = (text, Stopwatch.GetTimestamp());
        return refusal;
    }

    private async Task<RoomReply> CallAsync(RoomCommand command, CancellationToken cancel)
    {
        for (var began = Stopwatch.GetTimestamp(); ; await Task.Delay(s_retryAfter, cancel).ConfigureAwait(false))
        {
            try
            {
                return await calls.CommandAsync(room, command, once: null, cancel).ConfigureAwait(false);
            }
            catch (ChatRoomException failure) when (failure.IsTransient && Stopwatch.GetElapsedTime(began) < s_retryFor)
            {
                // Its version makes the retry harmless.
            }
        }
    }
}
