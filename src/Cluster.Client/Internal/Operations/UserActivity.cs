namespace ActorCluster.Client;

/// <summary>
/// Validates and sends the requests for presence, typing notifications and read positions. They are unordered, and are
/// simply repeated after a fail-over. <see cref="ClusterClient"/> documents each method.
/// </summary>
internal sealed class UserActivity(CommandSender sender)
{
    public Task<PresenceReport> PresenceAsync(IReadOnlyCollection<string> users, CancellationToken cancel) =>
        sender.SendForResultAsync<PresenceReport>(
            CommandKind.Presence,
            "",
            new() { Users = Require.UserList(users) },
            cancel
        );

    public Task MarkReadAsync(string room, long seq, CancellationToken cancel) =>
        sender.SendAsync(CommandKind.Read, Require.Room(room), new() { Seq = Require.SeqAtLeast(0, seq) }, cancel);

    public Task TypingAsync(string room, CancellationToken cancel) =>
        sender.SendAsync(CommandKind.Typing, Require.Room(room), default, cancel);

    public Task FocusAsync(string? room, CancellationToken cancel) =>
        sender.SendAsync(CommandKind.Focus, room is null ? "" : Require.Room(room), default, cancel);

    public Task SetStatusAsync(string show, string text, CancellationToken cancel)
    {
        ArgumentException.ThrowIfNullOrEmpty(show);
        return sender.SendAsync(CommandKind.Status, "", new() { Show = show, Text = text }, cancel);
    }

    public Task WatchAsync(IReadOnlyCollection<string> users, CancellationToken cancel) =>
        WatchUsersAsync(users, cancel);

    public Task<IReadOnlyList<string>> WatchUsersAsync(IReadOnlyCollection<string> users, CancellationToken cancel)
    {
        ArgumentNullException.ThrowIfNull(users);
        return sender.SendForResultAsync<IReadOnlyList<string>>(CommandKind.Watch, "", new() { Users = users }, cancel);
    }
}
