namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// One seeded sequence. It has a few rooms, and favours some kinds of step, so that it gets deep into those features.
/// </summary>
internal sealed class Sequence
{
    private readonly RoomSteps _rooms;
    private readonly MessageSteps _messages;
    private readonly ConferenceSteps _conferences;
    private readonly StreamSteps _streams;
    private readonly PolicySteps _policy;
    private readonly List<Step> _steps;

    public Sequence(ModelNode node, int seed, Coverage coverage)
    {
        var dice = new Dice(seed);
        Scene = new Scene(node, dice, coverage);
        Scene.World.Rooms.AddRange(RoomsOf(dice, Scene.Clients.ConvertAll(client => client.Name)));
        _rooms = new RoomSteps(Scene);
        _messages = new MessageSteps(Scene);
        _conferences = new ConferenceSteps(Scene, _rooms);
        _streams = new StreamSteps(Scene);
        _policy = new PolicySteps(Scene);
        var queries = new QuerySteps(Scene);
        var userData = new UserDataSteps(Scene, _rooms, _messages, queries, _streams);
        Time = new TimeSteps(Scene, _streams, queries);
        IEnumerable<Step> all =
        [
            .. _rooms.All,
            .. _messages.All,
            .. _conferences.All,
            .. _streams.All,
            .. queries.All,
            .. userData.All,
            .. new InboxSteps(Scene, _rooms).All,
            .. new ReportSteps(Scene).All,
        ];
        all = all.Concat(new DraftSteps(Scene).All).Concat(new EntitySteps(Scene).All);
        if (HasPolicy)
            all = all.Concat(_policy.All);
        _steps = [.. all.SelectMany(step => Enumerable.Repeat(step, step.Weight * dice.Of(0, 1, 1, 1, 3)))];
    }

    public Scene Scene { get; }

    public TimeSteps Time { get; }

    public int Steps { get; private set; }

    private bool HasPolicy => Scene.Dice.Seed % 2 == 0;

    /// <summary>Runs a part of the sequence, unless it has ended.</summary>
    public async Task TryAsync(Func<Sequence, Task> part)
    {
        try
        {
            if (!Scene.Findings.HasDiverged)
                await Task.Run(() => part(this));
        }
        catch (Exception cause)
        {
            Scene.Findings.Diverge(Violation.Missed, "a call", $"{cause.Message} {{ {cause} }}");
        }
    }

    /// <summary>Makes the rooms and fills them, by the same calls and checks as all later steps.</summary>
    public async Task BeginAsync()
    {
        var dice = Scene.Dice;
        await _streams.WatchAsync();
        foreach (var room in Scene.World.Rooms.Where(room => room is not ConversationModel))
        {
            if (HasPolicy && dice.Chance(30))
            {
                var user = dice.Of(Scene.Clients).Name;
                await _policy.ToggleAsync(user, "Create", room.Label);
                await _rooms.JoinAsync(room, user);
            }

            await (
                room is ConferenceModel conference
                    ? _conferences.ScheduleAsync(conference)
                    : _rooms.CreateAsync((ChatModel)room)
            );
            foreach (var client in Scene.Clients.FindAll(_ => dice.Chance(55)))
            {
                if (dice.Chance(50))
                    await _messages.SayAsync(room);
                await _rooms.EnterAsync(room, client.Name);
            }
        }
    }

    /// <summary>A step that finds nothing to act on does not count.</summary>
    public async Task StepsAsync(int count)
    {
        for (var last = Steps + count; Steps < last && !Scene.Findings.HasDiverged; )
        {
            var before = Scene.Findings.Trace.Count;
            await Scene.Dice.Of(_steps).TakeAsync();
            if (Scene.Findings.Trace.Count > before)
                Steps++;
        }
    }

    private static List<RoomModel> RoomsOf(Dice dice, List<string> users)
    {
        var one = dice.Of(users);
        List<RoomModel> rooms = [new ConversationModel(one, dice.Of(users.FindAll(user => user != one)))];
        var kinds = dice.Of("room", "private", "conference", "room private", "private conference", "room conference")
            .Split(' ');
        rooms.AddRange(
            kinds.Select(kind =>
                kind == "conference"
                    ? new ConferenceModel($"call{dice.Tag}")
                    : (RoomModel)new GroupModel(kind, $"{kind}{dice.Tag}")
            )
        );
        return rooms;
    }
}
