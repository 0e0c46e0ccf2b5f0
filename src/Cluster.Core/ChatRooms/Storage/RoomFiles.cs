using System.Data.Common;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Manages the table of uploaded files, which records the message that each is attached to. Thread-safe.
/// </summary>
/// <remarks>
/// The column <c>message</c> holds that message's sequence number. It is 0 for a file that is not attached yet, and -1
/// for one that is still being uploaded or was withdrawn by an erasure. Only changes that belong to a message are
/// written in that message's commit. Calls throw <see cref="CallFailedException"/> if they fail.
/// </remarks>
internal sealed class RoomFiles(StoreAddress store, Func<long>? oldestKeptTicks = null) : IRoomFiles, IDisposable
{
    /// <summary>The maximum number of one user's files that are not attached to a message.</summary>
    public const int UnattachedMax = 100;

    /// <summary>How long a file may stay unattached before it is removed.</summary>
    public static readonly TimeSpan UnattachedLifetime = TimeSpan.FromDays(1);

    private const int AttachConnectionsMax = 2;

    /// <summary>
    /// A file cannot be attached during this last part of <see cref="UnattachedLifetime"/>, because another node may be
    /// about to remove it.
    /// </summary>
    private static readonly TimeSpan s_removalMargin = TimeSpan.FromHours(1);

    /// <summary>A separate reader, so that messages do not wait for downloads.</summary>
    private readonly StoreReader _attachReader = new(store, AttachConnectionsMax);
    private readonly string _files = store.Table(FileTables.FilesName);

    /// <summary>
    /// The subquery for the journal row <c>j</c> of the message to which the file <c>f</c> is attached.
    /// </summary>
    private readonly string _messageSql = $"""
        SELECT 1 FROM {store.Table(JournalSchema.Journal)} j
        WHERE j.persistence_id = f.room AND j.sequence_number = f.message AND {store.Sql.IsFalse("j.deleted")}
        """;

    private volatile bool _needsCleanUp;

    public FileContents Contents { get; } = new(store);

    public long BytesMax => Contents.Stores.Options.MaxBytes;

    /// <summary>
    /// Whether unused contents are known to remain, so that the next cleanup should run soon. The cleanup reports any
    /// failures.
    /// </summary>
    public bool NeedsCleanUp
    {
        get => _needsCleanUp;
        set => _needsCleanUp = value;
    }

    private FileTables Tables => Contents.Tables;

    private (string, object) Oldest => ("oldest", oldestKeptTicks?.Invoke() ?? 0);

    public async Task<bool> BeginAsync(RoomFile file, string room, string user)
    {
        var unattached = await Tables
            .ReadAsync(
                $"SELECT count(*) FROM {_files} WHERE user_name = @user AND message <= 0",
                row => row.GetInt64(0),
                ("user", user)
            )
            .ConfigureAwait(false);
        if (unattached[0] >= UnattachedMax)
            return false;
        await Tables
            .WriteAsync(
                $"""
                INSERT INTO {_files}(id, room, user_name, name, type, bytes, at, message)
                VALUES(@id, @room, @user, @name, @type, @bytes, @at, -1)
                """,
                ("id", file.Id),
                ("room", RoomJournal.IdOf(room)),
                ("user", user),
                ("name", file.Name),
                ("type", file.Type),
                ("bytes", file.Bytes),
                ("at", UnixMs(TimeSpan.Zero))
            )
            .ConfigureAwait(false);
        return true;
    }

    public async Task WriteAsync(RoomFile file, Stream content, CancellationToken cancel)
    {
        var hash = await Contents.AddAsync(file.Id, content, file.Bytes, cancel).ConfigureAwait(false);
        await Tables
            .WriteAsync([
                new($"UPDATE {_files} SET message = 0 WHERE id = @id AND message = -1", ("id", file.Id)),
                hash,
            ])
            .ConfigureAwait(false);
        if (!await Contents.ExistsAsync(file.Id).ConfigureAwait(false)) // An erasure has removed it meanwhile.
            throw new CallFailedException(CallFailure.StoreUnavailable, FileContents.AbandonedUploadMessage);
    }

