using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.Upgrades;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Controllers;

/// <summary>One controller on one node, without the node around it.</summary>
public sealed class ControllerRunnerTests : IAsyncLifetime
{
    private static readonly Incarnation s_ann = new()
    {
        Id = 1,
        Name = "ann",
        Address = "akka.ssl.tcp://collab@ann:8091",
        Uid = 1,
    };
    private static readonly ControllerTimes s_times = ControllerTimes.Default;

    private readonly FakeTimeProvider _clock = new();
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-seat-");
    private readonly ServiceProvider _services = new ServiceCollection()
        .AddScoped<Script>()
        .AddSingleton<Course>()
        .BuildServiceProvider();
    private MembershipTable _place = null!;
    private ControllerStore _rows = null!;
    private ControllerRunner _seat = null!;

    private Course Seen => _services.GetRequiredService<Course>();

    public async Task InitializeAsync()
    {
        var store = new StoreAddress(
            false,
            $"Data Source={Path.Combine(_folder.FullName, "store.db")};Pooling=False",
            ""
        );
        await ClusterSchema.PrepareAsync(
            store,
            ClassicRoom.CreateTakeOver(store, _ => { }, NullLogger.Instance, TimeProvider.System),
            _ => { }
        );
        (_place, _rows) = (new SqliteMembershipTable(store), new ControllerStore(store));
        await _place.RegisterAsync(s_ann);
        await _place.BootstrapAsync("c1", "", "mark");
        await _place.MarkUpAsync("c1", "mark");
        await _rows.RegisterHostAsync("c", 1);
        _seat = NewRunner(mayOutliveTerm: false);
    }

    public async Task DisposeAsync()
    {
        await _seat.EndAsync();
        await _rows.DisposeAsync();
        await _place.DisposeAsync();
        await _services.DisposeAsync();
        _folder.Remove();
    }

    [Fact]
    public async Task Work_that_fails_begins_anew_with_a_higher_token_and_an_object_of_its_own()
    {
        Seen.FailsIn = 1;
        await UntilAsync(() => Seen.Terms.Count == 2);
        Assert.Equal([1, 2], Seen.Terms.Select(t => t.Term.Token));
        Assert.NotSame(Seen.Terms.First().Work, Seen.Terms.Last().Work);
        Assert.True(Seen.Terms.First().Term.IsOver);
        Assert.False(Seen.Terms.Last().Term.IsOver);
    }

    [Fact]
    public async Task Who_is_declared_out_ends_its_work_before_its_row_is_free()
    {
        await UntilAsync(() => Seen.Terms.Count == 1);
        await _place.LeaveAsync(DownReasons.ToStoredText(DownReason.Partitioned)); // As others would.
        await UntilAsync(() => Seen.Terms.Single().Term.IsOver); // It still takes itself for a member.
        Assert.Equal(1, (await RowAsync()).IncarnationId);
        await UntilAsync(() => _seat.IsIdle, mayHost: false);
        Assert.Equal(0, (await RowAsync()).IncarnationId);
    }

    [Fact]
    public async Task Who_misses_the_store_ends_its_work_and_goes_on_when_it_is_back()
    {
        await UntilAsync(() => Seen.Terms.Count == 1);
        Assert.False(Seen.Terms.Single().Term.IsOver);
        _clock.Advance(s_times.TermDuration); // No look, no renewal.
        Assert.True(Seen.Terms.Single().Term.IsOver);
        await UntilAsync(() => Seen.Terms.Count == 2);
        Assert.Equal(2, (await RowAsync()).Token);
    }

    [Theory]
    [InlineData(false, "the process ends")]
    [InlineData(true, "1109")]
    public async Task Work_that_outlives_its_term_ends_the_process_unless_that_is_safe(bool isSafe, string expected)
    {
        var mayEnd = new TaskCompletionSource();
        Seen.Hangs = mayEnd.Task;
        _seat = NewRunner(isSafe);
        await UntilAsync(() => Seen.Terms.Count == 1);

        _clock.Advance(s_times.TermDuration);

        var outcome = await Seen.Outlived.Task.WaitAsync(TimeSpan.FromMinutes(1));
        mayEnd.SetResult();
        Assert.Equal(expected, outcome);
    }

    private ControllerRunner NewRunner(bool mayOutliveTerm) =>
        new(
            new(new ControllerPlan("c", [], SingletonMode.Sticky), services => services.GetRequiredService<Script>())
            {
                MayOutliveTerm = mayOutliveTerm,
            },
            s_times with
            {
                Clock = _clock,
            },
            _rows,
            s_ann,
            _services.GetRequiredService<IServiceScopeFactory>(),
            () => { },
            _ => Seen.Outlived.TrySetResult("the process ends"),
            Seen
        );

    private async Task<ControllerRow> RowAsync() => (await _rows.ReadAsync()).Single();

    /// <summary>Looks as the loop of a node does.</summary>
    private async Task UntilAsync(Func<bool> isSo, bool mayHost = true)
    {
        for (var since = Stopwatch.StartNew(); !isSo(); await Task.Delay(10))
        {
            Assert.True(
                since.Elapsed < TimeSpan.FromSeconds(20),
                $"Not so after 20 s; the row says {await RowAsync()}."
            );
            _clock.Advance(s_times.PollInterval);
            await _seat.StepAsync(await RowAsync(), await _place.HeartbeatAsync(), mayHost);
        }
    }

    /// <summary>What happens to the work, and what it saw.</summary>
    private sealed class Course : ILogger
    {
        public Task? Hangs { get; set; }

        public TaskCompletionSource<string> Outlived { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public long FailsIn { get; set; }

        public ConcurrentQueue<(Script Work, ControllerTerm Term)> Terms { get; } = new();

        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel,
            EventId eventId,
            TState state,
            Exception? exception,
            Func<TState, Exception?, string> formatter
        )
        {
            if (formatter(state, exception).Contains("has outlived term", StringComparison.Ordinal))
                Outlived.TrySetResult($"{eventId.Id}");
        }
    }

    private sealed class Script(Course course) : IController
    {
        public Task RunAsync(ControllerTerm term, CancellationToken stop)
        {
            course.Terms.Enqueue((this, term));
            return term.Token == course.FailsIn
                ? throw new InvalidOperationException("It fails.")
                : course.Hangs ?? Task.Delay(Timeout.Infinite, stop);
        }
    }
}
