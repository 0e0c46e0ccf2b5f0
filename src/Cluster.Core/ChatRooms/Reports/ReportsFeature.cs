using ActorCluster.Background;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Reports;
using ActorCluster.Storage;
using ActorCluster.UserData;
using Microsoft.Extensions.DependencyInjection;

[assembly: Module<ReportsFeature>]

namespace ActorCluster.Reports;

/// <summary>
/// Has what the requests about reports share, carries out unfinished decisions, and deletes expired reports.
/// </summary>
internal sealed class ReportsFeature : NodeFeature, IUserRows, IModule
{
    /// <summary>Carries out moderators' removals and interrupted decisions, and deletes expired reports.</summary>
    /// <value>One node</value>
    public const string ReportsTask = "reports";

    private const string Capability = "actorcluster:reports";

    /// <summary>
    /// How long the node that has taken a decision has for it, before the background task does it again.
    /// </summary>
    private static readonly TimeSpan s_grace = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan s_trimEvery = TimeSpan.FromHours(1);

    private static readonly TimeSpan s_unseenAfter = TimeSpan.FromHours(1);
    private static readonly TimeSpan s_checkEvery = TimeSpan.FromSeconds(20);

    private readonly NodeState _node;
    private readonly InboxOptions _options;
    private DateTimeOffset _trimmedAt;
    private DateTimeOffset _checkedAt;
    private volatile bool _hasUnseen;

    public ReportsFeature(NodeState node, ChatHost host, RoomJournal journal, JobsFeature jobs, ClusterOptions options)
    {
        _node = node;
        _options = host.Inbox;
        Journal = journal;
        Events = new(jobs);
        foreach (var (name, webhook) in options.Webhooks)
            Events.AddWebhook(name, webhook);
        Store = new(node, Events.JobsFor);
        Enforcer = new(host, journal, Store);
        host.Extensions.Add(this);
    }

    public RoomJournal Journal { get; }

    public ReportEvents Events { get; }

    public ReportStore Store { get; }

    public Enforcer Enforcer { get; }

    /// <summary>Limits the requests that read all that a user has written.</summary>
    public SemaphoreSlim Searches { get; } = new(2);

    public static IReadOnlyList<Migration> Tables { get; } = [new("reports", 1, ReportTables.Statements)];

    public static void AddServices(IServiceCollection services) => services.AddSingleton<IReports, ReportClient>();

    public IEnumerable<StoreStatement> Forget(string user) => ReportTables.Forget(_node.Store, user);

    public override IEnumerable<Finding?> Warnings =>
        [
            Finding.Warning(
                Codes.ReportsUnseen,
                _hasUnseen && RunsHere
                    ? "A report has been open for over an hour, and only an admin can see it: it is about a direct "
                        + "conversation, or a room without another moderator. Appoint an admin, and let them decide it."
                    : null
            ),
        ];

    private bool RunsHere => _node.IsSelf(TaskPlacement.OldestWith(_node, Capability));

    public override void Configure(NodeContext context)
    {
        _node.Capabilities.Add(Capability);
        if (!_options.Reports && Events.HasReceivers)
            context.Log.SettingWarning("No handler or webhook gets reports, because Cluster:Inbox:Reports is off.");
    }

    /// <summary>Reports must expire after they were turned off too.</summary>
    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        var period = _options.Reports ? TimeSpan.FromMilliseconds(500) : s_trimEvery;
        context.Run(
            new(ReportsTask, "Decisions are not carried out, and reports do not expire", period, StepAsync)
            {
                ShouldRunHere = () => RunsHere,
                FirstAfter = _options.Reports ? null : TimeSpan.FromMinutes(1),
                RetryMax = TimeSpan.FromSeconds(2),
                StepMax = TimeSpan.FromHours(1),
            }
        );
    }

    /// <summary>
    /// The decisions run side by side, so that a large or failing one holds up no other of this step.
    /// </summary>
    private async Task<NextStep> StepAsync(CancellationToken stop)
    {
        if (_node.Clock.GetUtcNow() - _trimmedAt >= s_trimEvery)
        {
            await Store.TrimAsync(_options.ReportAge).ConfigureAwait(false);
            _trimmedAt = _node.Clock.GetUtcNow();
        }

        if (_options.Reports && !Events.HasReceivers && _node.Clock.GetUtcNow() - _checkedAt >= s_checkEvery)
        {
            _hasUnseen = await Store.HasUnmoderatedAsync(s_unseenAfter).ConfigureAwait(false);
            _checkedAt = _node.Clock.GetUtcNow();
        }

        var unfinished = await Store.UnfinishedAsync(s_grace).ConfigureAwait(false);
        await Task.WhenAll(
                unfinished.Select(async one =>
                {
                    if (await Store.FindAsync(one.Id).ConfigureAwait(false) is { Decision: not null } report)
                        await Enforcer.CarryOutAsync(report, one.Work, stop).ConfigureAwait(false);
                })
            )
            .ConfigureAwait(false);
        return NextStep.SoonIf(unfinished.Count > 0);
    }
}
