using System.Net.Sockets;
using ActorCluster.Background;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;

namespace ActorCluster.Tests.Background;

public sealed class TaskRuleTests
{
    private static readonly BackgroundTask s_hourly = new("test", "", TimeSpan.FromHours(1), _ =>
        Task.FromResult(NextStep.AfterPeriod)
    );

    public static TheoryData<Exception, bool> Errors =>
        new()
        {
            { new NpgsqlException("Failed to connect", new SocketException()), true },
            { new PostgresException("shutting down", "FATAL", "FATAL", PostgresErrorCodes.AdminShutdown), true },
            { new SqliteException("database is locked", 5), true },
            {
                new InvalidOperationException("Connection is not open") { Source = "Npgsql" },
                true
            },
            {
                new PostgresException("permission denied", "ERROR", "ERROR", PostgresErrorCodes.InsufficientPrivilege),
                false
            },
            { new SqliteException("no such table", 1), false },
            { new InvalidOperationException("Sequence contains no elements"), false },
        };

    [Theory]
    [MemberData(nameof(Errors))]
    public void A_rejected_statement_or_a_bug_is_no_outage(Exception cause, bool isOutage) =>
        Assert.Equal(isOutage, StoreErrors.IsOutage(new StoreUnavailableException("wrapped", cause)));

    [Fact]
    public async Task A_step_that_hangs_is_a_finding_until_it_ends()
    {
        var node = new NodeState(
            new RuntimeOptions { Store = new() { Sqlite = "never-opened.db" } },
            ownsCluster: true
        );
        var runner = new TaskRunner(node, NullLogger.Instance);
        var step = new TaskCompletionSource<NextStep>();
        using var stop = new CancellationTokenSource();
        var running = runner.RunAsync(
            s_hourly with
            {
                Step = _ => step.Task,
                FirstAfter = TimeSpan.Zero,
                StepMax = TimeSpan.Zero,
            },
            stop.Token
        );

        var findings = await TestCluster.UntilAsync(
            "it hangs",
            () => runner.Findings.ToList(),
            found => found.Count > 0
        );
        Assert.Contains("the background task test hangs", findings.Single().Text, StringComparison.Ordinal);
        Assert.NotNull(runner.Status.Single().RunningSince);
        step.SetResult(NextStep.AfterPeriod);

        await TestCluster.UntilAsync("it has ended", () => runner.Findings.ToList(), found => found.Count == 0);
        await stop.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => running);
    }

    /// <summary>A node with a star drains.</summary>
    [Theory]
    [InlineData("ann bob", "ann")]
    [InlineData("ann* bob* eve", "eve")]
    [InlineData("ann* bob*", "ann*")]
    [InlineData("", null)]
    public void The_first_node_that_does_not_drain_is_chosen(string nodes, string? chosen)
    {
        var candidates = nodes
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)
            .Select(name => new Incarnation
            {
                Id = 1,
                Name = name,
                Address = "",
                Uid = 2,
                DrainBy = name.EndsWith('*') ? DateTimeOffset.MaxValue : null,
            });

        Assert.Equal(chosen, TaskPlacement.Choose([.. candidates])?.Name);
    }

    [Theory]
    [InlineData(1, 0, 1)]
    [InlineData(3, 0, 4)]
    [InlineData(1, 7, 7)]
    [InlineData(int.MaxValue, 0, 10)]
    public void A_retry_waits_twice_as_long_as_the_last_and_no_shorter_than_its_step(
        int failures,
        int tookSeconds,
        int seconds
    ) =>
        Assert.Equal(
            seconds,
            TaskPacing.AfterFailure(s_hourly, failures, TimeSpan.FromSeconds(tookSeconds)).TotalSeconds
        );
}
