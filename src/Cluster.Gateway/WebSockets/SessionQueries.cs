using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Answers the commands of a connection that are unordered, and that a client may repeat without harm.</summary>
internal static class SessionQueries
{
    /// <summary>Has answered unless it throws.</summary>
    public static Task AnswerAsync(
        GatewaySession session,
        ClientFrame.Command command,
        CommandBinding binding,
        string? key
    ) =>
        binding switch
        {
            QueryBinding { IsPage: true } page => session.Pages.QueryAsync(command, page, page.RequestOf(key, command)),
            QueryBinding query => SendAsync(
                session,
                QueryAsync(session, command, query, query.RequestOf(key, command))
            ),
            _ when command.Entity is { } fields => session.Entities.AnswerAsync(command.Id, command.Name, fields),
            _ => command.Name switch
            {
                "history" => new HistoryQuery(session, command, key!).AnswerAsync(),
                "attach" => SendAsync(session, AttachAsync(session, command, key!)),
                "file" => SendAsync(session, FileAsync(session, command, key!)),
                "typing" => SendAsync(session, session.Notifications.TypeAsync(command, key!)),
                "focus" => SendAsync(session, session.Notifications.FocusAsync(command, key)),
                "watch" => session.Notifications.WatchAsync(command),
                "ping" => SendAsync(session, Task.FromResult(ServerFrames.Ok(command.Id))),
                _ => throw new UnreachableException($"{command.Name} has no handler."),
            },
        };

    private static async Task SendAsync(GatewaySession session, Task<byte[]> answer) =>
        session.Commands.Answer(await answer.ConfigureAwait(false));

    private static Task<byte[]> QueryAsync(
        GatewaySession session,
        ClientFrame.Command command,
        QueryBinding query,
        Request request
    )
    {
        if (request is ReadUpToRequest read)
            request = read with { Origin = session };
        if (request is UsersRequest asked && asked.Validate(session.Caller) is null)
            session.Notifications.NoteDescribed(asked.Ids);
        return query.AnswerAsync(request, new QueryContext(session.Gateway.Dispatcher, session.Caller, command));
    }

    private static async Task<byte[]> AttachAsync(GatewaySession session, ClientFrame.Command command, string key)
    {
        if (session.Gateway.Files is not { } files)
            return ServerFrames.Error(command.Id, Rejection.BadCommand, "This server keeps no files.", retry: false);
        var request = new UploadRequest(key, command.Fields.Name, command.Fields.Bytes, files.BytesMax);
        var (name, rejection) = await session.DispatchAsync(request).ConfigureAwait(false);
        return rejection is null
            ? UrlOf(session, command, files.Issue(new FilePass(session.User, key, name, request.Bytes)))
            : ServerFrames.Error(command.Id, rejection);
    }

    /// <summary>A user who is no member is not told whether the file exists.</summary>
    private static async Task<byte[]> FileAsync(GatewaySession session, ClientFrame.Command command, string key)
    {
        var (access, rejection) = await session.DispatchAsync(new AccessRequest(key)).ConfigureAwait(false);
        if (rejection is { Code: not nameof(RoomRefusal.NotInRoom) })
            return ServerFrames.Error(command.Id, rejection);
        return
            session.Gateway.Files is { } files
            && await files.FindAsync(access, key, command.Fields.File).ConfigureAwait(false) is { } file
            ? UrlOf(session, command, files.Issue(new FilePass(session.User, key, file.Id)))
            : ServerFrames.Error(command.Id, Rejections.Of(RoomRefusal.NoSuchFile, command.Room!));
    }

    private static byte[] UrlOf(GatewaySession session, ClientFrame.Command command, string pass) =>
        ServerFrames.Ok(command.Id, w => w.WriteString("url", session.FilesAt + pass));
}
