using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>A connection's <c>history</c>: a page that fits a frame, and that comes from memory if the room does not answer.</summary>
internal sealed class HistoryQuery(GatewaySession session, ClientFrame.Command command, string key)
{
    private const int ItemsPerRead = 100;

    /// <summary>How long the room may take before the page comes from memory, marked as stale.</summary>
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(2);

    public async Task AnswerAsync()
    {
        // While the database is unavailable here, the room's node may still reach it. It is asked for what this node does not remember.
        if (
            session.Gateway.Host.State is HostState.StoreUnavailable
            && await TryAnswerWithoutRoomAsync().ConfigureAwait(false)
        )
            return;
        Result<RoomAccess> access;
        try
        {
            access = await session
                .DispatchAsync(new AccessRequest(key) { AlsoAfterTheEnd = true, Patience = s_patience })
                .ConfigureAwait(false);
        }
        catch (Exception cause)
            when (cause
                    is TimeoutException
                        or HostException { Kind: HostFailure.StoreUnavailable or HostFailure.Timeout }
            )
        {
            if (await TryAnswerFromMemoryAsync().ConfigureAwait(false))
                return;
            var room = RoomKey.Describe(command.Room!, asBeginning: true);
            throw cause as HostException
                ?? new HostException(
                    HostFailure.Timeout,
                    $"{room} has not answered within {s_patience.TotalSeconds} s; ask again."
                );
        }

        if (access.Rejection is { } rejection)
            session.Commands.Answer(ServerFrames.Error(command.Id, rejection));
        else
            await session.Pages.TryAnswerAsync(() => ReadAsync(RangeOf(access.Value))).ConfigureAwait(false);
    }

    private static int BytesOf(RoomItem item) => ServerFrames.Item(item).Length;

    private async Task<bool> TryAnswerWithoutRoomAsync()
    {
        if (
            await session.Gateway.Dispatcher.AuthorizeAsync(session.Caller, RoomEffects.Read, key).ConfigureAwait(false)
            is not { } rejection
        )
            return await TryAnswerFromMemoryAsync().ConfigureAwait(false);
        session.Commands.Answer(ServerFrames.Error(command.Id, rejection));
        return true;
    }

    /// <summary>Call it only once the policy has allowed reading.</summary>
    private Task<bool> TryAnswerFromMemoryAsync() => session.Pages.TryAnswerAsync(() => Task.FromResult(FromMemory()));

    private HistoryRange RangeOf(RoomAccess access) =>
        command.Fields.Before > 0
            ? new HistoryRange(access, command.Fields.Before, IsBackwards: true, (int)command.Limit)
            : new HistoryRange(access, command.After, IsBackwards: false, (int)command.Limit);

    /// <summary>In parts, since messages may be long: no more is read than one part beyond what the frame takes.</summary>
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
                await session.Gateway.Relays.PageAsync(key, part.After, part.Count, part.Last).ConfigureAwait(false)
                is not { } read
            )
                return FromMemory() ?? ServerFrames.Error(command.Id, Rejections.DatabaseUnavailable());
            var found = part.SliceOf(read);
            items.InsertRange(range.IsBackwards ? 0 : items.Count, found.Items);
            if (found.Next == 0)
                break;
            bytes += found.Items.Sum(BytesOf);
            rest = rest with { From = found.Next, Limit = rest.Limit - found.Items.Count };
        }

        return FrameOf(range, range.SliceOf(items), isStale: false);
    }

    private async Task<byte[]?> ReadMessagesAsync(HistoryRange range)
    {
        var (page, rejection) = await range.MessagesAsync(session.Gateway.Host.Store, key).ConfigureAwait(false);
        return rejection is null ? FrameOf(range, page, isStale: false) : ServerFrames.Error(command.Id, rejection);
    }

    /// <summary>Only for an open subscription, whose user may read the room. Null if this node's memory begins later than the page.</summary>
    private byte[]? FromMemory()
    {
        if (
            command.Fields.OnlyMessages
            || session.Subscriptions.Find(command.Room!) is not { Relay.Newest: var head } cursor
        )
            return null;

        // After the head was read, so that the check covers all of the page.
        if (session.Subscriptions.RelayOfMember(cursor) is not { } relay)
            return null;
        var range = RangeOf(cursor.Access with { Head = head });
        List<RoomItem> items = [];
        return relay.TryRead(range.After, items, range.Limit, out _)
            ? FrameOf(range, range.SliceOf(items), isStale: true)
            : null;
    }

    /// <summary>At least one item. Of too many, those are left out that are furthest from where the page was asked for.</summary>
    private byte[] FrameOf(HistoryRange range, HistorySlice page, bool isStale)
    {
        var bytes = 0;
        var fitting = (range.IsBackwards ? page.Items.Reverse() : page.Items)
            .TakeWhile((item, i) => (bytes += BytesOf(item)) <= GatewayLimits.FrameBytesSoft || i == 0)
            .Count();
        var isCutShort = range.IsBackwards && bytes > GatewayLimits.FrameBytesSoft;
        var shown = page with
        {
            Items = [.. range.IsBackwards ? page.Items.TakeLast(fitting) : page.Items.Take(fitting)],
            Begins = isCutShort ? 0 : page.Begins,
        };
        return ServerFrames.Ok(command.Id, w =>
        {
            if (isStale)
                w.WriteBoolean("stale", true);
            HistoryFrames.Write(w, shown);
        });
    }
}
