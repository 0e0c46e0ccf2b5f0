using ActorCluster.Commands;
using ActorCluster.Membership;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Pages of a room's history: from its owner and the store, or from this node's memory, marked.</summary>
internal sealed partial class GatewaySession
{
    private const int ItemsPerRead = 100;

    /// <summary>How long a room's owner may take before a page comes from memory, marked as stale.</summary>
    private static readonly TimeSpan HistoryPatience = TimeSpan.FromSeconds(2);

    private readonly SemaphoreSlim _history = new(1);

    private async Task HistoryAsync(ClientFrame.Command command)
    {
        // While the store is away, the room's owner may still reach it: it is asked for what this node does not remember.
        if (_host.State is HostState.StoreAway && await AnswerPageAsync(() => Task.FromResult(Remembered(command))).ConfigureAwait(false)) return;
        Result<RoomAccess> access;
        try
        {
            access = await _gateway.Dispatcher.DispatchAsync(_caller, new AccessRequest(KeyOf(command.Room!)!) { AlsoAfterTheEnd = true }).AsTask()
                .WaitAsync(HistoryPatience).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is TimeoutException or HostException { Kind: HostFailure.StoreUnavailable or HostFailure.Timeout })
        {
            if (await AnswerPageAsync(() => Task.FromResult(Remembered(command))).ConfigureAwait(false)) return;
            throw cause as HostException ?? new HostException(HostFailure.Timeout, $"{RoomKey.Describe(command.Room!, asBeginning: true)} has not answered within {HistoryPatience.TotalSeconds} s; ask again.");
        }
        if (access.Rejection is { } rejection) AnswerRead(ServerFrames.Error(command.Id, rejection));
        else await AnswerPageAsync(async () => await PageAsync(command, access.Value).ConfigureAwait(false)).ConfigureAwait(false);
    }

    /// <summary>Answers with a page, if there is one. The command counts as unanswered until then, or a client could have any number of pages read for it.</summary>
    private async Task<bool> AnswerPageAsync(Func<Task<byte[]?>> read)
    {
        // One page at a time, and none while the client is behind with its answers: a burst of questions must not fill the memory with pages.
        await _history.WaitAsync(_closed.Token).ConfigureAwait(false);
        try
        {
            await UntilRoomyAsync().ConfigureAwait(false);
            if (_isClosing) return true;
            if (await read().ConfigureAwait(false) is not { } page) return false;
            AnswerRead(page);
            return true;
        }
        finally
        {
            _history.Release();
        }
    }

    private async Task<byte[]> PageAsync(ClientFrame.Command command, RoomAccess access)
    {
        try
        {
            var page = PageOf(command, access);
            var read = await (page.IsBackwards ? BackwardsAsync(command, page) : ForwardsAsync(command, page, access.Head)).ConfigureAwait(false);
            return read is not null
                ? HistoryPage(command, page, Readable(read, page, access), access.Head)
                : Remembered(command) ?? ServerFrames.Error(command.Id, "StoreUnavailable", "The database is unavailable; try again.", retry: true);
        }
        catch (InvalidDataException unreadable)
        {
            return ServerFrames.Error(command.Id, "Unavailable", unreadable.Message, retry: true); // Another node may be newer.
        }
    }

    /// <summary>What is asked for, without what the user may not read.</summary>
    private static HistoryRange PageOf(ClientFrame.Command command, RoomAccess access) =>
        command.Fields.Before is > 0 and var asked && Math.Min(asked, access.Head + 1) is var before
            ? new HistoryRange(access.Clamp(before - 1 - command.Limit), before, (int)command.Limit, IsBackwards: true)
            : new HistoryRange(access.Clamp(command.After), long.MaxValue, (int)command.Limit, IsBackwards: false);

    /// <summary>The page may have been read long after the room was asked, and the user removed in between.</summary>
    private static List<RoomItem> Readable(List<RoomItem> items, HistoryRange page, RoomAccess access) =>
        [.. items.Where(item => item.Seq < page.Before && access.Covers(item.Seq)).Select(access.Shown)];

