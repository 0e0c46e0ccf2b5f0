using System.Collections.Immutable;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Membership;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>
/// Issues and serves the URLs of uploads and downloads. The token in a URL identifies the user. Cookies are ignored, so
/// a page of another origin cannot act with the user's cookies.
/// </summary>
internal sealed class FileUrlService(
    IChatHost host,
    IRoomFiles files,
    Func<ImmutableArray<string>> secrets,
    TimeProvider time
) : IDisposable
{
    /// <summary>
    /// With the token in this header, the URL may end with the file's id. It then stays the same, so that a browser can
    /// cache the file, and yet it is of no use to anybody else.
    /// </summary>
    private const string TokenHeader = "File-Token";

    private const string CachedForAWeek = "private, max-age=604800, immutable";

    private readonly TokenSeal _seal = FileUrlGrant.CreateSeal(secrets);

    public FileTransfers Transfers { get; } = new(files, time);

    public long BytesMax => files.BytesMax;

    /// <summary>Returns the token that forms the last segment of a file's URL.</summary>
    public string Issue(FileUrlGrant grant) => grant.Issue(_seal, time.GetUtcNow());

    public void Dispose() => Transfers.Dispose();

    /// <summary>
    /// Returns a file that the user may download. Returns null both if the file does not exist and if the user may not
    /// read it, so that clients cannot tell which.
    /// </summary>
    /// <exception cref="CallFailedException">The database is unavailable.</exception>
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
        FileTransfers.SetSecurityHeaders(headers);

        // Allow any origin, because a page may be connected to a different node than the one that served it.
        headers.AccessControlAllowOrigin = "*";
        headers.AccessControlExposeHeaders = "Accept-Ranges, Content-Range, ETag";
        headers.CacheControl = "private";
        if (HttpMethods.IsOptions(context.Request.Method))
        {
            headers.AccessControlAllowMethods = "GET, HEAD, POST";
            headers.AccessControlAllowHeaders =
                "Content-Type, Range, If-Range, If-Match, If-None-Match, " + TokenHeader;
            headers.AccessControlMaxAge = "7200";
            context.Response.StatusCode = StatusCodes.Status204NoContent;
            return;
        }

        if (await TransferAsync(context, token).ConfigureAwait(false) is not { } rejection)
            return;
        context.Response.StatusCode = rejection.Status;
        headers.CacheControl = "private";
        if (rejection.Status == 503)
            headers.RetryAfter = "1";
        await context.Response.WriteAsJsonAsync(rejection, FileJson.Default.Rejection).ConfigureAwait(false);
    }

    private async Task<FileRejection?> TransferAsync(HttpContext context, string segment)
    {
        var isStable = RoomFile.IsId(segment);
        var token = isStable ? context.Request.Headers[TokenHeader].ToString() : segment;
        var isUpload = HttpMethods.IsPost(context.Request.Method);
        if (Transfers.IsStopping)
            return new(503, "Unavailable", "This node is stopping; try again.", Retry: true);
        if (
            FileUrlGrant.Check(token, _seal, time.GetUtcNow(), out var reason) is not { } grant
            || (grant.Bytes > 0) != isUpload
            || (isStable && (isUpload || grant.File != segment))
        )
            return new(403, "BadToken", reason, Retry: true);
        if (host.State != HostState.Serving)
        {
            var code = host.State == HostState.StoreUnavailable ? "StoreUnavailable" : "Unavailable";
            return new(503, code, "This node cannot serve requests now; try again.", Retry: true);
        }

        try
        {
            var membership = await host.MembershipAsync(grant.Room, grant.User).ConfigureAwait(false);
            if (isUpload)
            {
                return RoomAccess.MayUpload(grant.Room, grant.User, membership)
                    ? await Transfers
                        .UploadAsync(context, new FileUpload(grant.Room, grant.User, grant.File, grant.Bytes))
                        .ConfigureAwait(false)
                    : new(
                        403,
                        nameof(RoomRefusal.NotInRoom),
                        $"You are not in {RoomKey.Describe(grant.Room)} any more."
                    );
            }

            if (isStable)
                context.Response.Headers.CacheControl = CachedForAWeek;
            return await FindAsync(RoomAccess.Of(membership), grant.Room, grant.File).ConfigureAwait(false) is { } file
                ? await Transfers.DownloadAsync(context, grant.User, file).ConfigureAwait(false)
                : FileTransfers.NoSuchFile;
        }
        catch (CallFailedException cause)
        {
            return FileRejection.From(cause);
        }
    }
}
