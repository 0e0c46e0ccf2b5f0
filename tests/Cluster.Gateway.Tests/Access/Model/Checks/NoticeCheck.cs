namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// A notice may come for a message that was due at any moment. One that was due all the time needs its own notice, or
/// that of an earlier message in its burst.
/// </summary>
internal sealed class NoticeCheck(World world)
{
    private readonly Dictionary<Entry, HashSet<string>> _alwaysDue = [];
    private readonly HashSet<(Entry Message, string User)> _everDue = [];
    private readonly List<(RoomModel Room, long Seq, string User)> _told = [];

    public void AfterStep(ChatModel room, Entry message)
    {
        var due = room.Stays.Keys.Where(user => IsDue(room, message, user)).ToList();
        _everDue.UnionWith(due.Select(user => (message, user)));
        _alwaysDue.TryAdd(message, message.Draft is null ? [.. due] : []);
        _alwaysDue[message].IntersectWith(due.Where(user => world.ListOf(user).Contains(room)));
    }

    /// <summary>Returns whether the notice is allowed.</summary>
    public bool Take(RoomModel room, Entry message, string user)
    {
        _told.Add((room, message.Seq, user));
        return _everDue.Contains((message, user));
    }

    public string? Awaited(RoomModel room) =>
        (
            from message in room.Log
            from user in _alwaysDue.GetValueOrDefault(message, [])
            where !_told.Exists(told => told.Room == room && told.User == user && told.Seq <= message.Seq)
            select $"a notice of {room.Label} #{message.Seq} for {user}"
        ).FirstOrDefault();

    private bool IsDue(ChatModel room, Entry message, string user) =>
        message.IsMessage
        && message.User != user
        && !World.IsBot(user)
        && world.Policy.Allows(user, "Read", room.Label)
        && !world.HasBlocked(user, message.User)
        && room.Stays[user].HasNotRead(message)
        && room.Choices.GetValueOrDefault(user) is { IsMuted: false, Level: not "none" and var level }
        && (level == "all" || (level is null && room.Kind != "room") || world.Mentions(message, user));
}
