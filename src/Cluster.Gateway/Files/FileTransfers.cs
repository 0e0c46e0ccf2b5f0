using System.Buffers;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Rooms;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Net.Http.Headers;

namespace ActorCluster.Gateway;

/// <summary>
/// Carries files over HTTP for callers that have checked the user's permission. Each call returns why it has not, or null.
/// </summary>
internal sealed class FileTransfers(IRoomFiles files, TimeProvider time) : IDisposable
{
    public static readonly FileRefusal NoSuchFile = new(
        404,
        nameof(RoomRefusal.NoSuchFile),
        "There is no such file, or it is not for you."
    );

    private static readonly FileRefusal s_damaged = new(
        500,
        "FileDamaged",
        "The file is damaged on the server. Its operator has been warned, and may have a backup."
    );

    private static readonly FileRefusal s_unreadable = new(
        503,
        "StoreUnavailable",
        "The file cannot be read now; ask again.",
        Retry: true
    );

    private readonly SilenceLimit _silence = new(GatewayLimits.UploadSilence, time);
    private readonly CancellationTokenSource _stopping = new();
    private readonly Places _uploads = new(GatewayLimits.UploadsPerUser, GatewayLimits.Uploads);
    private readonly Places _downloads = new(GatewayLimits.DownloadsPerUser, GatewayLimits.Downloads);

    public bool IsStopping => _stopping.IsCancellationRequested;

    /// <summary>Cuts off what is under way: clients retry at another node, and the web server need not wait for them.</summary>
    public Task StopAsync() => _stopping.CancelAsync();

    public void Dispose() => _stopping.Dispose();

