using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>
/// Runs a connection's queries with large replies (pages) one at a time, so that a burst of queries cannot exhaust
/// memory. Thread-safe.
/// </summary>
internal sealed class SessionPages(GatewaySession session)
{
    /// <summary>About what a query takes while it waits.</summary>
    private const int QueryBytes = 2 * 1024;

    private readonly SemaphoreSlim _oneAtATime = new(1);

    public async Task QueryAsync(ClientFrame.Command command, UnorderedBinding query, Request request)
    {
        // Contact the room before entering the queue, so that an unresponsive room does not block other queries.
        var rejection = request.Validate(session.Caller);
        if (rejection is null && request.Room is { } room)
            rejection = (
                await session.DispatchAsync(new AccessRequest(room) { AlsoAfterTheEnd = true }).ConfigureAwait(false)
            ).Rejection;

        // The query itself tells a user who is no member, because the policy's answer to it comes first.
        if (rejection is { Code: not nameof(ChatRooms.RoomRefusal.NotInRoom) })
        {
            session.Commands.SendReply(ServerFrames.Error(command.Id, rejection));
            return;
        }

        var context = new QueryContext(session.Gateway.Dispatcher, session.Caller, command);
        await TryReplyAsync(async () => await query.ExecuteToFrameAsync(request, context).ConfigureAwait(false))
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Waits for earlier pages, then reads a page and sends it. Returns false, without a reply, if
    /// <paramref name="read"/> returns null. Returns true if the reply was sent or the connection is closing.
    /// </summary>
    /// <remarks>
    /// The command counts as pending until its reply is queued. Otherwise a client could request an unlimited number of
    /// pages.
    /// </remarks>
    public async Task<bool> TryReplyAsync(Func<Task<byte[]?>> read)
    {
        session.Buffers.Add(QueryBytes);
        await _oneAtATime.WaitAsync(session.Closed).ConfigureAwait(false);
        try
        {
            await session.Writer.WaitForCapacityAsync().ConfigureAwait(false);
            return await TryReplyInTurnAsync(read).ConfigureAwait(false);
        }
        finally
        {
            _oneAtATime.Release();
            session.Buffers.Add(-QueryBytes);
        }
    }

    private async Task<bool> TryReplyInTurnAsync(Func<Task<byte[]?>> read)
    {
        var turns = session.Buffers.User.PageReads;
        await turns.WaitAsync(session.Closed).ConfigureAwait(false);
        try
        {
            if (session.Writer.IsClosing)
                return true;
            if (await read().ConfigureAwait(false) is not { } page)
                return false;
            session.Commands.SendReply(page);
            return true;
        }
        finally
        {
            turns.Release();
        }
    }
}
