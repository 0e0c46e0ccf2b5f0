using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// The model of one sequence beside the real clients. It makes each call in both, and compares what follows.
/// </summary>
internal sealed class Scene : IAsyncDisposable
{
    private readonly Coverage _coverage;
    private readonly TypingCheck _typing;

    public Scene(ModelNode node, Dice dice, Coverage coverage)
    {
        _coverage = coverage;
        _typing = new TypingCheck(World);
        Node = node;
        Dice = dice;
        Findings = new Findings(dice.Seed);
        Application = new ApplicationTransport(node);
        Clients =
        [
            new($"ann{dice.Tag}"),
            new($"bob{dice.Tag}"),
            new($"{(dice.Seed % 2 == 0 ? World.BotPrefix : "cat")}{dice.Tag}"),
            new($"dan{dice.Tag}") { IsOffline = true },
        ];
        Feed = new FeedCheck(World, node.Feed, Findings, Clients[^1].Name);
        foreach (var client in Clients)
            World.Profiles[client.Name] = new Profile(dice.Marker());
        node.AddBot(World.BotPrefix + dice.Tag);
        node.Policy.Tenants[dice.Tag] = World.Policy;
    }

    public ModelNode Node { get; }

    public Dice Dice { get; }

    public World World { get; } = new();

    public Findings Findings { get; }

    public FeedCheck Feed { get; }

    public ApplicationTransport Application { get; }

    public List<Client> Clients { get; }

    public List<Subscription> Subscriptions { get; } = [];

    public Watcher? Watcher { get; set; }

    public Client ClientOf(string user) => Clients.Find(client => client.Name == user)!;

    public string TokenOf(Client client) =>
        client.Pass?.Token ?? $"{client.Name}-{World.Profiles[client.Name].DisplayName}";

    /// <summary>
    /// Makes a call by any transport that carries it. Returns null if the user has none, or the sequence has ended.
    /// </summary>
    public async Task<Answer?> CallAsync(Call call, ITransport? via = null)
    {
        if (Findings.HasDiverged)
            return null;
        via ??= await PickTransportAsync(call);
        if (via is null)
            return null;
        var answer = await SendAsync(call, via);
        if (answer is { IsAccepted: true } && !Findings.HasDiverged)
            await FollowAsync(call, via, answer);
        await CatchUpAsync();
        return answer;
    }

    /// <summary>Makes a call, and leaves its streams to the caller.</summary>
    public async Task<Answer?> SendAsync(Call call, ITransport via, int? device = null)
    {
        call = call with
        {
            IsTrusted = via == Application,
            IsAdmin = via != Application && call.Room is not null && World.Policy.IsAdmin(call.User, call.Room.Label),
            IsAttended = via is JsonSocket,
            Device = device
                ?? (via is SocketTransport socket && StreamOn(socket, call.Room) is null ? socket.Device : 0),
            GuestLink = Clients.Find(client => client.Name == call.User)?.Pass?.Link,
        };
        if (World.LeavesOpen(call))
            return null;

        Watcher?.BeforeCall();
        var expected = World.Apply(call);
        Findings.Trace.Add($"{call} by {via}: {expected.Code} {expected.Seq}");
        var answer = await AskAsync(call, via);
        Findings.Compare(
            $"{$"{call.Name} {call.Act}".Trim()} of a {call.Room?.Kind ?? "user"} by {via}",
            call,
            expected,
            answer
        );
        if (answer.Code is Outcome.Accepted or "MediaUnavailable")
            _coverage.Add(call);
        if (call.Name == "typing" && expected == Outcome.Done)
            _typing.Add(call, via, Subscriptions);
        if (Watcher is not null && !Findings.HasDiverged)
            await Watcher.AfterCallAsync(call);
        return answer;
    }

    /// <summary>Waits for what the last step must bring to each stream, and checks all else that has come.</summary>
    public async Task CatchUpAsync()
    {
        _typing.AfterStep();
        Feed.AfterStep();
        foreach (var subscription in Subscriptions.Where(open => open.Via is JsonSocket))
            subscription.Stay?.WasConnected = true;
        foreach (var subscription in Subscriptions)
            await subscription.CatchUpAsync(Findings, _typing);
        Subscriptions.RemoveAll(subscription => subscription.HasEnded);
        Watcher?.CheckPresence();
        if (Findings.HasDiverged)
            return;
        foreach (
            var socket in Clients.SelectMany(client => client.Sockets).Append(Watcher?.Socket).OfType<SocketTransport>()
        )
        {
            if (socket.Unknown.Take() is { } unknown)
                Findings.Add(Violation.Differing, "WebSocket", $"the model does not know {unknown}");
            foreach (
                var (label, inbox) in socket.Inboxes.Where(room =>
                    !Subscriptions.Exists(open => open.Inbox == room.Value)
                )
            )
            {
                if (inbox.Take() is { Name: "item" or "typing" or "receipt" } stray)
                    Findings.Diverge(
                        Violation.Forbidden,
                        "WebSocket without a stream",
                        $"{socket.User} got of {label}: {stray}"
                    );
            }
        }
    }

    public async Task<SocketTransport> ConnectAsync(Client client, JsonObject? resumed = null)
    {
        if (client.Sockets is [var oldest, _])
            await CloseAsync(client, oldest);
        var socket = await OpenAsync(client, resumed);
        client.Sockets.Add(socket);
        return socket;
    }

