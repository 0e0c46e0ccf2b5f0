using System.Collections.Concurrent;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Gateway.Tests.Hosts;

/// <summary>Files of all rooms of a <see cref="MemoryCluster"/>.</summary>
internal sealed class MemoryFiles(MemoryCluster cluster) : IRoomFiles
{
    private readonly ConcurrentDictionary<string, Entry> _files = new();

    public int WaitingMax { get; set; } = 100;

    /// <summary>Files that are whole or under way.</summary>
    public int Count => _files.Count;

    /// <summary>What the store gives in place of any file.</summary>
    public Stream? WrongContent { get; set; }

    public long BytesMax => new FileStoreOptions().MaxBytes;

    public Task<bool> BeginAsync(RoomFile file, string room, string user) =>
        Do(() =>
            _files.Count(f => f.Value.User == user && f.Value.Message <= 0) < WaitingMax
            && _files.TryAdd(file.Id, new Entry(file, room, user))
        );

    public async Task WriteAsync(RoomFile file, Stream content, CancellationToken cancel)
    {
        var entry = await Do(() => _files[file.Id]);
        await content.CopyToAsync(entry.Content, cancel);
        await Do(() => entry.Message = 0);
    }

    public Task DropAsync(string id) => Do(() => _files.TryRemove(id, out _));

    public Task<(RoomFile File, long Message)?> FindAsync(string room, string id) =>
        Do<(RoomFile File, long Message)?>(() =>
            _files.TryGetValue(id, out var found) && found.Room == room && found.Message > 0
                ? (found.File, found.Message)
                : null
        );

    public Task<Stream?> OpenAsync(string id, long offset, long length, CancellationToken cancel) =>
        Do<Stream?>(() =>
            !_files.TryGetValue(id, out var found)
                ? null
                : new DownloadStream(
                    WrongContent ?? new MemoryStream(found.Content.ToArray(), (int)offset, (int)length),
                    length,
                    "memory"
                )
        );

    public Task<IReadOnlyList<RoomFile>> FindAttachableAsync(string room, string user, IReadOnlyList<string> ids) =>
        Do(() => Waiting(room, user, ids));

    /// <summary>What a room's owner looks up before it decides.</summary>
    public IReadOnlyList<RoomFile> Waiting(string room, string user, IReadOnlyList<string> ids) =>
        [
            .. ids.Select(id => _files.GetValueOrDefault(id))
                .Where(f => f is not null && f.Room == room && f.User == user && f.Message == 0)
                .Select(f => f!.File),
        ];

    public void Said(long seq, IEnumerable<RoomFile> files)
    {
        foreach (var file in files)
            _files[file.Id].Message = seq;
    }

    public void Deleted(string room, long seq)
    {
        foreach (var (id, _) in _files.Where(f => f.Value.Room == room && f.Value.Message == seq))
            _files.TryRemove(id, out _);
    }

    private Task<T> Do<T>(Func<T> act) =>
        cluster.IsStoreAway
            ? Task.FromException<T>(
                new CallFailedException(CallFailure.StoreUnavailable, "The database is unavailable.")
            )
            : Task.FromResult(act());

    private sealed record Entry(RoomFile File, string Room, string User)
    {
        public MemoryStream Content { get; } = new();

        public long Message { get; set; } = -1;
    }
}
