using ActorCluster.Background;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.History;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Persistence;
using ActorCluster.Storage;

[assembly: Module<HistoryFeature>]

namespace ActorCluster.History;

/// <summary>Tells the cluster what imports have written past it.</summary>
internal sealed class HistoryFeature(NodeState node, ChatHost host, JournalStore writer, ChatFeature chat)
    : NodeFeature,
        IModule
{
    /// <summary>Tells rooms and open pages what an import has added, every 3 s.</summary>
    /// <value>One node</value>
    public const string ImportsTask = "imports";

    public static IReadOnlyList<Migration> Tables { get; } =
    [
        new("history", 1, ImportTable.Statements),
        new("history", 2, MappedUsers.Statements),
        new("history", 3, ImportTable.ByRoom),
    ];

    private const string AnnouncerCapability = "actorcluster:imports";
    private const int RoomsPerStep = 200;

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(3);

    private readonly ImportTable _imports = new(node.Store, new StoreReader(node.Store, connectionsMax: 1));
    private JournalStore? _writer;

    public RoomJournal Journal => host.ActorSetup.Journal;

    /// <exception cref="CallFailedException">The node has not started yet.</exception>
    public HistorySite CurrentSite() =>
        new(
            Journal,
            _writer ?? throw new CallFailedException(CallFailure.Unavailable, "The node has not started yet."),
            Journal.Retention(),
            node.Clock.GetUtcNow()
        );

    public override void Configure(NodeContext context)
    {
        if (chat.Plan is not null)
            node.Capabilities.Add(AnnouncerCapability);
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
            new(ImportsTask, "Open pages do not show imported rooms", s_pollInterval, AnnounceAsync)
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
