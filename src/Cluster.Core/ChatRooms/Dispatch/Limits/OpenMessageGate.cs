using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Takes the requests that open, continue or end a streamed message through <see cref="OpenMessageLimits"/>.
/// </summary>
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
        var (seq, text, isLast) = (Request)request switch
        {
            AppendRequest piece => (piece.MessageSeq, piece.Text, piece.IsLast),
            RoomRequest { Command: EndStreamCommand end } => (end.MessageSeq, "", true),
            RoomRequest { Command: SayCommand first } => (limits.NextProvisionalSeq(), first.Text, false),
            _ => throw new ArgumentException("The request concerns no streamed message.", nameof(request)),
        };

        // The end of a message is never held up, because it frees memory.
        if (!isLast && limits.TryAdd(user, room, seq, text.Length) is { } rejection)
            return rejection;

        // After an exception, a message that has its number may still be open.
        var staysOpen = seq > 0;
        try
        {
            var result = await handle().ConfigureAwait(false);
            if (seq < 0 && result.Value is RoomReply { Refusal: RoomRefusal.None } opened)
                limits.Opened(user, room, seq, opened.Seq);
            staysOpen &= result.Rejection is null ? !isLast : MayBeOpenAfter(result.Rejection);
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
