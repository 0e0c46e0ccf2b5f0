using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>Reads a connection's large answers one at a time, so that a burst of queries does not fill the memory. Thread-safe.</summary>
internal sealed class SessionPages(GatewaySession session)
{
    private readonly SemaphoreSlim _turn = new(1);

    public async Task QueryAsync(ClientFrame.Command command, QueryBinding query, Request request)
    {
        // Before it takes its turn: a room that does not answer must not hold up the pages of others.
        var rejection = request.Validate(session.Caller);
        if (rejection is null && request.Room is { } room)
            rejection = (
                await session.DispatchAsync(new AccessRequest(room) { AlsoAfterTheEnd = true }).ConfigureAwait(false)
            ).Rejection;
        if (rejection is not null)
        {
            session.Commands.Answer(ServerFrames.Error(command.Id, rejection));
            return;
        }

        var context = new QueryContext(session.Gateway.Dispatcher, session.Caller, command);
        await TryAnswerAsync(async () => await query.AnswerAsync(request, context).ConfigureAwait(false))
            .ConfigureAwait(false);
    }

    /// <summary>Answers with a page. False if there is none.</summary>
    /// <remarks>The command counts as unanswered until then, or a client could have any number of pages read for it.</remarks>
    public async Task<bool> TryAnswerAsync(Func<Task<byte[]?>> read)
    {
        await _turn.WaitAsync(session.Closed).ConfigureAwait(false);
        try
        {
            await session.Writer.UntilRoomyAsync().ConfigureAwait(false);
            if (session.Writer.IsClosing)
                return true;
            if (await read().ConfigureAwait(false) is not { } page)
                return false;
            session.Commands.Answer(page);
            return true;
        }
        finally
        {
            _turn.Release();
        }
    }
}
