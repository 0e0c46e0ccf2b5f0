using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Takes the requests that open, continue or end a streamed message through <see cref="OpenMessageLimits"/>.</summary>
internal static class OpenMessageGate
{
    public static bool Concerns(Request request) =>
        request is AppendRequest or RoomRequest { Command: SayCommand { IsStreamed: true } or EndStreamCommand };

    public static async Task<Result<T>> RunAsync<T>(
        OpenMessageLimits limits,
        string user,
        Request<T> request,
        Func<Task<Result<T>>> handle
    )
    {
        var room = request.Room!;
        var (seq, isLast) = (Request)request switch
        {
            AppendRequest piece => (limits.TryUse(user, room, piece.MessageSeq) ? piece.MessageSeq : 0, piece.IsLast),
            RoomRequest { Command: EndStreamCommand end } => (end.MessageSeq, true),
            _ => (limits.TryOpen(user, room), false),
        };
        if (seq == 0 && request is not (AppendRequest { MessageSeq: 0 } or RoomRequest { Command: EndStreamCommand }))
            return limits.Rejection;
        var staysOpen = false;
        try
        {
            var result = await handle().ConfigureAwait(false);
            if (seq < 0 && result.Value is RoomReply { Refusal: RoomRefusal.None } opened)
                limits.Opened(user, room, seq, opened.Seq);
            staysOpen = seq > 0 && (result.Rejection is null ? !isLast : MayBeOpenAfter(result.Rejection));
            return result;
        }
        finally
        {
            if (!staysOpen)
                limits.End(user, room, seq);
        }
    }

    private static bool MayBeOpenAfter(Rejection rejection) =>
        rejection.Code
            is not (nameof(RoomRefusal.NotOpen) or nameof(RoomRefusal.NoSuchMessage) or nameof(RoomRefusal.NotInRoom));
}