    public Task DropAsync(string id) => DropAsync(id, "TRUE");

    public async Task<(RoomFile File, long Message)?> FindAsync(string room, string id) =>
        await Tables
            .ReadAsync(
                $"""
                SELECT id, name, type, bytes, f.message FROM {_files} f
                WHERE id = @id AND room = @room AND f.message > 0 AND EXISTS ({_messageSql} AND j.created >= @oldest)
                """,
                row => (FileOf(row), row.GetInt64(4)),
                Oldest,
                ("id", id),
                ("room", RoomJournal.IdOf(room))
            )
            .ConfigureAwait(false)
            is [var found]
            ? found
            : null;

    public Task<Stream?> OpenAsync(string id, long offset, long length, CancellationToken cancel) =>
        new FileDownloads(Contents).OpenAsync(id, offset, length, cancel);

    /// <inheritdoc cref="IRoomFiles.FindAttachableAsync" />
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<IReadOnlyList<RoomFile>> FindAttachableAsync(string room, string user, IReadOnlyList<string> ids)
    {
        var found = await _attachReader
            .ReadAsync(
                new StoreStatement(
                    $"""
                    SELECT id, name, type, bytes FROM {_files}
                    WHERE {store.Sql.Among("id", "ids")}
                        AND room = @room AND user_name = @user AND message = 0 AND at > @since
                    """,
                    ("ids", store.Sql.List(ids)),
                    ("room", RoomJournal.IdOf(room)),
                    ("user", user),
                    ("since", UnixMs(UnattachedLifetime - s_removalMargin))
                ),
                FileOf
            )
            .ConfigureAwait(false);
        return [.. ids.Select(id => found.Find(file => file.Id == id)).OfType<RoomFile>()];
    }

    Task<IReadOnlyList<RoomFile>> IRoomFiles.FindAttachableAsync(string room, string user, IReadOnlyList<string> ids) =>
        CallFailedException.OfStoreAsync(() => FindAttachableAsync(room, user, ids));

    /// <summary>Returns the statement that attaches files to a message, for that message's commit.</summary>
    public StoreStatement Attach(string room, long seq, IReadOnlyList<RoomFile> files)
    {
        var ids = RoomFile.AllIdsOf(files).Select((id, i) => (Name: $"id{i}", Value: (object)id)).ToList();
        return new(
            $"""
            UPDATE {_files} SET message = @seq
            WHERE id IN ({string.Join(", ", ids.Select(id => $"@{id.Name}"))}) AND room = @room
            """,
            [.. ids, ("seq", seq), ("room", RoomJournal.IdOf(room))]
        );
    }

    /// <summary>
    /// Returns the statement that deletes the rows of a message's files, for the commit of its deletion. Their contents
    /// must be removed afterwards.
    /// </summary>
    public StoreStatement Delete(string room, long seq) =>
        new(
            $"DELETE FROM {_files} WHERE room = @room AND message = @seq",
            ("room", RoomJournal.IdOf(room)),
            ("seq", seq)
        );

