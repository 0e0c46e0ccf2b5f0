using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Effects;
using ActorCluster.Entities;
using ActorCluster.Jobs;
using ActorCluster.Storage;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Persistence;
using ActorCluster.Tests.Shared;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Effects;

public sealed class SqliteWorkflowTests(ITestOutputHelper output) : WorkflowTests(output, null);

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresWorkflowTests(ITestOutputHelper output, PostgresWriterTests.Server server)
    : WorkflowTests(output, server.Postgres),
        IClassFixture<PostgresWriterTests.Server>;

/// <summary>What operators see of effects, jobs and outcomes, and what they may do with them.</summary>
public abstract class WorkflowTests(ITestOutputHelper output, PostgresServer? server) : AgentNodes(output, server)
{
    [Fact]
    public async Task A_job_whose_workflow_has_gone_on_is_retried_only_by_its_id_and_with_a_warning()
    {
        Rules = new AskingAgents();
        await StartAsync();
        var jobs = Node.Get<IJobs>();
        await SendAsync("a", new("", "job shout fail"));
        await DeliveredAsync();
        var answered = Guid.Parse((string)Store.Execute("SELECT id FROM ac_job")!);
        var plain = await jobs.SubmitAsync("shout", "fail");
        await jobs.WaitAsync(plain);

        Assert.Equal(
            [$"{plain}", $"{answered} Its workflow has gone on, or may have."],
            await Node.SeeAsync("jobs", "id note", "state=failed")
        );

        var all = await Node.TryAsync("retry", "kind=shout");

        Assert.Matches("^Failed jobs that are queued again: 1. Left out, because .*: 1\\.", all.Reason);
        Assert.Equal((1, 2), ((await jobs.WaitAsync(answered))!.Attempts, (await jobs.WaitAsync(plain))!.Attempts));
        Assert.DoesNotContain(
            "Warning",
            (await Node.TryAsync("retry", $"id={plain}")).Reason,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "Warning: Its workflow has gone on",
            (await Node.TryAsync("retry", $"id={answered}")).Reason,
            StringComparison.Ordinal
        );
        await Net.NotedAsync($"Job {answered} is queued again.");
        Assert.Equal(2, (await jobs.WaitAsync(answered))!.Attempts);
    }

    [Fact]
    public async Task A_job_whose_failure_a_rule_has_ignored_is_a_warning_and_so_is_its_retry()
    {
        Rules = new HopefulAgents();
        await StartAsync();
        await SendAsync("a", new("", "job shout fail"));
        await DeliveredAsync();
        var id = Guid.Parse((string)Store.Execute("SELECT id FROM ac_job")!);
        await using var connection = new StoreConnection(Node.Node.Store);
        Assert.Single(await connection.ReadAsync(db => new FailedJobs(connection.Store, db).WarningsAsync()));

        var all = await Node.TryAsync("retry", "kind=shout");
        await Node.Get<IJobs>().WaitAsync(id);
        var one = await Node.TryAsync("retry", $"id={id}");

        Assert.Matches("again: 1. Warning: entities have ignored the failure of 1, and will not learn", all.Reason);
        Assert.Matches("Warning: Its entity has ignored the failure, and will not learn", one.Reason);
    }

    [Theory]
    [InlineData("no rule", true)]
    [InlineData("ignores", true)]
    [InlineData("answers", false)]
    public async Task A_rejected_message_is_a_warning_unless_a_rule_takes_it_up(string rule, bool warns)
    {
        Rules = rule switch
        {
            "ignores" => new HopefulAgents(),
            "answers" => new AskingAgents(),
            _ => Rules,
        };
        await StartAsync();

        await SendAsync("a", new("", "room nowhere hello"));
        await DeliveredAsync();

        if (warns)
            await Net.NotedAsync("because that room does not exist");
        await TestCluster.UntilAsync(
            "the warnings are as expected",
            () => string.Concat(Node.Get<EffectsFeature>().Warnings.Select(warning => warning?.Subject)),
            subjects => subjects == (warns ? "agent to room" : "")
        );
    }

    [Fact]
    public async Task A_rejected_effect_of_a_transaction_is_a_warning()
    {
        await StartAsync();

        await CommitAsync(Effect.Send("agent", "b", new Say("no")));

        var warning = await TestCluster.UntilAsync(
            "the node warns",
            () => Node.Get<EffectsFeature>().Warnings.FirstOrDefault(w => w is not null),
            w => w is not null
        );
        Assert.Equal(("effects-dropped", "application to agent"), (warning!.Code, warning.Subject));
    }

    [Fact]
    public async Task One_trace_follows_a_transaction_through_effects_a_job_and_their_outcomes()
    {
        Rules = new AskingAgents();
        await StartAsync();
        var spans = new ConcurrentQueue<Activity>();
        using var request = new Activity("request") { ActivityTraceFlags = ActivityTraceFlags.Recorded };
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "ActorCluster",
            Sample = (ref options) =>
                options.TraceId == request.TraceId
                    ? ActivitySamplingResult.AllDataAndRecorded
                    : ActivitySamplingResult.None,
            ActivityStopped = spans.Enqueue,
        };
        request.Start();
        ActivitySource.AddActivityListener(listener);

        await CommitAsync(Effect.Send("agent", "a", new Say("", "agent b one", "job shout loud")));
        request.Stop();

        await TestCluster.UntilAsync(
            "the trace has three effects, the job, and a call for each of two commands and two outcomes",
            () =>
                spans
                    .Select(span => span.Kind == ActivityKind.Client ? "call" : span.DisplayName)
                    .CountBy(name => name)
                    .ToDictionary(),
            counts =>
                counts.GetValueOrDefault("process effect") >= 3
                && counts.ContainsKey("process shout")
                && counts.GetValueOrDefault("call") >= 4
        );
        Assert.All(spans, span => Assert.Equal(request.TraceId, span.TraceId));
    }

    private async Task CommitAsync(Effect effect)
    {
        await using var connection = Store.Open();
        await using var transaction = await connection.BeginTransactionAsync();
        await Node.Get<IEffects>().AddAsync(transaction, [effect]);
        await transaction.CommitAsync();
    }

    /// <summary>Reacts only to success.</summary>
    private sealed class HopefulAgents : Agents, IEntityRules<Agent, Say, Say>
    {
        public Say? OnOutcome(EffectOutcome outcome) => outcome.Rejection is null ? new("done") : null;
    }
}
