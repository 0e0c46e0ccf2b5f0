using ActorCluster.Commands;
using ActorCluster.Presence;

namespace ActorCluster.Gateway;

/// <summary>Typing, presence and changes of the user's rooms, which the client is told of without asking.</summary>
internal sealed partial class GatewaySession : IPresenceListener
{
    /// <summary>Nobody who follows a room is told sooner again of the same person.</summary>
    private static readonly TimeSpan TypingEvery = TimeSpan.FromSeconds(2);

    private readonly Dictionary<string, TimeSpan> _typed = new(StringComparer.Ordinal);
    private readonly OwnNotices _ownNotices = new();

    /// <summary>The list of the user's rooms has changed.</summary>
    public void TellOfRooms()
    {
        if (_tokenAt != default && !_ownNotices.TryTake(Now)) Answer(ServerFrames.Rooms()); // The welcome comes first.
    }

    public void TellOfTyping(RoomCursor cursor, string user)
    {
        if (RelayOfMember(cursor) is not null) Answer(ServerFrames.Typing(cursor.Room, user));
    }

    private async Task TypingAsync(ClientFrame.Command command)
    {
        bool isNews;
        lock (_typed)
        {
            isNews = !_typed.TryGetValue(command.Room!, out var before) || Now - before >= TypingEvery;
            if (_typed.Count >= GatewayLimits.RoomsPerSession) _typed.Clear();
            if (isNews) _typed[command.Room!] = Now;
        }
        if (isNews) await _gateway.Dispatcher.DispatchAsync(_caller, new TypingRequest(KeyOf(command.Room!)!)).ConfigureAwait(false);
        AnswerRead(Done(command));
    }

    private Task WatchAsync(ClientFrame.Command command)
    {
        AnswerRead(ServerFrames.Ok(command.Id, w => UserFrames.WriteUnknown(w, command.Unknown))); // What is known follows it.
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
}
