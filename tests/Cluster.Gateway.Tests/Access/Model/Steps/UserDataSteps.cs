using System.IO.Compression;
using ActorCluster.Users;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// Export and erasure. After an erasure the id has a new owner, who looks for what the former one has left.
/// </summary>
internal sealed class UserDataSteps(
    Scene scene,
    RoomSteps rooms,
    MessageSteps messages,
    QuerySteps queries,
    StreamSteps streams
) : Steps(scene)
{
    /// <summary>A node carries out one erasure after the other, so a sequence has few.</summary>
    private int _erasuresLeft = scene.Dice.Of(0, 0, 0, 1, 1, 2);

    public IEnumerable<Step> All =>
        [
            new(1, () => WithAuthorAsync(ExportAsync)),
            new(1, () => Dice.Chance(20) ? WithUnknownIdAsync() : Task.CompletedTask),
            new(4, () =>
                _erasuresLeft > 0 && World.Rooms.Sum(room => room.Head) > 15
                    ? WithAuthorAsync(EraseAsync)
                    : Task.CompletedTask
            ),
        ];

    private IUserData Data => Scene.Node.Get<IUserData>();

    /// <summary>Only for a user of whom something is known.</summary>
    private Task WithAuthorAsync(Func<string, Task> step) =>
        Accounts.FindAll(user =>
            World.Rooms.Exists(room =>
                room.From(room.DeletedSeq + 1).Any(entry => entry.IsMessage && entry.User == user)
            )
        )
            is [_, ..] authors
            ? step(Dice.Of(authors))
            : Task.CompletedTask;

    private async Task WithUnknownIdAsync()
    {
        var id = $"nobody{Dice.Tag}";
        Scene.Findings.Trace.Add($"export or erasure of {id}");
        var failure = await Record.ExceptionAsync(() =>
            Dice.Chance(50) ? Data.EraseAsync(id) : Data.ExportAsync(id, Stream.Null)
        );
        if (failure is not UnknownUserException)
            Scene.Findings.Add(Violation.Differing, "unknown id", failure?.Message ?? "ok");
    }

    private async Task ExportAsync(string user)
    {
        Scene.Findings.Trace.Add($"export of {user}");
        using var file = new MemoryStream();
        await Data.ExportAsync(user, file);
        await using var zip = new ZipArchive(file);
        List<string> texts = [];
        foreach (var entry in zip.Entries)
        {
            using var reader = new StreamReader(await entry.OpenAsync());
            texts.Add(await reader.ReadToEndAsync());
        }

        Scene.Findings.Compare(
            "export",
            new Queries(World, new Call(user, "export")).Export(),
            Facts.Shows("export", texts)
        );
    }

    private async Task EraseAsync(string user)
    {
        _erasuresLeft--;
        var client = Scene.ClientOf(user);
        if (Dice.Chance(50))
            await Scene.DisconnectAsync(client);
        Scene.Findings.Trace.Add($"erasure of {user}");
        await Data.EraseAsync(user).WaitAsync(6 * ModelRun.Patience);
        foreach (var room in World.Rooms)
            room.GrowTo(await Scene.Application.HeadAsync(room));
        Scene.Feed.Drain(erased: user);
        foreach (var open in Scene.Subscriptions)
        {
            open.UncheckedUpTo = open.Room.Head;
            if (open.User == user)
                open.CutOff = "*";
        }

        await Scene.CatchUpAsync();
        await Scene.DisconnectAsync(client);
        var hosted = World.Rooms.OfType<ConferenceModel>().Where(room => room.Of(user).IsHost).ToList();
        World.Erase(user, Dice.Marker());
        foreach (var room in hosted.Where(room => !room.People.Any(person => person.IsHost)))
            await SucceedAsync(room);
        await queries.AboutAsync(Scene.Clients[^1].Name, Dice.Of("presence", "users"));
        await streams.WatchAsync();
        await LookAroundAsync(user);
    }

    /// <summary>The conference chooses among those who may replace its last host.</summary>
    private async Task SucceedAsync(ConferenceModel room)
    {
        var successors = room.Successors();
        var hosts = (await Scene.Application.ViewAsync(room)).Hosts;
        if (hosts is [var host] && successors.Contains(host))
            room.SetHost(room.Of(host), isHost: true);
        else if (hosts.Count > 0)
            Scene.Findings.Diverge(Violation.Forbidden, "erasure", $"{hosts[0]} hosts {room.Label}");
        else if (successors.Count > 0)
            Scene.Findings.Diverge(Violation.Missed, "erasure", $"a host of {room.Label}");
    }

    private async Task LookAroundAsync(string user)
    {
        await CallAsync(user, "rooms");
        await queries.SearchAsync(null, user);
        await CallAsync(user, "blocked");
        await CallAsync(user, "mentions", fields: QuerySteps.Page());
        foreach (var room in World.Rooms.FindAll(room => UsersOf(room).Contains(user)))
        {
            var other = Member(room);
            await (Dice.Chance(50) ? queries.HistoryAsync(room, other) : streams.ListenAsync(room, other, after: 0));
            await (room is ChatModel ? CallAsync(other, "info", room) : CallAsync(other, "state", room));
            if (Dice.Chance(60))
                await rooms.JoinAsync(room, user);
            await queries.HistoryAsync(room, user);
            if (room is ChatModel chat)
                await messages.DownloadAsync(chat, user);
        }
    }
}
