namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// A WebSocket of one user that only listens: for changes of that user's list of rooms, and for the presence of all.
/// </summary>
internal sealed class Watcher(SocketTransport socket, World world, Findings findings) : IAsyncDisposable
{
    private readonly HashSet<string> _statuses = [];
    private List<RoomModel> _list = [];

    public SocketTransport Socket => socket;

    /// <summary>
    /// Repeats what causes a notification until one comes: the node then knows where to reach the user.
    /// </summary>
    public async Task BeginAsync(Action cause)
    {
        using var limit = new CancellationTokenSource(ModelRun.Patience);
        while (!limit.IsCancellationRequested)
        {
            cause();
            if (await socket.ListChanges.NextAsync(TimeSpan.FromMilliseconds(100)) is null)
                continue;
            world.Profiles[socket.User].IsOnline = true;
            return;
        }

        findings.Diverge(Violation.Missed, "rooms notification", "after a notice");
    }

    public void BeforeCall()
    {
        _list = [.. world.ListOf(socket.User)];
        while (socket.ListChanges.Take() is not null)
        {
            // A needless notification does no harm.
        }
    }

    /// <summary>Waits for the notifications that a call must cause.</summary>
    public async Task AfterCallAsync(Call call)
    {
        if (!_list.SequenceEqual(world.ListOf(socket.User)) && await socket.ListChanges.NextAsync() is null)
            findings.Add(Violation.Missed, "rooms notification", $"after {call.Name} {call.Act}");
        if (call.Name != "status" || call.User != socket.User || world.Profiles[call.User].IsInvisible)
            return;
        var status = Facts.Shows(call.User, call.Text("text")).Single();
        while (!_statuses.Contains(status) && await socket.Presence.NextAsync() is { } signal)
            Check(signal);
        if (!_statuses.Contains(status))
            findings.Add(Violation.Missed, "presence notification", status);
    }

    public void CheckPresence()
    {
        while (socket.Presence.Take() is { } signal)
            Check(signal);
    }

    public ValueTask DisposeAsync()
    {
        world.Profiles[socket.User].IsOnline = false;
        return socket.DisposeAsync();
    }

    private void Check(Signal signal)
    {
        var shown = signal.Data["people"]!
            .AsArray()
            .SelectMany(person => Facts.Shows($"{person!["user"]}", person.ToJsonString()))
            .ToList();
        findings.Compare("presence notification", world.VisibleStatuses, shown);
        _statuses.UnionWith(shown);
    }
}
