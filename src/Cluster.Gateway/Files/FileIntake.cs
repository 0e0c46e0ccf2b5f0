using System.Security.Cryptography;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Takes the content of one file as it comes, a piece at a time. What is not whole in the end is removed.</summary>
internal sealed class FileIntake(IRoomFiles files, FilePass pass)
{
    private readonly string _id = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));
    private bool _hasBegun;

    /// <returns>The file, or why there is none.</returns>
    public async Task<(RoomFile? File, FileRefusal? Refusal)> TakeAsync(Stream content, CancellationToken cancel)
    {
        (RoomFile? File, FileRefusal? Refusal) taken;
        try
        {
            taken = await ReadAsync(content, cancel).ConfigureAwait(false);
        }
        catch (HostException cause)
        {
            taken = (null, FileRefusal.Of(cause));
        }
        catch (Exception cause) when (cause is IOException or OperationCanceledException)
        {
            taken = (null, CutOff("the connection broke, or was too slow"));
        }
        if (taken.File is null && _hasBegun) await DropAsync().ConfigureAwait(false);
        return taken;
    }

    /// <summary>What the length that a client names says against his file before any of it is read; null for nothing.</summary>
    public FileRefusal? WhyNot(long? length) =>
        length > pass.Bytes ? TooLarge()
        : length < pass.Bytes ? CutOff($"{length} bytes are named")
        : null;

    private async Task<(RoomFile? File, FileRefusal? Refusal)> ReadAsync(Stream content, CancellationToken cancel)
    {
        var (buffer, total, file) = (new byte[Math.Min(RoomFile.PieceBytes, pass.Bytes + 1)], 0L, (RoomFile?)null);
        for (var piece = 0; ; piece++)
        {
            var length = await content.ReadAtLeastAsync(buffer, buffer.Length, throwOnEndOfStream: false, cancel).ConfigureAwait(false);
            total += length;
            if (total > pass.Bytes) return (null, TooLarge());
            if (length > 0)
            {
                if (file is null)
                {
                    file = new RoomFile(_id, pass.Of, FileType.Of(buffer.AsSpan(0, length)), pass.Bytes);
                    if (!await files.BeginAsync(file, pass.Room, pass.User).ConfigureAwait(false))
                        return (null, new FileRefusal(429, "TooManyFiles", "You have sent too many files that no message names; they go after a day."));
                    _hasBegun = true;
                }
                await files.WriteAsync(_id, piece, length == buffer.Length ? buffer : buffer[..length]).ConfigureAwait(false);
            }
            if (length == buffer.Length) continue;
            if (total < pass.Bytes) return (null, CutOff($"{total} bytes came"));
            await files.FinishAsync(_id).ConfigureAwait(false);
            return (file, null);
        }
    }

    private FileRefusal TooLarge() => new(413, "FileTooLarge", $"{pass.Of} is longer than the {pass.Bytes} bytes that were announced.");

    private FileRefusal CutOff(string why) => new(400, "FileCutOff", $"{pass.Of} did not come whole: {why}, and {pass.Bytes} were announced. Send it again.", Retry: true);

    private async Task DropAsync()
    {
        try { await files.DropAsync(_id).ConfigureAwait(false); }
        catch (HostException) { } // It goes after a day, as all that no message names.
    }
}
