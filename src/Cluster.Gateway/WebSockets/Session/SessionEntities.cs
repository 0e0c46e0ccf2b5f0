using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>Executes a connection's commands for the application's entities. Thread-safe.</summary>
internal sealed class SessionEntities(GatewaySession session)
{
    private readonly CallOrder<string> _order = new();

    public EntityStreams Streams { get; } = new(session);

    /// <summary>Executes a command and sends its reply. If this method throws, no reply was sent.</summary>
    public async Task ExecuteAsync(long id, string command, EntityFields fields)
    {
        if (command == EntityFields.Unfollow)
        {
            Streams.Unfollow(fields.Stream);
            session.Commands.SendReply(ServerFrames.Ok(id));
            return;
        }

        var kind = session.Gateway.Kinds.Find(fields.Kind);
        var rejection = kind is null
            ? ExposedKinds.NotAllowed
            : await TryReplyAsync(id, command, kind, fields).ConfigureAwait(false);
        if (rejection is not null)
            session.Commands.SendReply(ServerFrames.Error(id, rejection));
    }

    /// <summary>Sends the reply and returns null, or returns a rejection for the caller to send.</summary>
    private async Task<Rejection?> TryReplyAsync(long id, string command, ExposedKind kind, EntityFields fields)
    {
        try
        {
            return await (
                command switch
                {
                    EntityFields.Send => SendAsync(id, kind, fields),
                    EntityFields.State => GetStateAsync(id, kind, fields.Id),
                    _ => Streams.FollowAsync(id, kind, fields),
                }
            ).ConfigureAwait(false);
        }
        catch (Exception cause)
            when (cause is CallFailedException { Kind: CallFailure.Faulted } or InvalidDataException)
        {
            return kind.ReportFailure(fields.Id, cause.Message);
        }
    }

    private async Task<Rejection?> SendAsync(long id, ExposedKind kind, EntityFields fields)
    {
        var (parsed, invalid) = kind.ParseCommand(fields.Command);
        if (invalid is not null)
            return invalid;
        var request = new EntityCommandRequest(
            kind.Calls,
            kind.KeyOf(fields.Id),
            new CommandId(session.SignIn.Client, id),
            parsed.Written
        )
        {
            Sent = fields.Command,
        };

        // Commands for the same entity are dispatched in the order of their arrival, however long the policy takes for
        // each.
        ValueTask<Result<JsonResult>> running;
        using (var turn = _order.Enter(request.Key))
        {
            var denied = await kind.AuthorizeSendAsync(session.Caller, fields.Id, parsed.Command).ConfigureAwait(false);
            await turn.Ready.ConfigureAwait(false);
            if (denied is not null)
                return denied;

            // The user may have been signed out while the policy ran, so the command must not be dispatched. The
            // rejection only ends this method: a closing connection does not send it.
            if (session.Writer.IsClosing)
                return ExposedKinds.NotAllowed;
            running = session.DispatchAsync(request);
        }

        var (result, rejection) = await running.ConfigureAwait(false);
        if (rejection is not null)
            return rejection;
        if (result.Error is { } error)
            return kind.ReportFailure(fields.Id, error);
        if (result.Rejection is { } reason)
            return new Rejection("Rejected", reason);
        session.Commands.SendReply(ServerFrames.Ok(id, json => json.WriteNumber("seq", result.Seq)));
        return null;
    }

    private async Task<Rejection?> GetStateAsync(long id, ExposedKind kind, string entity)
    {
        var rechecks = Streams.Rechecks;
        if (await AuthorizeAsync().ConfigureAwait(false) is { } denied)
            return denied;
        var key = kind.KeyOf(entity);

        // Contact the entity before entering the queue of large replies, so that an unresponsive entity does not block
        // that queue.
        await kind.Fanouts.BoundsAsync(key).ConfigureAwait(false);
        await session
            .Pages.TryReplyAsync(async () =>
            {
                var result = await kind
                    .Calls.AskAsync<JsonResult>(new JsonQuery(key, kind.Calls.NextNumber(), WithState: true))
                    .ConfigureAwait(false);
                if (Streams.Rechecks != rechecks && await AuthorizeAsync().ConfigureAwait(false) is { } revoked)
                    return ServerFrames.Error(id, revoked);
                if (result.IsDeleted)
                    return ServerFrames.Error(id, EntityStreams.Deleted);
                return result.Error is { } error
                    ? ServerFrames.Error(id, kind.ReportFailure(entity, error))
                    : EntityFrames.State(id, result.Seq, result.State!);
            })
            .ConfigureAwait(false);
        return null;

        Task<Rejection?> AuthorizeAsync() => kind.AuthorizeWatchAsync(session.Caller, entity);
    }
}
