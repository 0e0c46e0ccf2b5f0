using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>
/// Executes the commands of a connection that are unordered, and that a client can safely retry. Most are queries, but
/// some change state, such as <c>read</c> and <c>typing</c>.
/// </summary>
internal static class SessionQueries
{
    /// <summary>Executes a command and sends its reply. If this method throws, no reply was sent.</summary>
    public static Task ExecuteAsync(
        GatewaySession session,
        ClientFrame.Command command,
        CommandBinding binding,
        string? key
    ) =>
        binding switch
        {
            UnorderedBinding { HasLargeReply: true } page => session.Pages.QueryAsync(
                command,
                page,
                page.CreateRequest(key, command)
            ),
            UnorderedBinding query => SendAsync(
                session,
                QueryAsync(session, command, query, query.CreateRequest(key, command))
            ),
            _ when command.Entity is { } fields => session.Entities.ExecuteAsync(command.Id, command.Name, fields),
            _ => command.Name switch
            {
                CommandNames.History => new HistoryQuery(session, command, key!).ReplyAsync(),
                CommandNames.Attach => SendAsync(session, AttachAsync(session, command, key!)),
                CommandNames.File => SendAsync(session, FileAsync(session, command, key!)),
                CommandNames.Typing => SendAsync(session, session.Notifications.HandleTypingAsync(command, key!)),
                CommandNames.Focus => SendAsync(session, session.Notifications.FocusAsync(command, key)),
                CommandNames.Unsubscribe => session.Subscriptions.UnsubscribeAsync(command),
                CommandNames.Watch => session.Presence.WatchAsync(command),
                CommandNames.Ping => SendAsync(session, Task.FromResult(ServerFrames.Ok(command.Id))),
                _ => throw new UnreachableException($"{command.Name} has no handler."),
            },
        };

    private static async Task SendAsync(GatewaySession session, Task<byte[]> reply) =>
        session.Commands.SendReply(await reply.ConfigureAwait(false));

    private static Task<byte[]> QueryAsync(
        GatewaySession session,
        ClientFrame.Command command,
        UnorderedBinding query,
        Request request
    )
    {
        if (request is ReadUpToRequest read)
            request = read with { Origin = session, IsSubscribed = session.Subscriber.Receives(read.Room!) };
        if (request is ReceiptsRequest)
            session.Notifications.WantsReceipts = true;
        if (request is StatusRequest status)
            request = status with
            {
                Id = new(session.SignIn.Client, command.Id),
                OnInvisible = session.OwnPresence.Count,
            };
        if (request is NotifyRequest notify)
            request = notify with { Id = new(session.SignIn.Client, command.Id) };
        if (request is UsersRequest usersRequest && usersRequest.Validate(session.Caller) is null)
            session.Notifications.TrackProfiles(usersRequest.Ids);
        return query.ExecuteToFrameAsync(
            request,
            new QueryContext(session.Gateway.Dispatcher, session.Caller, command)
        );
    }

    private static async Task<byte[]> AttachAsync(GatewaySession session, ClientFrame.Command command, string key)
    {
        if (session.Gateway.Files is not { } files)
            return ServerFrames.Error(
                command.Id,
                Rejection.BadCommand,
                "This server does not store files.",
                retry: false
            );
        var request = new UploadRequest(key, command.Fields.Name, command.Fields.Bytes, files.BytesMax);
        var (name, rejection) = await session.DispatchAsync(request).ConfigureAwait(false);
        return rejection is null
            ? EncodeUrlReply(session, command, files.Issue(new FileUrlGrant(session.User, key, name, request.Bytes)))
            : ServerFrames.Error(command.Id, rejection);
    }

    /// <summary>
    /// Returns the reply with a file's download URL. A user who is not a member cannot tell whether the file exists.
    /// </summary>
    private static async Task<byte[]> FileAsync(GatewaySession session, ClientFrame.Command command, string key)
    {
        var (access, rejection) = await session.DispatchAsync(new AccessRequest(key)).ConfigureAwait(false);
        if (rejection is { Code: not nameof(RoomRefusal.NotInRoom) })
            return ServerFrames.Error(command.Id, rejection);
        return
            session.Gateway.Files is { } files
            && await files.FindAsync(access, key, command.Fields.File).ConfigureAwait(false) is { } file
            ? EncodeUrlReply(session, command, files.Issue(new FileUrlGrant(session.User, key, file.Id)))
            : ServerFrames.Error(command.Id, Rejections.Of(RoomRefusal.NoSuchFile, command.Room!));
    }

    private static byte[] EncodeUrlReply(GatewaySession session, ClientFrame.Command command, string token) =>
        ServerFrames.Ok(command.Id, json => json.WriteString("url", session.FileUrlPrefix + token));
}
