using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>The rooms that a client names in its hello: whether the user is in them still, and from where they are streamed.</summary>
internal sealed partial class GatewaySession
{
    /// <summary>A client sends what is unanswered right behind its hello.</summary>
    private static readonly TimeSpan LeaveComesWithin = TimeSpan.FromMilliseconds(300);

    private static readonly TimeSpan AskAgainAfter = TimeSpan.FromMilliseconds(250);

    private readonly Dictionary<string, ResumedRoom> _resuming = new(StringComparer.Ordinal);

    /// <summary>A room of the hello: streamed from the cursor if the user is still a member, else the client is told.</summary>
    private void Resume(ResumedRoom resumed)
    {
        lock (_lock)
        {
            if (!_resuming.TryAdd(resumed.Room, resumed)) return; // Named twice.
        }
        _ = ResumeAsync(resumed);
    }

    private static string NotHosted(string room) => ConferenceKey.Is(room) ? "This server hosts no conferences." : "This server hosts no chat rooms.";

    private async Task ResumeAsync(ResumedRoom resumed)
    {
        var room = resumed.Room;
        var (isGone, failures) = (false, 0);
        while (!_closed.IsCancellationRequested)
        {
            var pause = LeaveComesWithin;
            try
            {
                await _names.LearnAsync(_caller, room).ConfigureAwait(false);
                var standing = await _host.StandingAsync(KeyOf(room)!, User).ConfigureAwait(false);
                if (standing.JoinedSeq > 0 ? await ContinueAsync(resumed, standing).ConfigureAwait(false) : IsToldOfAbsence(resumed, isGone)) return;
                isGone = true;
            }
            catch (HostException failure) when (failure.Kind is HostFailure.NotHosted)
            {
                lock (_lock) _resuming.Remove(room);
                Answer(ServerFrames.Left(room, "NoSuchRoom", NotHosted(room)));
                return;
            }
            catch (Exception cause)
            {
                if (cause is not HostException) _log.SessionFailed(cause, User);
                pause = AskAgainAfter * (1 << Math.Min(failures++, 3)); // Not at once: whatever fails does so for a while.
            }
            await Task.Delay(pause, _closed.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Asks the room now, ahead of a leave, after which it no longer says what the user could read.</summary>
    private Task<RoomStanding?>? StandingIfResumingAsync(string room)
    {
        lock (_lock)
        {
            if (!_resuming.ContainsKey(room)) return null;
        }

        return TryStandingAsync(room);
    }

    /// <summary>Null if the room does not answer.</summary>
    private async Task<RoomStanding?> TryStandingAsync(string room)
    {
        try
        {
            return await _host.StandingAsync(KeyOf(room)!, User).ConfigureAwait(false);
        }
        catch (HostException)
        {
            return null;
        }
    }

    /// <summary>False once the client has joined or left the room on this connection. Under the lock.</summary>
    private bool IsResuming(ResumedRoom resumed) => _resuming.TryGetValue(resumed.Room, out var present) && present == resumed;

    /// <summary>The user is no member. False when the room is to be asked again before the client is told.</summary>
    private bool IsToldOfAbsence(ResumedRoom resumed, bool wasGone)
    {
        lock (_lock)
        {
            if (!IsResuming(resumed)) return true;
            // Perhaps by a leave whose answer the client did not get: it comes again, and its answer ends the stream as it should.
            if (!wasGone || _stays.LeavesUnderWay(resumed.Room) > 0) return false;
            _resuming.Remove(resumed.Room);
            // In one moment: a join that is answered next must be told of after it.
            Answer(ServerFrames.Left(resumed.Room, "NotInRoom", Rejections.Explain(RoomRefusal.NotInRoom, resumed.Room)));
            return true;
        }
    }

    /// <summary>Streams the room from the client's cursor, as far as that is the room's history and the user may read it.</summary>
    private async Task<bool> ContinueAsync(ResumedRoom resumed, RoomStanding standing)
    {
        var access = RoomAccess.Of(standing);
        var claimed = resumed.After == 0 ? standing.JoinedSeq : resumed.After;
        var shared = await _relays.SharedAsync(KeyOf(resumed.Room)!, claimed, resumed.After == 0 ? 0 : resumed.At, standing).ConfigureAwait(false);
        List<byte[]> first = shared < claimed ? [ServerFrames.Rewind(resumed.Room, shared, standing.TimeOf(shared))] : [];
        var after = access.Clamp(shared);
        if (resumed.Newest >= 0 && standing.Head - resumed.Newest > after)
        {
            after = standing.Head - resumed.Newest;
            first.Add(ServerFrames.Skip(resumed.Room, after, standing.TimeOf(after)));
        }

        Follow(resumed.Room, after, access, resumed, first);
        return true;
    }
}
