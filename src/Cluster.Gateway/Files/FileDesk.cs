using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Rooms;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Net.Http.Headers;

namespace ActorCluster.Gateway;

/// <summary>Files of rooms over HTTP: whoever was given an address may bring or get one. The address says who he is, so no cookie counts, and no foreign page can use one.</summary>
internal sealed class FileDesk(IChatHost host, IRoomFiles files, Func<ImmutableArray<string>> secrets, TimeProvider time) : IDisposable
{
    private readonly TokenSeal _seal = FilePass.SealOf(secrets);
    private readonly CancellationTokenSource _stopping = new();
    private readonly Places _uploads = new(GatewayLimits.UploadsPerUser, GatewayLimits.Uploads);
    private readonly Places _downloads = new(GatewayLimits.DownloadsPerUser, GatewayLimits.Downloads);

    /// <summary>For the end of an address.</summary>
    public string Issue(FilePass pass) => pass.Issue(_seal, time.GetUtcNow());

    /// <summary>Cuts off what is under way: clients begin anew at another node, and the web server need not wait for them.</summary>
    public Task StopAsync() => _stopping.CancelAsync();

    public void Dispose() => _stopping.Dispose();

    /// <summary>A file that the user may get; null where there is none, or where he may not: nobody is told which.</summary>
    /// <exception cref="HostException">Room or store do not answer.</exception>
    public async Task<RoomFile?> FindAsync(RoomAccess access, string room, string id) =>
        access.IsMember && await files.FindAsync(room, id).ConfigureAwait(false) is var (file, message) && access.Covers(message) ? file : null;

    public async Task ServeAsync(HttpContext context, string token)
    {
        var headers = context.Response.Headers;
        headers.AccessControlAllowOrigin = "*"; // A page may be connected to another node than the one that served it.
        headers.XContentTypeOptions = "nosniff";
        headers.ContentSecurityPolicy = "sandbox; default-src 'none'";
        headers.CacheControl = "private";
        if (HttpMethods.IsOptions(context.Request.Method))
        {
            (headers.AccessControlAllowMethods, headers.AccessControlAllowHeaders, headers.AccessControlMaxAge) = ("GET, POST", "Content-Type", "7200");
            context.Response.StatusCode = StatusCodes.Status204NoContent;
            return;
        }
        var isUpload = HttpMethods.IsPost(context.Request.Method);
        FileRefusal? refusal;
        if (_stopping.IsCancellationRequested) refusal = new FileRefusal(503, "Unavailable", "This node stops; ask again.", Retry: true);
        else if (FilePass.Check(token, _seal, time.GetUtcNow(), out var reason) is not { } pass || pass.Bytes > 0 != isUpload) refusal = new FileRefusal(403, "BadToken", reason, Retry: true);
        else if (host.State != HostState.Serving) refusal = new FileRefusal(503, host.State == HostState.StoreUnavailable ? "StoreUnavailable" : "Unavailable", "This node cannot serve now; ask again.", Retry: true);
        else refusal = await InPlaceAsync(context, pass, isUpload ? _uploads : _downloads, isUpload ? TakeAsync : GiveAsync).ConfigureAwait(false);
        if (refusal is null) return;
        context.Response.StatusCode = refusal.Status;
        if (refusal.Status == 503) headers.RetryAfter = "1";
        await context.Response.WriteAsJsonAsync(refusal, FileJson.Default.FileRefusal).ConfigureAwait(false);
    }

    private static async Task<FileRefusal?> InPlaceAsync(HttpContext context, FilePass pass, Places places, Func<HttpContext, FilePass, Task<FileRefusal?>> serve)
    {
        if (!places.TryEnter(pass.User)) return new FileRefusal(503, "Busy", "Too many files are on their way; try again when others are through.", Retry: true);
        try
        {
            return await serve(context, pass).ConfigureAwait(false);
        }
        catch (HostException cause)
        {
            return FileRefusal.Of(cause);
        }
        finally
        {
            places.Leave(pass.User);
        }
    }

    private async Task<FileRefusal?> TakeAsync(HttpContext context, FilePass pass)
    {
        var intake = new FileIntake(files, pass);
        if (intake.WhyNot(context.Request.ContentLength) is { } wrong) return wrong;
        var standing = await host.MembershipAsync(pass.Room, pass.User).ConfigureAwait(false);
        if (!RoomAccess.MayUpload(pass.Room, pass.User, standing))
            return new FileRefusal(403, nameof(RoomRefusal.NotInRoom), $"You are not in {RoomKey.Describe(pass.Room)} any more.");
        if (context.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } server) server.MaxRequestBodySize = null; // The intake counts.
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, _stopping.Token);
        limit.CancelAfter(GatewayLimits.UploadWithin);
        var (file, refusal) = await intake.TakeAsync(context.Request.Body, limit.Token).ConfigureAwait(false);
        if (file is not null) await context.Response.WriteAsJsonAsync(file, FileJson.Default.RoomFile).ConfigureAwait(false);
        return refusal;
    }

    private async Task<FileRefusal?> GiveAsync(HttpContext context, FilePass pass)
    {
        var access = RoomAccess.Of(await host.MembershipAsync(pass.Room, pass.User).ConfigureAwait(false));
        if (await FindAsync(access, pass.Room, pass.Of).ConfigureAwait(false) is not { } file || await files.ReadAsync(file.Id, 0).ConfigureAwait(false) is not { } piece)
            return new FileRefusal(404, nameof(RoomRefusal.NoSuchFile), "There is no such file, or it is not for you.");
        var disposition = new ContentDispositionHeaderValue(FileType.IsPicture(file.Type) ? "inline" : "attachment");
        disposition.SetHttpFileName(file.Name);
        context.Response.Headers.ContentDisposition = disposition.ToString();
        (context.Response.ContentType, context.Response.ContentLength) = (file.Type, file.Bytes);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted, _stopping.Token);
        try
        {
            for (var (next, left) = (1, file.Bytes); ; next++)
            {
                await context.Response.Body.WriteAsync(piece, limit.Token).ConfigureAwait(false);
                if ((left -= piece.Length) <= 0) return null;
                if (await files.ReadAsync(file.Id, next).ConfigureAwait(false) is not { } more) break;
                piece = more;
            }
        }
        catch (Exception cause) when (cause is HostException or OperationCanceledException or IOException)
        {
            // The store is away, or the client, or this node stops.
        }
        context.Abort(); // Or the message was deleted meanwhile: a file that looks whole and is not would be worse.
        return null;
    }
}