    /// <summary>
    /// Removes the contents of files. It need not be awaited, and never fails: the next cleanup removes what is left.
    /// </summary>
    public async Task DropAsync(IReadOnlyList<RoomFile> files)
    {
        // Skip the rows that an erasure has withdrawn (message = -1). They must stay until the erasure has deleted
        // their contents.
        foreach (var id in RoomFile.AllIdsOf(files))
            await DropAsync(id, "message >= 0").ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>
    /// Removes the files that were never attached or whose messages are gone, and all contents that no file needs.
    /// </summary>
    public Task CleanUpAsync(CancellationToken stop = default)
    {
        NeedsCleanUp = false;
        return CleanUpAsync(withPreviousCopies: true, stop);
    }

    /// <summary>Returns a user's completely uploaded files, except those of expired messages.</summary>
    public IAsyncEnumerable<RoomFile> OfUserAsync(string user) =>
        Tables.ReadPagedAsync(
            $"""
            SELECT id, name, type, bytes FROM {_files} f
            WHERE user_name = @user AND id > @after
                AND (f.message = 0 OR EXISTS ({_messageSql} AND j.created >= @oldest))
            """,
            FileOf,
            ("user", user),
            Oldest
        );

    /// <summary>
    /// Begins an erasure by making the user's files unavailable. Their rows outlive their messages, so that
    /// <see cref="DropAllOfAsync"/> can distinguish the user's stored objects from those of others.
    /// </summary>
    public Task WithdrawAllOfAsync(string user) =>
        Tables.WriteAsync(
            $"UPDATE {_files} SET message = -1, at = @now WHERE user_name = @user",
            ("user", user),
            ("now", UnixMs(TimeSpan.Zero))
        );

    /// <summary>Removes a user's files, and the contents of all files whose messages were deleted.</summary>
    /// <returns>Notes for the operator on data that remains in the file stores and may be the user's.</returns>
    /// <exception cref="CallFailedException">
    /// An object of the user could not be removed, or the database has failed.
    /// </exception>
    public async Task<List<string>> DropAllOfAsync(string user, CancellationToken stop)
    {
        await WithdrawAllOfAsync(user).ConfigureAwait(false);
        var sweep = Contents.Sweeper.SweepUserAsync(user, stop);
        // A failure is rethrown below, after the other files have been removed.
        await sweep.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var isGone = sweep.IsCompletedSuccessfully ? "TRUE" : $"id NOT IN (SELECT file FROM {Tables.Objects})";
        await Tables
            .WriteAsync($"DELETE FROM {_files} WHERE user_name = @user AND {isGone}", ("user", user))
            .ConfigureAwait(false);
        List<string> remains = [];
        try
        {
            await CleanUpAsync(withPreviousCopies: false, stop).ConfigureAwait(false);
        }
        catch (CallFailedException cause) when (cause.FileStore is not null)
        {
            NeedsCleanUp = true;
            remains.Add(
                "Files that were deleted earlier may be the user's, and nodes keep trying to remove them. "
                    + cause.Message
            );
        }

        await sweep.ConfigureAwait(false);
        return [.. remains, .. await Contents.Strays.DescribeRemainsAsync(stop).ConfigureAwait(false)];
    }

    public void Dispose() => Contents.Dispose();

    /// <summary>
    /// Performs the cleanup. With <paramref name="withPreviousCopies"/>, it also removes the copies that a move between
    /// file stores has left behind, which requires verifying the current copies and may take hours.
    /// </summary>
    private async Task CleanUpAsync(bool withPreviousCopies, CancellationToken stop)
    {
        var overdue = Tables.ReadPagedAsync(
            $"""
            SELECT f.id FROM {_files} f
            WHERE f.id > @after
                AND ((f.message <= 0 AND f.at < @before) OR (f.message > 0 AND NOT EXISTS ({_messageSql})))
            """,
            row => row.GetString(0),
            ("before", UnixMs(UnattachedLifetime))
        );
        await foreach (var id in overdue.ConfigureAwait(false))
        {
            stop.ThrowIfCancellationRequested();
            await Tables.WriteAsync($"DELETE FROM {_files} WHERE id = @id", ("id", id)).ConfigureAwait(false);
        }

        await Contents.Sweeper.SweepAsync(withPreviousCopies, stop).ConfigureAwait(false);
    }

    private async Task DropAsync(string id, string condition)
    {
        try
        {
            await Tables
                .WriteAsync($"DELETE FROM {_files} WHERE id = @id AND {condition}", ("id", id))
                .ConfigureAwait(false);
            await Contents.Sweeper.SweepFileAsync(id).ConfigureAwait(false);
        }
        catch
        {
            NeedsCleanUp = true;
            throw;
        }
    }

    private static RoomFile FileOf(DbDataReader row) =>
        new(row.GetString(0), row.GetString(1), row.GetString(2), row.GetInt64(3));

    /// <summary>Returns the time that lies <paramref name="ago"/> in the past, in milliseconds since 1970.</summary>
    private static long UnixMs(TimeSpan ago) => (DateTimeOffset.UtcNow - ago).ToUnixTimeMilliseconds();
}
