using ActorCluster.Commands;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>The routes of the HTTP API that carry files.</summary>
internal static class ApiFiles
{
    public static async Task UploadAsync(ApiCall call)
    {
        var desk = DeskOf(call);
        var room = await call.RoomAsync().ConfigureAwait(false);
        var request = call.Context.Request;
        if (request.ContentType?.StartsWith("multipart/form-data", StringComparison.OrdinalIgnoreCase) is true)
            throw ApiProblem.Invalid("The body is a form. Send the file's bytes alone, and its name as ?filename=.");
        var bytes = request.ContentLength ?? throw ApiProblem.Invalid("An upload needs the header Content-Length.");
        var given = call.Input.Text("filename")
            ?? throw ApiProblem.Invalid("An upload needs the file's name: ?filename=plan.pdf");
        var name = await call.AskAsync(new UploadRequest(room, given, bytes, desk.BytesMax)).ConfigureAwait(false);
        Expect(
            await desk
                .Transfers.TakeAsync(call.Context, new FileUpload(room, call.Caller.User, name, bytes))
                .ConfigureAwait(false)
        );
    }

    public static async Task DownloadAsync(ApiCall call)
    {
        var desk = DeskOf(call);
        var room = await call.RoomAsync().ConfigureAwait(false);
        var access = await call.AskAsync(new AccessRequest(room)).ConfigureAwait(false);
        Expect(
            await desk.FindAsync(access, room, call.Input.Segment("file").Trim().ToLowerInvariant())
                .ConfigureAwait(false)
                is { } file
                ? await desk.Transfers.GiveAsync(call.Context, call.Caller.User, file).ConfigureAwait(false)
                : FileTransfers.NoSuchFile
        );
    }

    private static FileDesk DeskOf(ApiCall call) =>
        call.Gateway.Files ?? throw new ApiProblem("NotHosted", "This server keeps no files.");

    private static void Expect(FileRefusal? refusal)
    {
        if (refusal is not null)
            throw refusal.Retry
                ? ApiProblem.Later(refusal.Code, refusal.Message)
                : new ApiProblem(refusal.Code, refusal.Message);
    }
}
