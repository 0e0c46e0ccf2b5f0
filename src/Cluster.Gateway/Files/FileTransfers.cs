using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Files;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Net.Http.Headers;

namespace ActorCluster.Gateway;

/// <summary>
/// Uploads and downloads files over HTTP. The caller must have checked the user's permission. Each transfer returns
/// null if it has handled the response, or a rejection for the caller to send.
/// </summary>
internal sealed class FileTransfers(IRoomFiles files, TimeProvider time) : IDisposable
{
    public static readonly FileRejection NoSuchFile = new(
        404,
        nameof(RoomRefusal.NoSuchFile),
        "There is no such file, or you do not have access to it."
    );

    private static readonly FileRejection s_damaged = new(
        500,
        "FileDamaged",
        "The file is damaged on the server. Its operator has been warned, and may have a backup."
    );

    private static readonly FileRejection s_unreadable = new(
        503,
        "StoreUnavailable",
        "The file cannot be read now; try again.",
        Retry: true
    );

    private readonly UploadIdleTimeout _idleTimeout = new(GatewayLimits.UploadIdleTimeout, time);
    private readonly CancellationTokenSource _stopping = new();
    private readonly ConcurrencyLimiter _uploads = new(GatewayLimits.UploadsPerUser, GatewayLimits.Uploads);
    private readonly ConcurrencyLimiter _downloads = new(GatewayLimits.DownloadsPerUser, GatewayLimits.Downloads);

    public bool IsStopping => _stopping.IsCancellationRequested;

    /// <summary>
    /// Aborts the running transfers, so that the web server need not wait for them. Clients retry on another node.
    /// </summary>
    public Task StopAsync() => _stopping.CancelAsync();

    public void Dispose() => _stopping.Dispose();

