using System.Globalization;
using ActorCluster.Background;
using ActorCluster.Commands;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using ActorCluster.Storage;

namespace ActorCluster.History;

/// <summary>Tells the cluster what imports have written past it, and tells imports this node's retention.</summary>
internal sealed class HistoryFeature(NodeState node, ChatHost host, JournalStore writer, RoomKindFeature chat)
    : NodeFeature
{
    /// <summary>The capability of nodes whose feeds skip imported events.</summary>
    public const string Capability = "actorcluster:history";

    public static readonly IReadOnlyList<Migration> Tables =
    [
        new("history", 1, ImportTable.Statements),
        new("history", 2, MappedUsers.Statements),
    ];

    private const string AnnouncerCapability = "actorcluster:imports";
    private const string RetentionPrefix = "actorcluster:retention=";
    private const int RoomsPerStep = 200;

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(3);

    private readonly ImportTable _imports = new(node.Store, new StoreReader(node.Store, connectionsMax: 1));
    private JournalStore? _writer;

    public override IReadOnlyList<Migration> Migrations => Tables;

    public RoomJournal Journal => host.ActorSetup.Journal;

    /// <summary>Returns the retention that a node has announced among its roles; null for none.</summary>
    public static EventRetention? RetentionIn(string roles) =>
        CommaList
            .Split(roles)
            .FirstOrDefault(role => role.StartsWith(RetentionPrefix, StringComparison.Ordinal))
            ?[RetentionPrefix.Length..].Split('/')
            is [var seconds, var rows]
            ? new(
                TimeSpan.FromSeconds(long.Parse(seconds, CultureInfo.InvariantCulture)),
                long.Parse(rows, CultureInfo.InvariantCulture)
            )
            : null;

    /// <exception cref="CallFailedException">The node has not started yet.</exception>
    public HistorySite CurrentSite()
    {
        var retentions = node.Snapshot.Members.Select(member => RetentionIn(member.Roles)).OfType<EventRetention>();
        return new(
            Journal,
            _writer ?? throw new CallFailedException(CallFailure.Unavailable, "The node has not started yet."),
            EventRetention.StrictestOf([.. retentions]) ?? host.ActorSetup.Retention,
            node.Clock.GetUtcNow()
        )
        {
            OlderNode = node.MemberWithout(Capability),
        };
    }

    public override void Configure(NodeContext context)
    {
        node.Capabilities.Add(Capability);
        if (chat.Plan is null)
            return;
        var (age, rows) = host.ActorSetup.Retention;
        node.Capabilities.Add(AnnouncerCapability);
        node.Capabilities.Add(
            string.Create(CultureInfo.InvariantCulture, $"{RetentionPrefix}{(long)age.TotalSeconds}/{rows}")
        );
    }

    public override Task BeforeJoiningAsync(NodeContext context)
    {
        _writer = writer.DisposeWith(context.System);
        return Task.CompletedTask;
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (chat.Plan is null)
            return;
        context.Run(
            new(TaskNames.Imports, "Open pages do not show imported rooms", s_pollInterval, AnnounceAsync)
            {
                ShouldRunHere = () => node.IsSelf(TaskPlacement.OldestWith(node, AnnouncerCapability)),
                IsPaused = () => Journal.IsUnavailable(),
            }
        );
    }

    private async Task<NextStep> AnnounceAsync(CancellationToken stop)
    {
        var due = await _imports.UnannouncedAsync(RoomsPerStep).ConfigureAwait(false);
        if (due.Count == 0)
            return NextStep.AfterPeriod;
        var rooms = due.ConvertAll(row => RoomJournal.RoomOf(row.Id));
        await Task.WhenAll(rooms.Select(RefreshAsync)).ConfigureAwait(false);
        HashSet<string> users = [];
        foreach (var room in rooms)
            users.UnionWith((await Journal.Lists.ReadPositionsAsync(room).ConfigureAwait(false)).Keys);
        foreach (var user in users)
            host.NotifyRoomsChanged(user);
        await _writer!
            .WriteAsync(
                new StatementWork(due.ConvertAll(row => _imports.SetAnnounced(row.Source, row.Id, row.Head)), stop)
            )
            .ConfigureAwait(false);
        return NextStep.SoonIf(due.Count == RoomsPerStep);
    }

    /// <summary>A query makes a running actor compare itself with the journal, and restart.</summary>
    private async Task RefreshAsync(string room)
    {
        try
        {
            await host.MembershipAsync(room, "").ConfigureAwait(false);
        }
        catch (CallFailedException cause) when (cause.Kind == CallFailure.Faulted)
        {
            // The damaged room has logged that, and must not hold up the others.
        }
    }
}
