using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Membership;

namespace ActorCluster.Gateway;

/// <summary>
/// Runs one <c>history</c> query of a WebSocket. The page is limited to the size of a frame, and comes from this node's
/// memory if the room does not reply.
/// </summary>
internal sealed class HistoryQuery(GatewaySession session, ClientFrame.Command command, string key)
{
    private const int ItemsPerRead = 100;

    /// <summary>How long to wait for the room before the page is read from memory and flagged as stale.</summary>
    private static readonly TimeSpan s_roomTimeout = TimeSpan.FromSeconds(2);

    public async Task ReplyAsync()
    {
        // If this node cannot reach the database, try its cache of recent events first. If the page is not cached, the
        // room is still asked, because the room's own node may be able to reach the database.
        if (
            session.Gateway.Host.State is HostState.StoreUnavailable
            && await TryReplyWithoutRoomAsync().ConfigureAwait(false)
        )
            return;
        Result<RoomAccess> access;
        try
        {
            access = await session
                .DispatchAsync(new AccessRequest(key) { AlsoAfterTheEnd = true, ReplyTimeout = s_roomTimeout })
                .ConfigureAwait(false);
        }
        catch (Exception cause)
            when (cause
                    is TimeoutException
                        or CallFailedException { Kind: CallFailure.StoreUnavailable or CallFailure.Timeout }
            )
        {
            if (await TryReplyFromMemoryAsync().ConfigureAwait(false))
                return;
            var room = RoomKey.Describe(command.Room!, capitalize: true);
            throw cause as CallFailedException
                ?? new CallFailedException(
                    CallFailure.Timeout,
                    $"{room} has not answered within {s_roomTimeout.TotalSeconds} s; try again."
                );
        }

        if (access.Rejection is { } rejection)
            session.Commands.SendReply(ServerFrames.Error(command.Id, rejection));
        else
            await session.Pages.TryReplyAsync(() => ReadAsync(RangeOf(access.Value))).ConfigureAwait(false);
    }

    private static int BytesOf(RoomItem item) => ServerFrames.Item(item).Length;

    private async Task<bool> TryReplyWithoutRoomAsync()
    {
        if (
            await session.Gateway.Dispatcher.AuthorizeAsync(session.Caller, RoomEffects.Read, key).ConfigureAwait(false)
            is not { } rejection
        )
            return await TryReplyFromMemoryAsync().ConfigureAwait(false);
        session.Commands.SendReply(ServerFrames.Error(command.Id, rejection));
        return true;
    }

    /// <summary>Replies from memory if possible. Call it only after the policy has allowed reading.</summary>
    private Task<bool> TryReplyFromMemoryAsync() =>
        session.Pages.TryReplyAsync(() => Task.FromResult(ReadFromMemory()));

    private HistoryRange RangeOf(RoomAccess access) =>
        command.Fields.Before > 0
            ? new HistoryRange(access, command.Fields.Before, IsBackwards: true, (int)command.Limit)
            : new HistoryRange(access, command.After, IsBackwards: false, (int)command.Limit);

    /// <summary>
    /// Reads the page in parts of up to 100 items, because messages may be long. Reading stops once the items read so
    /// far exceed the frame's size limit.
    /// </summary>
    private async Task<byte[]?> ReadAsync(HistoryRange range)
    {
        if (command.Fields.OnlyMessages)
            return await ReadMessagesAsync(range with { Limit = Math.Min(range.Limit, ItemsPerRead) })
                .ConfigureAwait(false);
        List<RoomItem> items = [];
        var bytes = 0;
        for (var rest = range; !rest.IsEmpty && bytes <= GatewayLimits.FrameBytesSoft; )
        {
            var part = rest with { Limit = Math.Min(rest.Limit, ItemsPerRead) };
            if (
                await session.Gateway.Fanouts.PageAsync(key, part.After, part.Count, part.Last).ConfigureAwait(false)
                is not { } read
            )
                return ReadFromMemory() ?? ServerFrames.Error(command.Id, Rejections.DatabaseUnavailable());
            var found = part.SliceOf(read);
            items.InsertRange(range.IsBackwards ? 0 : items.Count, found.Items);
            if (found.Next == 0)
                break;
            bytes += found.Items.Sum(BytesOf);
            rest = rest with { From = found.Next, Limit = rest.Limit - found.Items.Count };
        }

        return EncodePage(range, range.SliceOf(items), isStale: false);
    }

    private async Task<byte[]?> ReadMessagesAsync(HistoryRange range)
    {
        var (page, rejection) = await range.MessagesAsync(session.Gateway.Host.Store, key).ConfigureAwait(false);
        return rejection is null ? EncodePage(range, page, isStale: false) : ServerFrames.Error(command.Id, rejection);
    }

    /// <summary>
    /// Builds the page from this node's memory. Returns null if the page is older than the cached events, or if the
    /// connection has no open subscription to prove that the user may read the room.
    /// </summary>
    private byte[]? ReadFromMemory()
    {
        if (
            command.Fields.OnlyMessages
            || session.Subscriptions.Find(command.Room!) is not { Fanout.Newest: var head } cursor
        )
            return null;

        // The head is the newest cached sequence number. Check the membership after reading it, so that the check
        // covers all events of the page.
        if (session.Subscriptions.FanoutIfMember(cursor) is not { } fanout)
            return null;
        var range = RangeOf(cursor.Access with { Head = head });
        List<RoomItem> items = [];
        return fanout.TryRead(range.After, items, range.Limit, out _)
            ? EncodePage(range, range.SliceOf(items), isStale: true)
            : null;
    }

    /// <summary>
    /// Encodes a page with at least one item. If not all items fit, those furthest from the requested position are
    /// omitted.
    /// </summary>
    private byte[] EncodePage(HistoryRange range, HistorySlice page, bool isStale)
    {
        var bytes = 0;
        var fittingCount = (range.IsBackwards ? page.Items.Reverse() : page.Items)
            .TakeWhile((item, i) => (bytes += BytesOf(item)) <= GatewayLimits.FrameBytesSoft || i == 0)
            .Count();

        // "begins" says that no earlier items are available. That is untrue if the earliest items were omitted for
        // size.
        var isCutShort = range.IsBackwards && bytes > GatewayLimits.FrameBytesSoft;
        var included = page with
        {
            Items = [.. range.IsBackwards ? page.Items.TakeLast(fittingCount) : page.Items.Take(fittingCount)],
            Begins = isCutShort ? 0 : page.Begins,
        };
        return ServerFrames.Ok(command.Id, json =>
        {
            if (isStale)
                json.WriteBoolean("stale", true);
            HistoryFrames.Write(json, included);
        });
    }
}