    public async Task<SocketTransport> OpenAsync(Client client, JsonObject? resumed = null)
    {
        var socket = await SocketTransport.ConnectAsync(
            new Uri(Node.Url, client.Pass is null ? "/ws" : "/ws/guest"),
            TokenOf(client),
            resumed
        );
        Findings.Trace.Add($"{client.Name} opens {socket} {resumed?.ToJsonString()}");
        NoteOnline(client);
        return socket;
    }

    public async Task CloseAsync(Subscription subscription)
    {
        subscription.Finish(Findings, _typing);
        Subscriptions.Remove(subscription);
        if (subscription.Inbox.Cancel is { } cancel)
            await cancel();
    }

    public async Task CloseAsync(Client client, JsonSocket connection)
    {
        Findings.Trace.Add($"{client.Name} closes {connection}");
        foreach (var subscription in Subscriptions.FindAll(open => open.Via == connection))
            subscription.Finish(Findings, _typing);
        Subscriptions.RemoveAll(subscription => subscription.HasEnded);
        if (connection is SocketTransport socket)
            client.Sockets.Remove(socket);
        else
            client.CloseHub();
        await connection.DisposeAsync();
    }

    public async Task DisconnectAsync(Client client)
    {
        foreach (var socket in client.Sockets.ToList())
            await CloseAsync(client, socket);
        if (client.Hub is { } hub)
            await CloseAsync(client, hub);
        foreach (var subscription in Subscriptions.FindAll(open => open.User == client.Name))
            await CloseAsync(subscription);
        if (Watcher?.Socket.User != client.Name)
            return;
        await Watcher.DisposeAsync();
        Watcher = null;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var client in Clients)
            await DisconnectAsync(client);
    }

    /// <summary>Whether a connection of the user keeps them in a conference.</summary>
    public bool Attends(string user, ConferenceModel room) =>
        room.Stays.TryGetValue(user, out var stay)
        && (ClientOf(user).HubStay == stay || Subscriptions.Exists(open => open.Stay == stay));

    /// <summary>A node takes few searches at once, and all sequences share it.</summary>
    private static async Task<Answer> AskAsync(Call call, ITransport via)
    {
        var answer = await via.SendAsync(call);
        if (answer.Code != "Busy" || call.Name is not ("search" or "directory"))
            return answer;
        using var limit = new CancellationTokenSource(ModelRun.Patience);
        using var again = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (answer.Code == "Busy" && !limit.IsCancellationRequested && await again.WaitForNextTickAsync())
            answer = await via.SendAsync(call);
        return answer;
    }

    private Subscription? StreamOn(ITransport via, RoomModel? room) =>
        Subscriptions.Find(open => open.Via == via && open.Room == room);

    private void NoteOnline(Client client)
    {
        if (World.Profiles.TryGetValue(client.Name, out var profile))
            profile.MayBeOnline = profile.MayHaveBeenSeen = true;
    }

    private async Task<ITransport?> PickTransportAsync(Call call)
    {
        if (call.User.Length == 0)
            return Application;
        var client = ClientOf(call.User);
        var http = new HttpTransport(Node, TokenOf(client));
        var hasAccount = client.Pass is null;
        List<Func<Task<ITransport>>> ways = [];
        if (hasAccount && ApplicationTransport.Carries(call) && Dice.Chance(40))
            ways.Add(() => Task.FromResult<ITransport>(Application));
        if (hasAccount && HttpTransport.Carries(call) && !(client.IsOffline && call.Name == "listen"))
            ways.Add(() => Task.FromResult<ITransport>(http));
        if (hasAccount && !client.IsOffline && HubTransport.Carries(call))
            ways.Add(async () => client.Hub ??= await HubTransport.ConnectAsync(Node.Url, TokenOf(client)));
        if (!client.IsOffline && SocketTransport.Carries(call))
            ways.Add(async () =>
                client.Sockets.Count > 0 && Dice.Chance(90) ? Dice.Of(client.Sockets) : await ConnectAsync(client)
            );
        if (ways.Count == 0)
            return null;
        var via = await Dice.Of(ways)();
        if (via is HubTransport || call.Name == "listen")
            NoteOnline(client);
        return via;
    }

    /// <summary>Opens and ends the streams that an accepted call opens or ends.</summary>
    private async Task FollowAsync(Call call, ITransport via, Answer answer)
    {
        if (call.Room is not { } room)
            return;
        var stay = room.Stays.GetValueOrDefault(call.User);
        if (via is HubTransport && room is ConferenceModel && call.Name is "join" or "create")
        {
            ClientOf(call.User).HubStay = stay;
        }
        else if (answer.Stream is { } stream)
        {
            var claimed = call.Number("after") ?? room.Head;
            var after = Math.Clamp(claimed, stay!.From - 1, room.Head);
            Subscriptions.Add(new Subscription(call, via, stream, after) { AwaitsRewind = claimed > room.Head });
        }
        else if (via is SocketTransport socket && call.Name is "join" or "create" && StreamOn(via, room) is null)
        {
            var after = call.Number("newest") is { } newest ? room.Head - newest : stay!.Since;
            Subscriptions.Add(new Subscription(call, via, socket.InboxOf(room.Label), Math.Max(after, stay!.From - 1)));
        }
        else if (via is SocketTransport && call.Name == "leave" && StreamOn(via, room) is { } ended)
        {
            await CloseAsync(ended);
        }
    }
}
