using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Controller;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Membership;
using ActorCluster.Placement;
using ActorCluster.Settings;
using PreparedAction = (string Description, System.Func<System.Threading.Tasks.Task<ActorCluster.Admin.Outcome>> Run);

namespace ActorCluster.Admin;

/// <summary>
/// The actions that operators can request through the control centre and the command-line tool, by name.
/// </summary>
internal sealed class AdminActions(
    NodeState node,
    ChatHost chat,
    IDrains drains,
    IControllers controllers,
    IJobs jobs,
    JobClient jobClient,
    IMediaRooms mediaRooms,
    UserDataClient users
)
{
    private const int MoveAttempts = 25;

    private static readonly TimeSpan s_moveRetryDelay = TimeSpan.FromMilliseconds(200);

    private readonly JobOperations _jobs = new(node, jobs, jobClient);

    private MembershipSnapshot Snapshot => node.Membership?.Snapshot ?? MembershipSnapshot.Empty;

    /// <summary>
    /// Validates the arguments of an action. Returns its description for the audit log, and a function that runs it.
    /// </summary>
    /// <exception cref="ArgumentException">The action is unknown, or an argument is missing or invalid.</exception>
    public PreparedAction Prepare(string action, AdminArguments arguments) =>
        action switch
        {
            "drain" => Drain(
                FindMember(arguments, "node").Name,
                arguments.Time("within", Drains.DurationMax) ?? TimeSpan.Zero
            ),
            "undrain" => Drain(FindMember(arguments, "node").Name, null),
            "forget" => Forget(arguments.Required("node")),
            "mode" => SetMode(FindMember(arguments, "node").Name, arguments.Choice<NodeMode>("mode")),
            "settings" => ChangeSettings(arguments.Values),
            "switch" => Switch(
                arguments["controller"],
                FindMember(arguments, "to").Name,
                arguments.Number("term", long.MaxValue)
            ),
            "move" when arguments["conference"].Length > 0 => MoveConference(
                ChatNames.ValidateConference(arguments["conference"]),
                FindMember(arguments, "to").Name
            ),
            "move" when arguments.Number("shard", ChatRoomRegion.Shards - 1) is { } shard => MoveShard(
                $"{shard}",
                FindMember(arguments, "to")
            ),
            "move" => MoveRoom(ChatNames.ValidateRoom(arguments.Required("room")), FindMember(arguments, "to")),
            "submit" or "submit-later" => _jobs.PrepareSubmit(arguments),
            "cancel" => _jobs.PrepareCancel(arguments),
            "retry" => _jobs.PrepareRetry(arguments),
            "dismiss" => _jobs.PrepareDismiss(arguments),
            "erase" => users.PrepareErasure(arguments.Exact("user")),
            "feed-retry" => new FeedOperations(node).Prepare(StuckRequest.Retry, arguments),
            "feed-skip" => new FeedOperations(node).Prepare(StuckRequest.Skip, arguments),
            "effect-retry" => new EffectOperations(node).PrepareRetry(arguments),
            "effect-skip" => new EffectOperations(node).PrepareSkip(arguments),
            _ => throw new ArgumentException(
                $"There is no action '{action}'; the actions are drain, undrain, forget, mode, settings, switch, move, "
                    + "submit, cancel, retry, dismiss, erase, feed-retry, feed-skip, effect-retry and effect-skip."
            ),
        };

    /// <summary>Describes changes of settings for the audit log. A null value resets its key.</summary>
    public static string DescribeChanges(IEnumerable<KeyValuePair<string, string?>> changes) =>
        string.Join(", ", changes.Select(c => c.Value is null ? $"reset {c.Key}" : $"set {c.Key}={c.Value}"));

    /// <summary>Returns the live member that the argument with the given name refers to.</summary>
    private Incarnation FindMember(AdminArguments arguments, string name) =>
        Snapshot.Members.LastOrDefault(row =>
            row.Name.Equals(arguments.Required(name), StringComparison.OrdinalIgnoreCase)
        )
        ?? throw new ArgumentException(
            $"{arguments[name]} is not a live member; members are "
                + $"{string.Join(", ", Snapshot.Members.Select(row => row.Name).DefaultIfEmpty("none"))}."
        );

    /// <summary>Prepares a drain over the given time, or the cancellation of a drain if the time is null.</summary>
    private PreparedAction Drain(string name, TimeSpan? within)
    {
        return (within is null ? $"undrain {name}" : $"drain {name} within {within}", RunAsync);

        async Task<Outcome> RunAsync()
        {
            var request = within is { } time ? drains.DrainAsync(name, time) : drains.TakeBackAsync(name);
            if (await request.ConfigureAwait(false) is (false, var reason))
                return new(false, reason);
            return new(true, within is null ? $"{name} accepts work again." : $"{name} is draining.");
        }
    }

    private PreparedAction Forget(string name) => ($"forget {name}", async () =>
        {
            var outcome = await node
                .AdminConnection.TransactAsync(db => RetiredNode.ForgetAsync(db, node.Store, name))
                .ConfigureAwait(false);
            node.Membership?.Wake();
            return outcome;
        });

    /// <summary>
    /// Prepares a change of a node's mode. If the new mode is <see cref="NodeMode.Controller"/>, the node that was in
    /// that mode before is changed to <see cref="NodeMode.Worker"/>.
    /// </summary>
    private PreparedAction SetMode(string name, NodeMode mode) =>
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

    private PreparedAction ChangeSettings(IReadOnlyDictionary<string, string?> changes)
    {
        if (changes.Count == 0)
            throw new ArgumentException("Specify at least one setting.");
        // Apply the changes to the default settings only to validate them. That must happen before the action is
        // audited, so that a secret that was typed under a wrong key, or as a key, does not reach the audit log.
        _ = LiveSettings.First.WithChanges(changes.Where(c => c.Value is not null));

        // For the same reason, the description names a key that is being reset only if that key is currently set.
        return (
            DescribeChanges(
                changes.Select(c =>
                    c.Value is not null || Snapshot.Live.IsSet(c.Key)
                        ? c
                        : new("a key that is not known to be set", null)
                )
            ),
            () => SetAsync(_ => changes, "All nodes apply the change within a second.")
        );
    }

    /// <summary>
    /// Prepares the move of a room's shard. The room must exist, because every name maps to a shard and a typo would
    /// move other rooms.
    /// </summary>
    private PreparedAction MoveRoom(string room, Incarnation to)
    {
        var (description, run) = MoveShard(ChatRoomRegion.ShardOf(room), to);
        return (description, async () =>
            (await chat.MembershipAsync(room, "").ConfigureAwait(false)).Head > 0
                ? await run().ConfigureAwait(false)
                : new(
                    false,
                    "There is no room of that name; names are case-sensitive. Move a private room by its shard."
                )
        );
    }

    /// <summary>
    /// Prepares the move of a shard, by pinning it to the target node in the cluster's shared settings.
    /// </summary>
    private PreparedAction MoveShard(string shard, Incarnation to) =>
        ($"move shard {shard} to {to.Name}", () =>
            to.FreeBy is not null
                ? Task.FromResult(
                    new Outcome(false, $"{to.Name} accepts no rooms: it is draining, or is in front-end mode.")
                )
                : SetAsync(
                    _ => [Pair(LiveOptions.PinKey(shard), to.Name)],
                    $"Shard {shard} moves to {to.Name} with all its rooms, "
                        + $"and stays there until the setting {LiveOptions.PinKey(shard)} is reset."
                )
        );

    private async Task<Outcome> SetAsync(
        Func<LiveSettings, IEnumerable<KeyValuePair<string, string?>>> changes,
        string successMessage
    )
    {
        var updated = await node
            .AdminConnection.TransactAsync(db => new SettingTable(node.Store, db).ApplyOperatorChangesAsync(changes))
            .ConfigureAwait(false);
        node.Membership?.Wake();
        var nonMembers = string.Join(
            ", ",
            updated.Options.NodeNames.Except(Snapshot.Members.Select(row => row.Name), StringComparer.OrdinalIgnoreCase)
        );
        var warning = nonMembers.Length > 0 ? $", and name nodes that are not members: {nonMembers}" : "";
        return new(true, $"{successMessage} The settings have version {updated.Version}{warning}.");
    }

    private PreparedAction Switch(string name, string to, long? term)
    {
        var statuses = controllers.Status;
        if (name.Length == 0)
            name = statuses is [var only] ? only.Name : ControllerRegistry.NodeController;
        var status = statuses.FirstOrDefault(s => s.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            ?? throw new ArgumentException(
                $"There is no controller '{name}'; the controllers are "
                    + $"{string.Join(", ", statuses.Select(s => s.Name).DefaultIfEmpty("none"))}."
            );
        return ($"switch {status.Name} to {to}", async () =>
            await controllers.SwitchAsync(status.Name, to, term ?? status.Term).ConfigureAwait(false)
                is (false, _, var reason)
                ? new(false, reason)
                : new(true, $"{status.Name} runs on {to}.")
        );
    }

    private PreparedAction MoveConference(string conference, string to) =>
        ($"move conference {conference} to {to}", () => MoveAsync(conference, to));

    /// <summary>
    /// Asks a conference to move its media to another node, and repeats the request, which may be lost, until the move
    /// is visible. The conference performs the move itself, so that the server that it announces to its participants is
    /// the one recorded in the database.
    /// </summary>
    private async Task<Outcome> MoveAsync(string conference, string to)
    {
        var key = ConferenceKey.Of(conference);
        for (
            var attempt = 0;
            attempt < MoveAttempts;
            attempt++, await Task.Delay(s_moveRetryDelay).ConfigureAwait(false)
        )
        {
            var status = await chat.OwnStateAsync(key, "").ConfigureAwait(false);
            if (status.Conference?.Media is not { IncarnationId: not 0 } media)
                return new(false, $"Conference {conference} has no audio or video on any node.");
            if (media.Node == to && media.HasRelays && attempt == 0)
                return new(
                    false,
                    $"{to} is the home server of conference {conference} already. "
                        + "Participants on other servers stay there."
                );
            if (media.Node == to)
                return new(true, $"The media of conference {conference} runs on {to}.");
            var placement = await mediaRooms.ExplainAsync(new PlacementRequest(conference)).ConfigureAwait(false);
            if (placement.Candidates.FirstOrDefault(candidate => candidate.Node == to)?.Obstacle is { } obstacle)
                return new(false, $"Conference {conference} cannot move to {to}: the node {obstacle}.");
            chat.Tell(new MediaRoomEvicted(key, media.IncarnationId, IsLost: false) { To = to });
        }
        return new(false, $"Conference {conference} has not moved yet; check where it is before you try again.");
    }

    private static KeyValuePair<string, string?> Pair(string key, string value) => new(key, value);
}