    /// <summary>In parts, since messages may be long: no more is read than one part beyond what the frame takes. Null: the store is away.</summary>
    private async Task<List<RoomItem>?> ForwardsAsync(ClientFrame.Command command, HistoryRange page, long head)
    {
        var (key, items, bytes) = (KeyOf(command.Room!)!, new List<RoomItem>(), 0);
        for (var part = ItemsPerRead; part == ItemsPerRead && items.Count < page.Limit && bytes <= GatewayLimits.FrameBytesSoft;)
        {
            if (await _relays.PageAsync(key, items.Count > 0 ? items[^1].Seq : page.After, Math.Min(ItemsPerRead, page.Limit - items.Count), head).ConfigureAwait(false) is not { } read) return null;
            part = read.Count;
            items.AddRange(read);
            bytes += read.Sum(item => ServerFrames.Item(item).Length);
        }
        return items;
    }

    /// <inheritdoc cref="ForwardsAsync" />
    private async Task<List<RoomItem>?> BackwardsAsync(ClientFrame.Command command, HistoryRange page)
    {
        var (key, items, bytes) = (KeyOf(command.Room!)!, new List<RoomItem>(), 0);
        for (var before = page.Before; before - 1 > page.After && bytes <= GatewayLimits.FrameBytesSoft;)
        {
            var after = Math.Max(page.After, before - 1 - ItemsPerRead);
            if (await _relays.PageAsync(key, after, (int)(before - 1 - after), before - 1).ConfigureAwait(false) is not { } read) return null;
            var part = read.Where(item => item.Seq < before).ToList();
            if (part.Count == 0) break; // What was before it is not kept.
            items.InsertRange(0, part);
            bytes += part.Sum(item => ServerFrames.Item(item).Length);
            before = after + 1;
        }
        return items;
    }

    /// <summary>A page out of this node's memory of a room that the session follows, marked: reads go on while the store is away. Null where that memory begins later than the page.</summary>
    private byte[]? Remembered(ClientFrame.Command command)
    {
        RoomCursor? cursor;
        lock (_lock) cursor = _rooms.GetValueOrDefault(command.Room!);
        var head = cursor?.Relay?.Newest ?? 0; // Before the membership is checked, so that the check covers all of the page.
        if (RelayOfMember(cursor) is not { } relay) return null;

        var access = cursor!.Access with { Head = head };
        var page = PageOf(command, access);
        var items = new List<RoomItem>();
        return relay.TryRead(page.After, items, page.Limit, out _) ? HistoryPage(command, page, Readable(items, page, access), head, isStale: true) : null;
    }

    private static byte[] HistoryPage(ClientFrame.Command command, HistoryRange page, List<RoomItem> items, long head, bool isStale = false)
    {
        // One at least; of too many those are left out that are furthest from where the page was asked for.
        var (first, end, bytes) = (0, items.Count, 0);
        for (var i = 0; i < items.Count; i++)
        {
            bytes += ServerFrames.Item(items[page.IsBackwards ? items.Count - 1 - i : i]).Length;
            if (i == 0 || bytes <= GatewayLimits.FrameBytesSoft) continue;
            (first, end) = page.IsBackwards ? (items.Count - i, end) : (0, i);
            break;
        }
        return ServerFrames.Ok(command.Id, w =>
        {
            if (isStale) w.WriteBoolean("stale", true);
            w.WriteStartArray("items");
            for (var i = first; i < end; i++) w.WriteRawValue(ServerFrames.Item(items[i]), skipInputValidation: true);
            w.WriteEndArray();
            var wanted = page.IsBackwards ? Math.Max(0, page.Before - 1 - page.Limit) : command.After;
            if (items.Count > 0 && first == 0 && items[0].Seq > wanted + 1) w.WriteNumber("begins", items[0].Seq); // What was before it is not kept, or not his to read.
            w.WriteNumber("head", Math.Max(head, items.Count > 0 ? items[^1].Seq : 0));
        });
    }

    /// <summary>Items behind <paramref name="After"/> and before <paramref name="Before"/>: the oldest of them, or backwards the newest.</summary>
    private readonly record struct HistoryRange(long After, long Before, int Limit, bool IsBackwards);
}
