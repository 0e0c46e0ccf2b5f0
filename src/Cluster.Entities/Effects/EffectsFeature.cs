using ActorCluster.Diagnosis;
using ActorCluster.Effects;
using ActorCluster.Entities;
using ActorCluster.Jobs;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;

[assembly: Module<EffectsFeature>]

namespace ActorCluster.Effects;

/// <summary>Delivers the effects that entities and the application's transactions have committed.</summary>
internal sealed class EffectsFeature(NodeState node, EntityKindsFeature kinds, JobsFeature jobs) : NodeFeature, IModule
{
    /// <summary>Retries the effects that have failed or were left by a crash.</summary>
    /// <value>One node for each kind of receiver</value>
    public const string EffectsTask = "effects";

    public static IReadOnlyList<Migration> Tables { get; } = [new("dropped-effects", 1, DroppedEffects.Statements)];

    private const int ExpectedMax = 10_000;

    private static readonly TimeSpan s_sweepEvery = TimeSpan.FromSeconds(1);

    /// <summary>
    /// The pauses between the looks for a transaction's commit, which together are about a row's grace period.
    /// </summary>
    private static readonly int[] s_expectAfterMs = [5, 15, 40, 100, 300, 600, 800];

    private IRoomEffects? _rooms;
    private EffectPlacement? _placement;
    private volatile EffectDispatcher? _dispatcher;
    private int _expected;

    public static void AddServices(IServiceCollection services) => services.AddSingleton<IEffects, TransactionOutbox>();

    public KindNames Names { get; } = new(kinds.Kinds, jobs.KindOf);

    public override IEnumerable<Finding?> Warnings =>
        [
            _placement?.SweepsFor(EffectAddress.Jobs) == true
                ? Finding.Warning(Codes.EffectStuck, _dispatcher?.Warning)
                : null,
            .. _dispatcher?.Dropped.Warnings ?? [],
        ];

    public override void Configure(NodeContext context)
    {
        _rooms = context.Features.OfType<IRoomEffects>().SingleOrDefault();
        _placement = new EffectPlacement(node, [.. kinds.Kinds], hasRooms: _rooms?.HasRooms == true);
    }

    public override Task RegionsStartedAsync(NodeContext context, MembershipAgent membership)
    {
        var handover = new EffectHandover(kinds, _rooms, jobs.Intake);
        var log = new EffectLog(context.Log, _rooms);
        var dispatcher = _dispatcher = new(JournalStore.Of(context.System), _placement!, handover, log);
        kinds.Rows.EffectCommitted += dispatcher.Wake;
        if (kinds.Kinds.Any(kind => kind.OutcomeBuild is not null))
            jobs.AttemptRecorded += id => dispatcher.Wake($"{EffectAddress.JobLanePrefix}{id}");
        return Task.CompletedTask;
    }

    public override void Serve(NodeContext context, MembershipAgent membership) =>
        context.Run(
            new(EffectsTask, "Effects are not retried", s_sweepEvery, _ => _dispatcher!.SweepAsync())
            {
                ShouldRunHere = () => _placement!.Sweeps,
                IsPaused = () => kinds.Host.Setup.Journal.IsUnavailable(),
            }
        );

    public override Task LeftAsync() => StoppedAsync();

    public override Task StoppedAsync()
    {
        _dispatcher?.Stop();
        return Task.CompletedTask;
    }

    /// <summary>
    /// Looks at a lane a few times, because no driver announces the commit of the application's transaction. The sweep
    /// finds the effects of a later commit.
    /// </summary>
    public void Expect(string lane)
    {
        if (Volatile.Read(ref _expected) < ExpectedMax)
            _ = WakeRepeatedlyAsync(lane);
    }

    private async Task WakeRepeatedlyAsync(string lane)
    {
        Interlocked.Increment(ref _expected);
        foreach (var pauseMs in s_expectAfterMs)
        {
            await Task.Delay(pauseMs).ConfigureAwait(false);
            _dispatcher?.Wake(lane);
        }

        Interlocked.Decrement(ref _expected);
    }
}
