using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Rooms;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>The URLs of uploads and downloads. A URL names its user, so no cookie counts, and no foreign page can use one.</summary>
internal sealed class FileDesk(
    IChatHost host,
    IRoomFiles files,
    Func<ImmutableArray<string>> secrets,
    TimeProvider time
) : IDisposable
{
    private readonly TokenSeal _seal = FilePass.SealOf(secrets);

    public FileTransfers Transfers { get; } = new(files, time);

    public long BytesMax => files.BytesMax;

    /// <summary>For the end of a URL.</summary>
    public string Issue(FilePass pass) => pass.Issue(_seal, time.GetUtcNow());

    public void Dispose() => Transfers.Dispose();

    /// <summary>A file that the user may get; null if there is none, or the user may not. Nobody is told which.</summary>
    /// <exception cref="HostException">The database is unavailable.</exception>
    public async Task<RoomFile?> FindAsync(RoomAccess access, string room, string id) =>
        access.IsMember
        && RoomFile.IsId(id)
        && await files.FindAsync(room, id).ConfigureAwait(false) is var (file, message)
        && access.Covers(message)
            ? file
            : null;

    public async Task ServeAsync(HttpContext context, string token)
    {
        var headers = context.Response.Headers;
        FileTransfers.Protect(headers);
        headers.AccessControlAllowOrigin = "*"; // A page may be connected to another node than the one that served it.
        headers.AccessControlExposeHeaders = "Accept-Ranges, Content-Range, ETag";
        headers.CacheControl = "private";
        if (HttpMethods.IsOptions(context.Request.Method))
        {
            headers.AccessControlAllowMethods = "GET, HEAD, POST";
            headers.AccessControlAllowHeaders = "Content-Type, Range, If-Range, If-Match, If-None-Match";
            headers.AccessControlMaxAge = "7200";
            context.Response.StatusCode = StatusCodes.Status204NoContent;
            return;
        }

        if (await CarryAsync(context, token).ConfigureAwait(false) is not { } refusal)
            return;
        context.Response.StatusCode = refusal.Status;
        if (refusal.Status == 503)
            headers.RetryAfter = "1";
        await context.Response.WriteAsJsonAsync(refusal, FileJson.Default.FileRefusal).ConfigureAwait(false);
    }

    private async Task<FileRefusal?> CarryAsync(HttpContext context, string token)
    {
        var isUpload = HttpMethods.IsPost(context.Request.Method);
        if (Transfers.IsStopping)
            return new(503, "Unavailable", "This node stops; ask again.", Retry: true);
        if (
            FilePass.Check(token, _seal, time.GetUtcNow(), out var reason) is not { } pass
            || pass.Bytes > 0 != isUpload
        )
            return new(403, "BadToken", reason, Retry: true);
        if (host.State != HostState.Serving)
        {
            var code = host.State == HostState.StoreUnavailable ? "StoreUnavailable" : "Unavailable";
            return new(503, code, "This node cannot serve now; ask again.", Retry: true);
        }

        try
        {
            var standing = await host.MembershipAsync(pass.Room, pass.User).ConfigureAwait(false);
            if (isUpload)
            {
                return RoomAccess.MayUpload(pass.Room, pass.User, standing)
                    ? await Transfers
                        .TakeAsync(context, new FileUpload(pass.Room, pass.User, pass.Of, pass.Bytes))
                        .ConfigureAwait(false)
                    : new(
                        403,
                        nameof(RoomRefusal.NotInRoom),
                        $"You are not in {RoomKey.Describe(pass.Room)} any more."
                    );
            }

            return await FindAsync(RoomAccess.Of(standing), pass.Room, pass.Of).ConfigureAwait(false) is { } file
                ? await Transfers.GiveAsync(context, pass.User, file).ConfigureAwait(false)
                : FileTransfers.NoSuchFile;
        }
        catch (HostException cause)
        {
            return FileRefusal.Of(cause);
        }
    }
}
