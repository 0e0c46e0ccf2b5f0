using ActorCluster.Chat;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Controller;
using ActorCluster.Controllers;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using ActorCluster.Placement;
using ActorCluster.Rooms;
using ActorCluster.Settings;
using Deed = (string What, System.Func<System.Threading.Tasks.Task<ActorCluster.Admin.Outcome>> Act);

namespace ActorCluster.Admin;

/// <summary>What operators can do, by name.</summary>
internal sealed class Actions(
    NodeState node,
    ChatHost chat,
    IDrains drains,
    IControllers controllers,
    IJobs jobs,
    IMediaRooms places,
    UserDataClient users
)
{
    private const int MoveTries = 25,
        CancelledAtOnce = 2_000;

    private static readonly TimeSpan MoveAgainAfter = TimeSpan.FromMilliseconds(200);

    private MembershipSnapshot Snapshot => node.Membership?.Snapshot ?? MembershipSnapshot.Empty;

    /// <summary>Its words for the audit log, and the action itself, not yet begun.</summary>
    /// <exception cref="ArgumentException">It cannot be asked so.</exception>
    public Deed Read(string action, Asked asked) =>
        action switch
        {
            "drain" => Drain(Member(asked, "node").Name, asked.Time("within", Drains.Longest) ?? TimeSpan.Zero),
            "undrain" => Drain(Member(asked, "node").Name, null),
            "forget" => Forget(asked.Needed("node")),
            "mode" => Mode(Member(asked, "node").Name, asked.Choice<NodeMode>("mode")),
            "settings" => Set(asked.Values),
            "switch" => Switch(asked["controller"], Member(asked, "to").Name, asked.Number("term", long.MaxValue)),
            "move" when asked["conference"].Length > 0 => MoveConference(
                ChatNames.Conference(asked["conference"]),
                Member(asked, "to").Name
            ),
            "move" when asked.Number("shard", ChatRoomRegion.Shards - 1) is { } shard => MoveShard(
                $"{shard}",
                Member(asked, "to")
            ),
            "move" => MoveRoom(ChatNames.Room(asked.Needed("room")), Member(asked, "to")),
            "submit" => Submit(
                asked.Needed("kind"),
                asked.Values.GetValueOrDefault("input") ?? "",
                asked["id"].Length > 0 ? asked.Id("id") : Guid.CreateVersion7()
            ),
            "cancel" when asked["id"].Length == 0 && asked["kind"] is { Length: > 0 } kind => (
                $"cancel jobs {kind}",
                () => CancelAllAsync(kind.ToLowerInvariant())
            ),
            "cancel" => Change(action, asked.Id("id"), jobs.CancelAsync),
            "erase" => users.Erase(asked.Needed("user")),
            "retry" => Change(action, asked.Id("id"), jobs.RetryAsync),
            "feed-retry" => new FeedOperations(node).Request(StuckRequest.Retry, asked),
            "feed-skip" => new FeedOperations(node).Request(StuckRequest.Skip, asked),
            _ => throw new ArgumentException(
                $"There is no action '{action}'; there are drain, undrain, forget, mode, settings, switch, move, submit, cancel, retry, erase, "
                    + "feed-retry and feed-skip."
            ),
        };

    public static string WordsFor(IEnumerable<KeyValuePair<string, string?>> changes) =>
        string.Join(", ", changes.Select(c => c.Value is null ? $"reset {c.Key}" : $"set {c.Key}={c.Value}"));

    private Incarnation Member(Asked asked, string name) =>
        Snapshot.Members.LastOrDefault(row => row.Name.Equals(asked.Needed(name), StringComparison.OrdinalIgnoreCase))
        ?? throw new ArgumentException(
            $"{asked[name]} is no live member; members are {string.Join(", ", Snapshot.Members.Select(row => row.Name).DefaultIfEmpty("none"))}."
        );

    private Deed Drain(string name, TimeSpan? within) =>
        (within is null ? $"undrain {name}" : $"drain {name} within {within}", async () =>
            await (within is { } time ? drains.DrainAsync(name, time) : drains.TakeBackAsync(name)).ConfigureAwait(
                false
            )
                is (false, var reason)
                ? new(false, reason)
                : new(true, within is null ? $"{name} accepts work again." : $"{name} is draining.")
        );

    private Deed Forget(string name) => ($"forget {name}", async () =>
        {
            var outcome = await node
                .AdminLine.TransactAsync(db => RetiredNode.ForgetAsync(db, node.Store, name))
                .ConfigureAwait(false);
            node.Membership?.Wake();
            return outcome;
        });

    /// <summary>Whoever was in controller mode before becomes a worker.</summary>
    private Deed Mode(string name, NodeMode mode) =>
        ($"mode {name} {mode}", () =>
            SetAsync(
                live =>
                    [
                        .. live
                            .Options.Modes.Where(m => mode == NodeMode.Controller && m.Value == mode)
                            .Select(m => Pair(LiveOptions.ModeKey(m.Key), $"{NodeMode.Worker}")),
                        Pair(LiveOptions.ModeKey(name), $"{mode}"),
                    ],
                $"{name} is in {mode} mode."
            )
        );

    private Deed Set(IReadOnlyDictionary<string, string?> changes)
    {
        if (changes.Count == 0)
            throw new ArgumentException("Name a setting.");
        // A secret under a wrong key, or in place of one, must not reach the audit log.
        _ = LiveSettings.First.Changed(changes.Where(c => c.Value is not null));
        return (
            WordsFor(
                changes.Select(c =>
                    c.Value is not null || Snapshot.Live.IsSet(c.Key)
                        ? c
                        : new("a key that is not known to be set", null)
                )
            ),
            () => SetAsync(_ => changes, "All nodes follow within a second.")
        );
    }

    /// <summary>Any name has a shard: a slip would move other rooms.</summary>
    private Deed MoveRoom(string room, Incarnation to)
    {
        var (what, act) = MoveShard(ChatRoomRegion.ShardOf(room), to);
        return (what, async () =>
            (await chat.MembershipAsync(room, "").ConfigureAwait(false)).Head > 0
                ? await act().ConfigureAwait(false)
                : new(false, "There is no room of that name; capitals count. A private one is moved by its shard.")
        );
    }

    private Deed MoveShard(string shard, Incarnation to) =>
        ($"move shard {shard} to {to.Name}", () =>
            to.FreeBy is not null
                ? Task.FromResult(new Outcome(false, $"{to.Name} takes no rooms: it drains, or is a front end."))
                : SetAsync(
                    _ => [Pair(LiveOptions.PinKey(shard), to.Name)],
                    $"Shard {shard} goes to {to.Name} with all its rooms, and stays until {LiveOptions.PinKey(shard)} is reset."
                )
        );

    private async Task<Outcome> SetAsync(
        Func<LiveSettings, IEnumerable<KeyValuePair<string, string?>>> changes,
        string done
    )
    {
        var after = await node
            .AdminLine.TransactAsync(db => new SettingTable(node.Store, db).OrderAsync(changes))
            .ConfigureAwait(false);
        node.Membership?.Wake();
        var strangers = string.Join(
            ", ",
            after.Options.NodeNames.Except(Snapshot.Members.Select(row => row.Name), StringComparer.OrdinalIgnoreCase)
        );
        return new(
            true,
            $"{done} The settings have version {after.Version}{(strangers.Length > 0 ? $", and name who is no member now: {strangers}" : "")}."
        );
    }

    private Deed Switch(string name, string to, long? term)
    {
        var all = controllers.Status;
        if (name.Length == 0)
            name = all is [var only] ? only.Name : ControllerRegistry.NodeController;
        var status = all.FirstOrDefault(s => s.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? throw new ArgumentException(
                $"There is no controller '{name}'; there are {string.Join(", ", all.Select(s => s.Name).DefaultIfEmpty("none"))}."
            );
        return ($"switch {status.Name} to {to}", async () =>
            await controllers.SwitchAsync(status.Name, to, term ?? status.Term).ConfigureAwait(false)
                is (false, _, var reason)
                ? new(false, reason)
                : new(true, $"{status.Name} runs on {to}.")
        );
    }

    private Deed MoveConference(string conference, string to) =>
        ($"move conference {conference} to {to}", () => MoveAsync(conference, to));

    /// <summary>The conference moves itself, so that its people and the store agree; the order may get lost on the way.</summary>
    private async Task<Outcome> MoveAsync(string conference, string to)
    {
        var key = ConferenceKey.Of(conference);
        for (var tries = 0; tries < MoveTries; tries++, await Task.Delay(MoveAgainAfter).ConfigureAwait(false))
        {
            if (
                (await chat.OwnStateAsync(key, "").ConfigureAwait(false)).Conference?.Media is not { Life: not 0 } media
            )
                return new(false, $"Conference {conference} has no audio or video on any node.");
            if (media.Node == to && media.HasRelays && tries == 0)
                return new(
                    false,
                    $"{to} is the home server of conference {conference} already. Participants on other servers stay there."
                );
            if (media.Node == to)
                return new(true, $"Conference {conference} goes over {to}.");
            if (
                (await places.ExplainAsync(new PlacementRequest(conference)).ConfigureAwait(false))
                    .Candidates.FirstOrDefault(c => c.Node == to)
                    ?.Obstacle is
                { } obstacle
            )
                return new(false, $"Conference {conference} cannot move to {to}: the node {obstacle}.");
            chat.Tell(new MediaLeaves(key, media.Life, IsLost: false) { To = to });
        }
        return new(false, $"Conference {conference} has not moved yet; look where it is before you ask again.");
    }

    private Deed Submit(string kind, string input, Guid id) =>
        ($"submit {kind}", async () => new(true, $"{await jobs.SubmitAsync(kind, input, id).ConfigureAwait(false)}"));

    private async Task<Outcome> CancelAllAsync(string kind)
    {
        var all = 0;
        for (var some = CancelledAtOnce; some == CancelledAtOnce; all += some)
            some = await node
                .AdminLine.TransactAsync(db => new JobTable(node.Store, db).CancelAsync(kind, CancelledAtOnce))
                .ConfigureAwait(false);
        return new(all > 0, $"{all} jobs that waited are cancelled.");
    }

    private Deed Change(string action, Guid id, Func<Guid, CancellationToken, Task<bool>> change) =>
        ($"{action} job {id}", async () =>
            new(
                await change(id, default).ConfigureAwait(false),
                await jobs.FindAsync(id).ConfigureAwait(false) is { } job
                    ? $"The job is {$"{job.State}".ToLowerInvariant()}."
                    : "There is no such job."
            )
        );

    private static KeyValuePair<string, string?> Pair(string key, string value) => new(key, value);
}
