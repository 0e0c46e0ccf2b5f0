using ActorCluster.Hosting;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Gateway.Tests;

/// <summary>A service manager restarts a process only if its exit does not look like a graceful shutdown.</summary>
public sealed class BackgroundFailureTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_exception_that_stops_a_node_passes_through(bool whileStarting)
    {
        var failure = new IOException("The price list ended early.");

        var running = ClusterHost.RunAsync([], _ =>
        {
            var builder = TestApp.Builder(_folder);
            var worker = Describe(async host =>
            {
                if (!whileStarting)
                    await StartedAsync(host);
                throw failure;
            });
            builder.Services.Insert(0, worker);
            return builder.Build();
        });

        Assert.Same(failure, await Assert.ThrowsAsync<IOException>(() => running));
    }

    [Fact]
    public async Task Operators_are_told_of_a_failure_and_not_of_a_graceful_stop()
    {
        var running = ClusterHost.RunAsync([], _ =>
        {
            var builder = TestApp.Builder(_folder);
            builder.Services.Add(
                Describe(async host =>
                {
                    await StartedAsync(host);
                    throw new IOException("The price list of ann ended early.");
                })
            );
            return builder.Build();
        });
        await Assert.ThrowsAsync<IOException>(() => running);

        await using var database = new SqliteConnection($"Data Source={_folder.At("cluster.db")};Pooling=false");
        await database.OpenAsync();
        await using var events = new SqliteCommand(
            "SELECT group_concat(said) FROM ac_event WHERE kind = 'out'",
            database
        );
        Assert.Matches(
            "^[^,]* is down: its application has failed with IOException. The log has the details.$",
            $"{await events.ExecuteScalarAsync()}"
        );
    }

    [Fact]
    public async Task A_timeout_is_not_taken_for_a_stop()
    {
        var timeout = new TaskCanceledException("The price list took too long.");

        var running = RunAsync([Describe(UntilStoppingAsync), Describe(_ => Task.FromException(timeout))]);

        Assert.Same(timeout, await Assert.ThrowsAsync<TaskCanceledException>(() => running));
    }

    [Fact]
    public async Task A_failure_that_cancels_another_services_start_passes_through()
    {
        var work = new TaskCompletionSource();
        var running = RunAsync([Describe(_ => work.Task), ServiceDescriptor.Singleton<IHostedService, EndlessStart>()]);

        work.SetException(new IOException());

        await Assert.ThrowsAsync<IOException>(() => running);
    }

    [Fact]
    public async Task The_failure_of_a_transient_service_during_the_start_refers_to_the_log()
    {
        var running = RunAsync([
            Describe(_ => throw new IOException(), ServiceLifetime.Transient),
            ServiceDescriptor.Singleton<IHostedService, EndlessStart>(),
        ]);

        Assert.Contains("The log", (await Assert.ThrowsAsync<InvalidOperationException>(() => running)).Message);
    }

    [Fact]
    public async Task A_service_that_the_applications_own_stop_cancels_has_not_failed() =>
        Assert.Equal(0, await RunAsync([Describe(UntilStoppingAsync), Describe(StopAsync)]));

    [Fact]
    public async Task A_failure_that_the_application_ignores_does_not_count() =>
        Assert.Equal(
            0,
            await RunAsync(
                [Describe(_ => throw new IOException()), Describe(StopAsync)],
                BackgroundServiceExceptionBehavior.Ignore
            )
        );

    private static Task<int> RunAsync(
        ServiceDescriptor[] workers,
        BackgroundServiceExceptionBehavior behavior = BackgroundServiceExceptionBehavior.StopHost
    ) => ClusterHost.RunAsync([], _ =>
        {
            var builder = Host.CreateEmptyApplicationBuilder(null);
            builder.Services.Configure<HostOptions>(host => host.BackgroundServiceExceptionBehavior = behavior);
            Array.ForEach(workers, builder.Services.Add);
            return builder.Build();
        });

    private static ServiceDescriptor Describe(
        Func<IHostApplicationLifetime, Task> work,
        ServiceLifetime lifetime = ServiceLifetime.Singleton
    ) =>
        new(
            typeof(IHostedService),
            services => new Worker(() => work(services.GetRequiredService<IHostApplicationLifetime>())),
            lifetime
        );

    private static Task UntilStoppingAsync(IHostApplicationLifetime host) =>
        Task.Delay(Timeout.Infinite, host.ApplicationStopping);

    private static async Task StartedAsync(IHostApplicationLifetime host) =>
        await Task.WhenAny(Task.Delay(Timeout.Infinite, host.ApplicationStarted));

    private static async Task StopAsync(IHostApplicationLifetime host)
    {
        await StartedAsync(host);
        host.StopApplication();
    }

    /// <summary>The host's start ends on the thread that cancels it, before that thread's other callbacks.</summary>
    private sealed class EndlessStart : IHostedService
    {
        public Task StartAsync(CancellationToken cancel) => new TaskCompletionSource().Task.WaitAsync(cancel);

        public Task StopAsync(CancellationToken cancel) => Task.CompletedTask;
    }

    private sealed class Worker(Func<Task> work) : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken) => await work();
    }
}
