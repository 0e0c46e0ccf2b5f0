using ActorCluster.Conferences;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// A sequence's part in what happens to all that share its node: time passes, the node restarts, history expires.
/// </summary>
internal sealed class TimeSteps(Scene scene, StreamSteps streams, QuerySteps queries) : Steps(scene)
{
    private readonly List<(RoomModel Room, string User, bool IsSocket, long After)> _interrupted = [];

    public async Task BeforeLingeringAsync()
    {
        foreach (var client in Scene.Clients.FindAll(_ => Dice.Chance(30)))
            await Scene.DisconnectAsync(client);
    }

    /// <summary>
    /// A conference keeps those who are connected, and drops those who came over a connection and have none any more.
    /// </summary>
    public async Task AfterLingeringAsync()
    {
        Scene.Findings.Trace.Add("more than 20 s pass");
        foreach (var room in World.Rooms.OfType<ConferenceModel>().Where(room => room.IsOpen))
        {
            var absent = room
                .People.Where(person =>
                    person.Is == ConferenceModel.Standing.Waiting
                    || (person is { Is: ConferenceModel.Standing.Here, IsAttended: true } && !IsConnected(person.Name))
                )
                .ToList();
            var view = await Scene.Application.ViewAsync(room, view =>
                !absent.Exists(person => IsIn(view, person.Name))
            );
            room.GrowTo(view.Seq);
            foreach (
                var person in room
                    .People.Where(person => person.Is == ConferenceModel.Standing.Here)
                    .Union(absent)
                    .ToList()
            )
            {
                var isIn = IsIn(view, person.Name);
                if (isIn && absent.Contains(person))
                    Scene.Findings.Diverge(
                        Violation.Forbidden,
                        "attendance",
                        $"{person.Name} stays without a connection"
                    );
                else if (!isIn && MustStay(room, person))
                    Scene.Findings.Diverge(Violation.Missed, "attendance", $"{person.Name} was dropped");
                else if (!isIn)
                    room.Drop(person);
            }
        }

        await Scene.CatchUpAsync();
        await streams.WatchAsync();
    }

    public async Task BeforeRestartAsync()
    {
        _interrupted.AddRange(
            Scene.Subscriptions.Select(open => (open.Room, open.User, open.Via is SocketTransport, open.Room.Head))
        );
        await Scene.DisposeAsync();
    }

    /// <summary>Each stream continues from its cursor, with what has happened since.</summary>
    public async Task AfterRestartAsync()
    {
        Scene.Findings.Trace.Add("the node restarts");
        foreach (var profile in World.Profiles.Values)
            profile.MayBeOnline = false;
        await streams.WatchAsync();
        foreach (var (room, user, isSocket, after) in _interrupted.Take(3))
            await (isSocket ? streams.ResumeAsync(room, user, after) : streams.ListenAsync(room, user, after));
    }

    public async Task AfterExpiryAsync()
    {
        Scene.Findings.Trace.Add("all history expires");
        foreach (var room in World.Rooms)
            room.ExpiredUpTo = room.Head;

        // The node looks every second for expired items in its memory.
        var memory = Scene.Node.Get<ClusterGateway>().Fanouts;
        foreach (var room in World.Rooms.FindAll(room => room.Head > 0))
        {
            await Eventually.IsAsync(
                "the history has expired",
                async () => await memory.PageAsync(Addresses.KeyOf(room), room.Head - 1, 1, room.Head) is [],
                () => room.Label
            );
        }

        await CallAsync(Dice.Of(Accounts), "rooms");
        await queries.SearchAsync(null, Dice.Of(Accounts));
    }

    private static bool IsIn(ConferenceView view, string user) =>
        view.Waiting.Contains(user) || view.People.Any(person => person.Name == user);

    private bool IsConnected(string user) =>
        Scene.ClientOf(user) is { Sockets.Count: > 0 } or { Hub: not null }
        || Scene.Watcher?.Socket.User == user
        || Scene.Subscriptions.Exists(open => open.User == user);

    /// <summary>
    /// The manual leaves open whether a connection counts that has nothing to do with the conference.
    /// </summary>
    private bool MustStay(ConferenceModel room, ConferenceModel.Person person) =>
        room.Stays.TryGetValue(person.Name, out var stay)
        && (Scene.Attends(person.Name, room) || !(person.IsAttended || stay.WasConnected));
}