    /// <summary>Stores the request's body as a file, and responds with the file's metadata.</summary>
    public Task<FileRejection?> UploadAsync(HttpContext context, FileUpload upload) =>
        RunLimitedAsync(context, _uploads, upload.User, async cancellation =>
        {
            var contentLength = context.Request.ContentLength;
            if (contentLength > upload.Bytes)
                return TooLarge(upload);
            if (contentLength < upload.Bytes)
                return CutOff(upload, $"Content-Length is {contentLength} bytes");

            // Lift the web server's size limit, because the upload enforces its own.
            if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } server)
                server.MaxRequestBodySize = null;
            cancellation.CancelAfter(GatewayLimits.UploadTimeout(upload.Bytes));
            try
            {
                if (
                    await upload
                        .StoreAsync(files, context.Request.Body, cancellation.Token, _idleTimeout)
                        .ConfigureAwait(false)
                    is not { } file
                )
                    return new FileRejection(
                        429,
                        "TooManyFiles",
                        "You have uploaded too many files that are not attached to a message; "
                            + "they are deleted after a day."
                    );
                await context.Response.WriteAsJsonAsync(file, FileJson.Default.RoomFile).ConfigureAwait(false);
                return null;
            }
            catch (UploadException failure)
            {
                return failure.IsTooLong ? TooLarge(upload) : CutOff(upload, failure.Message);
            }
            catch (OperationCanceledException)
            {
                return CutOff(upload, "the connection broke, or was too slow");
            }
        });

    /// <summary>
    /// Responds with the file, or with the requested range of it. A <c>HEAD</c> request gets only the headers.
    /// </summary>
    public Task<FileRejection?> DownloadAsync(HttpContext context, string user, RoomFile file) =>
        RunLimitedAsync(context, _downloads, user, async cancellation =>
        {
            var response = context.Response;
            using var abort = cancellation.Token.Register(context.Abort);
            await using var content = new RequestedContent(files, file, response, cancellation.Token);
            try
            {
                // A HEAD request also reads one byte, so that it reports a missing or unreadable file.
                var isHead = HttpMethods.IsHead(context.Request.Method);
                if (isHead)
                    await content.ReadExactlyAsync(new byte[1], cancellation.Token).ConfigureAwait(false);
                SetFileHeaders(response, file);
                var unit = context.Request.GetTypedHeaders().Range?.Unit ?? "bytes";
                var isRanged = !isHead && unit.Equals("bytes", StringComparison.OrdinalIgnoreCase);
                await Results
                    .Stream(content, file.Type, entityTag: new($"\"{file.Id}\""), enableRangeProcessing: isRanged)
                    .ExecuteAsync(context)
                    .ConfigureAwait(false);
                return response.StatusCode switch
                {
                    412 => Instead(
                        response,
                        new(412, "PreconditionFailed", "The file's ETag does not match If-Match.")
                    ),
                    416 => Instead(
                        response,
                        new(416, "BadRange", $"The range lies outside the file, which has {file.Bytes} bytes.")
                    ),
                    _ => null,
                };
            }
            catch (DownloadException cause) when (!response.HasStarted)
            {
                // An inner exception means that the file store has failed. Without one, the stored content is damaged.
                return Instead(response, cause.InnerException is null ? s_damaged : s_unreadable);
            }
            catch (FileNotFoundException) when (!response.HasStarted)
            {
                return Instead(response, NoSuchFile);
            }
            catch (CallFailedException cause) when (!response.HasStarted)
            {
                return Instead(response, FileRejection.From(cause));
            }
            catch (Exception cause) when (cause is OperationCanceledException or IOException)
            {
                context.Abort(); // Otherwise a truncated file could look complete to the client.
                return null;
            }
        });

    /// <summary>Sets the headers that stop a browser from executing a file's content.</summary>
    public static void SetSecurityHeaders(IHeaderDictionary headers)
    {
        headers.XContentTypeOptions = "nosniff";
        headers.ContentSecurityPolicy = "sandbox; default-src 'none'";
    }

    /// <summary>Removes the headers that describe the file from a response that is a rejection instead.</summary>
    private static FileRejection Instead(HttpResponse response, FileRejection rejection)
    {
        response.ContentLength = null;
        response.Headers.ContentDisposition = response.Headers.ETag = default;
        if (rejection.Status != StatusCodes.Status416RangeNotSatisfiable)
            response.Headers.ContentRange = default;
        return rejection;
    }

    private static void SetFileHeaders(HttpResponse response, RoomFile file)
    {
        var disposition = new ContentDispositionHeaderValue(FileType.IsPicture(file.Type) ? "inline" : "attachment");
        disposition.SetHttpFileName(file.Name);
        SetSecurityHeaders(response.Headers);
        response.Headers.ContentDisposition = disposition.ToString();
        response.Headers.AcceptRanges = "bytes";
    }

    private static FileRejection TooLarge(FileUpload upload) =>
        new(413, "FileTooLarge", $"{upload.Name} is longer than the {upload.Bytes} bytes that were announced.");

    private static FileRejection CutOff(FileUpload upload, string reason) =>
        new(
            400,
            "FileCutOff",
            $"{upload.Name} arrived incomplete: {reason}, and {upload.Bytes} were announced. Send it again.",
            Retry: true
        );

    /// <summary>
    /// Runs a transfer within the concurrency limit, with a token that is cancelled when the request or the node ends.
    /// </summary>
    private async Task<FileRejection?> RunLimitedAsync(
        HttpContext context,
        ConcurrencyLimiter limiter,
        string user,
        Func<CancellationTokenSource, Task<FileRejection?>> transfer
    )
    {
        if (!limiter.TryEnter(user))
            return new FileRejection(
                503,
                "Busy",
                "Too many file transfers are in progress; try again when others have finished.",
                Retry: true
            );
        try
        {
            using var cancellation = CancellationTokenSource.CreateLinkedTokenSource(
                context.RequestAborted,
                _stopping.Token
            );
            return await transfer(cancellation).ConfigureAwait(false);
        }
        catch (CallFailedException cause)
        {
            return FileRejection.From(cause);
        }
        finally
        {
            limiter.Leave(user);
        }
    }
}
