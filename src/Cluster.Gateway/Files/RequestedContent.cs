using ActorCluster.ChatRooms;
using ActorCluster.Files;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>
/// A file's content, as ASP.NET Core needs it to answer a request for a range. It opens the file at the first read, by
/// when the framework has set the position and the response's length. So a file store sends no more than that range.
/// </summary>
internal sealed class RequestedContent(IRoomFiles files, RoomFile file, HttpResponse response, CancellationToken cancel)
    : ForwardStream
{
    private Stream? _content;

    public override bool CanSeek => true;

    public override long Length => file.Bytes;

    public override long Position { get; set; }

    public override long Seek(long offset, SeekOrigin origin) =>
        Position = origin == SeekOrigin.Begin && _content is null ? offset : base.Seek(offset, origin);

    /// <exception cref="FileNotFoundException">The file has been deleted.</exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        _content ??= await files.OpenAsync(file.Id, Position, response.ContentLength ?? 1, cancel).ConfigureAwait(false)
            ?? throw new FileNotFoundException();
        return await _content.ReadAsync(buffer, cancel).ConfigureAwait(false);
    }

    public override async ValueTask DisposeAsync()
    {
        if (Interlocked.Exchange(ref _content, null) is { } content)
            await content.DisposeAsync().ConfigureAwait(false);
        await base.DisposeAsync().ConfigureAwait(false);
    }
}