    /// <summary>Stores the request's body, and answers with the file.</summary>
    public Task<FileRefusal?> TakeAsync(HttpContext context, FileUpload upload) =>
        InPlaceAsync(context, _uploads, upload.User, async limit =>
        {
            var named = context.Request.ContentLength;
            if (named > upload.Bytes)
                return TooLarge(upload);
            if (named < upload.Bytes)
                return CutOff(upload, $"{named} bytes are named");
            // The upload counts its bytes itself.
            if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } server)
                server.MaxRequestBodySize = null;
            limit.CancelAfter(GatewayLimits.UploadWithin(upload.Bytes));
            try
            {
                if (
                    await upload.StoreAsync(files, context.Request.Body, limit.Token, _silence).ConfigureAwait(false)
                    is not { } file
                )
                    return new FileRefusal(
                        429,
                        "TooManyFiles",
                        "You have sent too many files that no message names; they go after a day."
                    );
                await context.Response.WriteAsJsonAsync(file, FileJson.Default.RoomFile).ConfigureAwait(false);
                return null;
            }
            catch (UploadException wrong)
            {
                return wrong.IsTooLong ? TooLarge(upload) : CutOff(upload, wrong.Message);
            }
            catch (OperationCanceledException)
            {
                return CutOff(upload, "the connection broke, or was too slow");
            }
        });

    /// <summary>Answers with the file, or with the range that the request names. <c>HEAD</c> gets the headers alone.</summary>
    public Task<FileRefusal?> GiveAsync(HttpContext context, string user, RoomFile file) =>
        InPlaceAsync(context, _downloads, user, async limit =>
        {
            var response = context.Response;
            var tag = $"\"{file.Id}\"";
            var headers = context.Request.Headers;
            if (FileCondition.StatusOf(headers, tag) is { } status)
            {
                if (status != StatusCodes.Status304NotModified)
                    return new FileRefusal(status, "PreconditionFailed", "The file has another ETag.");
                response.StatusCode = status;
                response.Headers.ETag = tag;
                return null;
            }

            var isHead = HttpMethods.IsHead(context.Request.Method); // Range is defined only for GET.
            if (FileRange.Of(isHead ? null : (string?)headers.Range, headers.IfRange, tag, file.Bytes) is not { } range)
            {
                response.Headers.ContentRange = $"bytes */{file.Bytes}";
                return new FileRefusal(
                    416,
                    "BadRange",
                    $"The range lies outside the file, which has {file.Bytes} bytes."
                );
            }

            try
            {
                var length = isHead ? 1 : range.Length;
                await using var content = await files
                    .OpenAsync(file.Id, range.Offset, length, limit.Token)
                    .ConfigureAwait(false);
                if (content is null)
                    return NoSuchFile;
                var first = new byte[1]; // Until the headers are sent, a failure can have a status.
                await content.ReadExactlyAsync(first, limit.Token).ConfigureAwait(false);
                Describe(response, file, range, tag);
                if (!isHead)
                    await SendAsync(first, content, range.Length - 1, response, limit.Token).ConfigureAwait(false);
            }
            catch (DownloadException cause) when (!response.HasStarted)
            {
                return cause.InnerException is null ? s_damaged : s_unreadable;
            }
            catch (Exception cause) when (cause is OperationCanceledException or IOException)
            {
                context.Abort(); // A file that looks whole and is not would be worse.
            }

            return null;
        });

    /// <summary>Whatever a file contains, a browser runs none of it.</summary>
    public static void Protect(IHeaderDictionary headers)
    {
        headers.XContentTypeOptions = "nosniff";
        headers.ContentSecurityPolicy = "sandbox; default-src 'none'";
    }

    /// <summary>Reads straight into the response's buffers.</summary>
    private static async Task SendAsync(
        byte[] first,
        Stream content,
        long left,
        HttpResponse response,
        CancellationToken cancel
    )
    {
        await response.StartAsync(cancel).ConfigureAwait(false);
        response.BodyWriter.Write(first);
        while (!(await response.BodyWriter.FlushAsync(cancel).ConfigureAwait(false)).IsCompleted && left > 0)
        {
            var buffer = response.BodyWriter.GetMemory((int)Math.Min(left, ForwardStream.PieceBytes));
            var read = await content.ReadAsync(buffer, cancel).ConfigureAwait(false);
            response.BodyWriter.Advance(read);
            left -= read;
        }
    }

    private static void Describe(HttpResponse response, RoomFile file, FileRange range, string tag)
    {
        var disposition = new ContentDispositionHeaderValue(FileType.IsPicture(file.Type) ? "inline" : "attachment");
        disposition.SetHttpFileName(file.Name);
        Protect(response.Headers);
        response.Headers.ContentDisposition = disposition.ToString();
        response.Headers.AcceptRanges = "bytes";
        response.Headers.ETag = tag;
        response.ContentType = file.Type;
        response.ContentLength = range.Length;
        if (!range.IsAsked)
            return;
        response.StatusCode = StatusCodes.Status206PartialContent;
        response.Headers.ContentRange = $"bytes {range.Offset}-{range.Offset + range.Length - 1}/{file.Bytes}";
    }

    private static FileRefusal TooLarge(FileUpload upload) =>
        new(413, "FileTooLarge", $"{upload.Name} is longer than the {upload.Bytes} bytes that were announced.");

    private static FileRefusal CutOff(FileUpload upload, string why) =>
        new(
            400,
            "FileCutOff",
            $"{upload.Name} did not come whole: {why}, and {upload.Bytes} were announced. Send it again.",
            Retry: true
        );

    private async Task<FileRefusal?> InPlaceAsync(
        HttpContext context,
        Places places,
        string user,
        Func<CancellationTokenSource, Task<FileRefusal?>> carry
    )
    {
        if (!places.TryEnter(user))
            return new FileRefusal(
                503,
                "Busy",
                "Too many files are on their way; try again when others are through.",
                Retry: true
            );
        try
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, _stopping.Token);
            return await carry(limit).ConfigureAwait(false);
        }
        catch (HostException cause)
        {
            return FileRefusal.Of(cause);
        }
        finally
        {
            places.Leave(user);
        }
    }
}
