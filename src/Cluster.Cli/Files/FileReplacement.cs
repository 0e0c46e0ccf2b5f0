using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Storage;

namespace ActorCluster.Cli.Files;

/// <summary>Gives an existing file another current copy.</summary>
internal static class FileReplacement
{
    /// <summary>
    /// Stores a new copy of a file's content in the target store. Readers switch to that copy when it is complete. Only
    /// one process at a time may call this method; see <see cref="FileToolLock"/>.
    /// </summary>
    public static async Task ReplaceAsync(
        this FileContents contents,
        string file,
        Stream content,
        long length,
        IFileStore target,
        CancellationToken cancel
    )
    {
        if (target is GuardedFileStore external)
        {
            await external.EnsureWritableAsync().ConfigureAwait(false);
            try
            {
                await contents.WriteObjectAsync(file, content, length, external, cancel).ConfigureAwait(false);
            }
            catch (CallFailedException cause)
            {
                // The write fails if the file is deleted in the meantime. The store itself has not failed then.
                if (!await contents.IsLiveAsync(file).ConfigureAwait(false))
                    return;
                if (cause.FileStore != external.Name)
                    throw;
                throw CallFailedException.OfFileStore(
                    external.Name,
                    $"{cause.Message} It was writing the file {file} of {ByteSize.Describe(length)}.",
                    cause.AffectsOneObjectOnly
                );
            }

            return;
        }

        // The target is the database. Pieces left by an earlier copy or attempt are deleted first. Then a pending row
        // keeps the sweeper from deleting the new pieces.
        var deletePendingRow = new StoreStatement(
            $"DELETE FROM {contents.Tables.Objects} WHERE file = @file AND store = @store",
            ("file", file),
            ("store", target.Name)
        );
        await contents.Tables.WriteAsync([deletePendingRow]).ConfigureAwait(false);
        await target.DeleteAsync(file, cancel).ConfigureAwait(false);
        var id = await contents.InsertPendingAsync(file, target).ConfigureAwait(false);
        await target.WriteAsync(file, content, length, cancel).ConfigureAwait(false);
        await contents.Tables.WriteAsync([contents.MarkReplaced(file, id), deletePendingRow]).ConfigureAwait(false);
        if (!await contents.ExistsAsync(file).ConfigureAwait(false))
            await target.DeleteAsync(file, cancel).ConfigureAwait(false);
    }

    /// <summary>
    /// Makes the file's pieces in the database its current content again, and marks its current object as replaced.
    /// </summary>
    public static Task ReturnToPiecesAsync(this FileContents contents, string file) =>
        contents.Tables.WriteAsync(
            $"""
            UPDATE {contents.Tables.Objects} SET state = {ObjectState.Replaced}, at = {contents.Tables.Store.Sql.NowMs}
            WHERE file = @file AND state = {ObjectState.Current}
            """,
            ("file", file)
        );

    /// <summary>
    /// Makes a verified copy the file's current content in the target store. Returns false if the copy can no longer be
    /// read.
    /// </summary>
    public static async Task<bool> TryPutBackAsync(
        this FileContents contents,
        PreviousCopies reader,
        SpareCopy copy,
        IFileStore target,
        CancellationToken cancel
    )
    {
        var file = copy.File;
        if (copy.Store != DatabaseFileStore.StoreName || target is not DatabaseFileStore)
        {
            return await reader
                .TryReadAsync(
                    copy,
                    content => contents.ReplaceAsync(file.Id, content, file.Bytes, target, cancel),
                    cancel
                )
                .ConfigureAwait(false);
        }

        await contents.ReturnToPiecesAsync(file.Id).ConfigureAwait(false);
        return true;
    }
}
