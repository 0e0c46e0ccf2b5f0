using ActorCluster.ChatRooms;
using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Where the user is, who else is there, and what is told of it without being asked for.</summary>
internal sealed partial class GatewaySession : IPresenceListener
{
    /// <summary>Nobody who follows a room is told sooner again of the same person.</summary>
    private static readonly TimeSpan TypingEvery = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, TimeSpan> _typed = new(StringComparer.Ordinal);

    /// <summary>Somebody else changed the list of the user's rooms.</summary>
    public void TellOfRooms()
    {
        if (_tokenAt != default) Answer(ServerFrames.Rooms()); // The welcome comes first.
    }

    public void TellOfTyping(RoomCursor cursor, string user)
    {
        if (RelayOfMember(cursor) is not null) Answer(ServerFrames.Typing(cursor.Room, user));
    }

    private async Task RoomsAsync(ClientFrame.Command command) => AnswerRead(
        await _host.RoomsOfAsync(User).ConfigureAwait(false) is { } rooms
            ? ServerFrames.Ok(command.Id, w =>
            {
                w.WriteStartArray("rooms");
                foreach (var room in rooms) RoomFrames.WriteOwn(w, room, User);
                w.WriteEndArray();
            })
            : StoreAway(command));

    private async Task SearchAsync(ClientFrame.Command command)
    {
        RoomAccess? access = command.Room is { } asked ? RoomAccess.Of(await _host.StandingAsync(KeyOf(asked)!, User).ConfigureAwait(false)) : null;
        if (access is { IsMember: false })
            AnswerRead(ServerFrames.Error(command.Id, nameof(RoomRefusal.NotInRoom), Explain(RoomRefusal.NotInRoom, command.Room!), retry: false));
        else await AnswerPageAsync(async () =>
            await (access is { } one ? FoundInAsync(command, one) : FoundAsync(command)).ConfigureAwait(false)).ConfigureAwait(false);
    }

    private async Task<byte[]> FoundAsync(ClientFrame.Command command) =>
        await _host.SearchAsync(User, command.Text!, (int)command.Limit).ConfigureAwait(false) is { } all
            ? ServerFrames.Ok(command.Id, w => RoomFrames.WriteFound(w, [.. all.Take(FittingOf(all.Select(f => f.Item))).Select(f => (RoomFrames.AddressFor(User, f.Room), f.Item))]))
            : StoreAway(command);

    private async Task<byte[]> FoundInAsync(ClientFrame.Command command, RoomAccess access)
    {
        var before = command.Fields.Before > 0 ? Math.Min(command.Fields.Before, access.Head + 1) : access.Head + 1;
        if (await _host.SearchAsync(KeyOf(command.Room!)!, command.Text!, before, access.From, (int)command.Limit).ConfigureAwait(false)
            is not var (found, goesOn)) return StoreAway(command);
        var shown = found.Take(FittingOf(found)).ToList();
        if (shown.Count < found.Count) goesOn = shown[^1].Seq;
        return ServerFrames.Ok(command.Id, w =>
        {
            RoomFrames.WriteFound(w, [.. shown.Select(item => (command.Room!, item))]);
            if (goesOn > 0) w.WriteNumber("before", goesOn);
        });
    }

    /// <summary>How many of them a frame takes; one at least.</summary>
    private static int FittingOf(IEnumerable<RoomItem> items)
    {
        var (count, bytes) = (0, 0);
        foreach (var item in items)
        {
            bytes += ServerFrames.Item(item).Length;
            if (count > 0 && bytes > FrameBytesSoft) break;
            count++;
        }
        return count;
    }

    private async Task MembersAsync(ClientFrame.Command command)
    {
        var key = KeyOf(command.Room!)!;
        var standing = await _host.StandingAsync(key, User).ConfigureAwait(false);
        if (!RoomAccess.Of(standing).IsMember)
            AnswerRead(ServerFrames.Error(command.Id, nameof(RoomRefusal.NotInRoom), Explain(RoomRefusal.NotInRoom, command.Room!), retry: false));
        else if (await _host.MembersAsync(key, command.Fields.Behind, (int)command.Limit).ConfigureAwait(false) is not { } members) AnswerRead(StoreAway(command));
        else
        {
            AnswerRead(ServerFrames.Ok(command.Id, w =>
            {
                w.WriteStartArray("members");
                foreach (var member in members)
                {
                    w.WriteStartObject();
                    w.WriteString("user", member.User);
                    w.WriteString("role", ConferenceFields.NameOf(member.Role.ToString()));
                    w.WriteEndObject();
                }
                w.WriteEndArray();
            }));
        }
    }

    private async Task ReadUpToAsync(ClientFrame.Command command) =>
        AnswerRead(await _host.ReadUpToAsync(KeyOf(command.Room!)!, User, command.Fields.Seq).ConfigureAwait(false) ? Done(command) : StoreAway(command));

    private Task TypingAsync(ClientFrame.Command command)
    {
        bool isNews;
        lock (_typed)
        {
            isNews = !_typed.TryGetValue(command.Room!, out var before) || Now - before >= TypingEvery;
            if (_typed.Count >= GatewayLimits.RoomsPerSession) _typed.Clear();
            if (isNews) _typed[command.Room!] = Now;
        }
        if (isNews) _host.Type(KeyOf(command.Room!)!, User);
        AnswerRead(Done(command));
        return Task.CompletedTask;
    }

    private async Task StatusAsync(ClientFrame.Command command)
    {
        await _host.SetPresenceAsync(User, command.Fields.Show!.Value, command.Text ?? "").ConfigureAwait(false);
        AnswerRead(Done(command));
    }

    private Task WatchAsync(ClientFrame.Command command)
    {
        AnswerRead(Done(command)); // What is known follows it.
        _host.Watch(this, [.. command.Users.Distinct(StringComparer.Ordinal)]);
        return Task.CompletedTask;
    }

    void IPresenceListener.PresenceChanged(IReadOnlyList<PersonPresence> people) => Answer(ServerFrames.Presence(people));

    private Task PingAsync(ClientFrame.Command command)
    {
        AnswerRead(Done(command));
        return Task.CompletedTask;
    }

    private static byte[] Done(ClientFrame.Command command) => ServerFrames.Ok(command.Id, static _ => { });

    private static byte[] StoreAway(ClientFrame.Command command) => ServerFrames.Error(command.Id, "StoreUnavailable", "The store is out of reach; ask again.", retry: true, Random.Shared.Next(500, 1_000));
}
