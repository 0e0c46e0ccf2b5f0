using ActorCluster.ChatRooms;
using ActorCluster.Commands;

namespace ActorCluster.Gateway;

/// <summary>The handlers of the HTTP API routes that upload and download files.</summary>
internal static class ApiFiles
{
    public static async Task UploadAsync(ApiCall call)
    {
        var files = RequireFileService(call);
        var room = await call.ResolveRoomAsync().ConfigureAwait(false);
        var request = call.Context.Request;
        if (request.ContentType?.StartsWith("multipart/form-data", StringComparison.OrdinalIgnoreCase) is true)
            throw ApiProblem.Invalid("The body is a form. Send the file's bytes alone, and its name as ?filename=.");
        var bytes = request.ContentLength ?? throw ApiProblem.Invalid("An upload needs the header Content-Length.");
        var fileName = call.Input.Text("filename")
            ?? throw ApiProblem.Invalid("An upload needs the file's name: ?filename=plan.pdf");
        var name = await call.DispatchAsync(new UploadRequest(room, fileName, bytes, files.BytesMax))
            .ConfigureAwait(false);
        ThrowIfRejected(
            await files
                .Transfers.UploadAsync(call.Context, new FileUpload(room, call.Caller.User, name, bytes))
                .ConfigureAwait(false)
        );
    }

    public static async Task DownloadAsync(ApiCall call)
    {
        var files = RequireFileService(call);
        var room = await call.ResolveRoomAsync().ConfigureAwait(false);
        var access = await call.DispatchAsync(new AccessRequest(room)).ConfigureAwait(false);
        var fileId = call.Input.Segment("file").Trim().ToLowerInvariant();
        var file = await files.FindAsync(access, room, fileId).ConfigureAwait(false);
        ThrowIfRejected(
            file is null
                ? FileTransfers.NoSuchFile
                : await files.Transfers.DownloadAsync(call.Context, call.Caller.User, file).ConfigureAwait(false)
        );
    }

    private static FileUrlService RequireFileService(ApiCall call) =>
        call.Gateway.Files ?? throw new ApiProblem("NotHosted", "This server does not store files.");

    private static void ThrowIfRejected(FileRejection? rejection)
    {
        if (rejection is not null)
            throw rejection.Retry
                ? ApiProblem.Retryable(rejection.Code, rejection.Message)
                : new ApiProblem(rejection.Code, rejection.Message);
    }
}
