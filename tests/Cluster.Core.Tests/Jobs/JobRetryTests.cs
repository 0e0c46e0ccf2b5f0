using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Admin;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Storage;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Jobs;

public sealed class JobRetryTests(ITestOutputHelper output)
{
    /// <summary>The options that docs/jobs.md shows.</summary>
    private static readonly JobKindOptions s_patient = new()
    {
        Attempts = 100,
        Backoff = TimeSpan.FromSeconds(5),
        BackoffMax = TimeSpan.FromMinutes(5),
    };

    private readonly Provider _provider = new();

    [Theory]
    [InlineData("Backoff", "0", "Cluster:JobKinds:mail:Backoff is 00:00:00; give 1s to 24h.")]
    [InlineData("Backoff", "365 days", "Cluster:JobKinds:mail:Backoff is 365.00:00:00; give 1s to 24h.")]
    [InlineData("Attempts", "0", "Cluster:JobKinds:mail:Attempts is 0; give 1 to 1000.")]
    [InlineData("Timeout", "48:00:00", "would be read as 48 days")]
    [InlineData("Timeout", " 2 Min ", null)]
    public void A_setting_is_read_as_typed_or_rejected_in_one_line(string key, string value, string? error)
    {
        var options = new ClusterOptions();
        var errors = ClusterOptionsBinder
            .Bind(options, [KeyValuePair.Create($"Cluster:JobKinds:mail:{key}", value)])
            .AddRange(options.JobKinds["MAIL"].Validate("mail"));

        Assert.Contains(
            error ?? "00:02:00",
            error is null ? $"{options.JobKinds["mail"].Timeout}" : Assert.Single(errors),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("0 0 9 * * 1-5", true)]
    [InlineData("0 30 23 ? * 6#3", true)]
    [InlineData("0 30 23 ? * 6L", true)]
    [InlineData("0 0 9 ? * MON-FRI", false)]
    [InlineData("0 0 9 ? * FRI#2", false)]
    [InlineData("0 0 9 ? * FRIL", false)]
    [InlineData("0 0 9 1 * ? 2099", false)]
    public void Numbered_weekdays_are_rejected_because_Unix_counts_them_differently(string cron, bool isRejected)
    {
        var error = Calendar.Validate(cron, DateTimeOffset.UtcNow);

        Assert.Equal(isRejected, error is not null);
        Assert.Contains("MON-FRI", error ?? "MON-FRI", StringComparison.Ordinal);
    }

    [Fact]
    public async Task Failures_are_logged_with_their_cause_are_a_condition_and_are_retried_by_kind()
    {
        await using var net = NewNet(s_patient, configured: new() { Attempts = 2, Backoff = TimeSpan.FromSeconds(1) });
        var ann = (await net.StartInOrderAsync("ann"))[0];
        var jobs = ann.Get<IJobs>();
        _provider.IsAway = true;

        var failed = await Task.WhenAll(
            ((string[])["one", "two", "invalid"]).Select(async input =>
                await jobs.WaitAsync(await jobs.SubmitAsync("mail", input))
            )
        );

        const string Cause = "InvalidOperationException: See the inner exception. ---> IOException: Connection refused";
        Assert.Equal(
            [$"2 {Cause}", $"2 {Cause}", "1 PermanentJobException: No such address."],
            failed.Select(job => $"{job!.Attempts} {job.Error}")
        );
        await net.NotedAsync($"Attempt 1 of job mail {failed[0]!.Id} has failed, and is repeated in 00:00:01: {Cause}");
        await ann.ShowsAsync("conditions", "code text", "jobs-failed Jobs of the kind mail");
        Assert.Equal(["invalid"], await ann.SeeAsync("jobs", "input", $"id={failed[2]!.Id}"));
        Assert.Equal(3, (await ann.SeeAsync("jobs", "id", "state=failed", "kind=Mail")).Count);
        Assert.Empty(await ann.SeeAsync("jobs", "id", "kind=other"));
        Assert.Equal(3, (await ann.SeeAsync("jobs", "id", "limit=3")).Count);

        _provider.IsAway = false;
        Assert.Equal("Failed jobs that are queued again: 3.", (await ann.TryAsync("retry", "kind= Mail")).Reason);
        await Task.WhenAll(failed.Select(job => jobs.WaitAsync(job!.Id)));
        Assert.Equal(["one", "two"], _provider.Sent.Order());
        await ann.DoAsync("dismiss", "kind=mail");
        await TestCluster.UntilAsync("nothing is left to warn of", () => ann.Status.Findings.IsEmpty);
        Assert.False((await ann.TryAsync("retry", "kind=mail")).Done);
    }

    [Fact]
    public async Task A_delayed_job_waits_also_through_a_restart()
    {
        await using var net = NewNet(s_patient);
        var ann = (await net.StartInOrderAsync("ann"))[0];
        var delayed = ann.Get<IDelayedJobs>();
        var late = await delayed.SubmitAfterAsync(TimeSpan.FromDays(300), "mail", "late");
        var before = DateTimeOffset.UtcNow;
        var soon = Guid.Parse((await ann.TryAsync("submit", "kind=mail", "input=soon", "delay=2s")).Reason);
        var past = await Assert.ThrowsAsync<ArgumentException>(() =>
            delayed.SubmitAfterAsync(TimeSpan.FromMinutes(-5), "mail")
        );
        Assert.Equal("The delay is -00:05:00; give 0 to start at once, or up to 366 days.", past.Message);

        await ann.StopAsync();
        ann = (await net.StartInOrderAsync("ann"))[0];
        var jobs = ann.Get<IJobs>();

        Assert.InRange(
            (await jobs.WaitAsync(soon))!.Since - before,
            TimeSpan.FromSeconds(1.99),
            TimeSpan.FromMinutes(1)
        );
        Assert.Equal(JobState.Queued, (await jobs.FindAsync(late))!.State);
        Assert.Equal(["soon"], _provider.Sent);
        Assert.Equal(["It waits until the time shown."], await ann.SeeAsync("jobs", "note", "state=queued"));
        Assert.Contains(
            "Nothing was retried",
            (await ann.TryAsync("retry", $"id={late}")).Reason,
            StringComparison.Ordinal
        );
        await using var connection = new StoreConnection(ann.Node.Store);
        Assert.Equal(1, await connection.ReadAsync(db => new JobTable(connection.Store, db).CountDelayedAsync()));
    }

    [Fact]
    public async Task A_job_that_keeps_failing_is_a_condition_and_is_listed_before_the_delayed_ones()
    {
        await using var net = NewNet(new() { Attempts = 100, BackoffMax = TimeSpan.FromSeconds(1) });
        var ann = (await net.StartInOrderAsync("ann"))[0];
        _provider.IsAway = true;
        await ann.Get<IDelayedJobs>().SubmitAfterAsync(TimeSpan.FromDays(1), "mail");
        var id = await ann.Get<IJobs>().SubmitAsync("mail");

        await ann.ShowsAsync("conditions", "code text", "jobs-failing Jobs of the kind mail keep failing");

        await TestCluster.UntilAsync<List<string>>(
            "it is listed first",
            () => ann.SeeAsync("jobs", "id", "state=queued", "kind=mail"),
            ids => ids is [var first, _] && first == $"{id}"
        );
        _provider.IsAway = false;
        await TestCluster.UntilAsync("nothing is left to warn of", () => ann.Status.Findings.IsEmpty);
    }

    [Fact]
    public async Task By_default_a_job_outlasts_three_failures_and_who_stops_waiting_learns_the_last_error()
    {
        await using var net = NewNet(new() { BackoffMax = TimeSpan.FromSeconds(1) });
        var jobs = (await net.StartInOrderAsync("ann"))[0].Get<IJobs>();
        _provider.IsAway = true;
        var id = await jobs.SubmitAsync("mail", "one");
        using var patience = new CancellationTokenSource();
        var waiting = jobs.WaitAsync(id, patience.Token);
        await TestCluster.UntilAsync<Job?>(
            "it has failed four times, or for good",
            () => jobs.FindAsync(id),
            job => job is { Attempts: > 4 } or { HasEnded: true }
        );

        await patience.CancelAsync();
        _provider.IsAway = false;

        var cancelled = await Assert.ThrowsAnyAsync<OperationCanceledException>(() => waiting);
        Assert.EndsWith("IOException: Connection refused", cancelled.Message, StringComparison.Ordinal);
        Assert.Equal(JobState.Done, (await jobs.WaitAsync(id))!.State);
    }

    [Fact]
    public async Task A_kind_with_a_hyphen_is_configured_by_a_valid_name_of_a_variable()
    {
        await using var net = new TestNet(output)
        {
            With = akka => akka.WithJob<Mail>("send-mail"),
            Services = (_, services) => services.AddSingleton(_provider),
            Settings = (_, options) => options.JobKinds["SEND_MAIL"] = new() { Attempts = 1 },
        };
        var jobs = (await net.StartInOrderAsync("ann"))[0].Get<IJobs>();
        _provider.IsAway = true;

        Assert.Equal(1, (await jobs.WaitAsync(await jobs.SubmitAsync("send-mail")))!.Attempts);
        Assert.DoesNotContain(net.Notes, note => note.Contains("has no effect", StringComparison.Ordinal));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    [Trait("Duration", "long")]
    public async Task A_thousand_jobs_outlast_a_provider_that_is_away_for_ten_minutes()
    {
        using var server = new PostgresServer();
        await using var net = NewNet(s_patient);
        var ann = net.Start("ann", server.ConnectionString);
        await ann.ServesWithAsync();
        var jobs = ann.Get<IJobs>();
        _provider.IsAway = true;
        var watch = Stopwatch.StartNew();
        var ids = await Task.WhenAll(Enumerable.Range(0, 1_000).Select(i => jobs.SubmitAsync("mail", $"{i}")));

        await Task.Delay(TimeSpan.FromMinutes(10));
        _provider.IsAway = false;

        foreach (var id in ids)
            Assert.Equal(JobState.Done, (await jobs.WaitAsync(id))!.State);
        Assert.Equal((1_000, 1_000), (_provider.Sent.Count, _provider.Sent.Distinct().Count()));
        output.WriteLine($"All 1,000 were done after {watch.Elapsed.TotalSeconds:0} s.");
    }

    [Fact]
    [Trait("Duration", "long")] // A condition closes a minute after its cause.
    public async Task By_default_jobs_outlast_an_hour_without_their_provider_and_the_operator_is_told_twice()
    {
        await using var net = new TestNet(output)
        {
            With = akka => akka.WithJob<Mail>("mail"),
            Services = (_, services) => services.AddSingleton(_provider),
        };
        var ann = (await net.StartInOrderAsync("ann"))[0];
        using var store = new Storage.TestStore(ann.Node.Store);
        var jobs = ann.Get<IJobs>();
        _provider.IsAway = true;
        var ids = await Task.WhenAll(Enumerable.Range(0, 100).Select(i => jobs.SubmitAsync("mail", $"{i}")));

        // Each real second stands for a minute: the jobs are due that much sooner.
        for (var minute = 0; minute < 60 || _provider.Sent.Count < ids.Length; minute++)
        {
            Assert.InRange(minute, 0, 90);
            _provider.IsAway = minute < 60;
            store.Execute("UPDATE ac_job SET since = since - 59000 WHERE state = 'Queued'");
            await Task.Delay(TimeSpan.FromSeconds(1));
        }

        foreach (var id in ids)
            Assert.Equal(JobState.Done, (await jobs.WaitAsync(id))!.State);
        const string Open = "SELECT count(*) FROM ac_condition WHERE closed_at = 0";
        await TestCluster.UntilAsync(
            "it closes",
            () => store.Execute(Open),
            open => open is 0L,
            TimeSpan.FromMinutes(3)
        );
        var events = (await ann.Get<IOperator>().ViewAsync("events", AdminArguments.Empty))["events"]!.AsArray();
        output.WriteLine($"{events}");
        Assert.Equal(
            ["Closed jobs-failing", "Warning jobs-failing"],
            events.Where(row => $"{row!["kind"]}" == "condition").Select(row => $"{row!["text"]}".Split(':', ',')[0])
        );
    }

    private TestNet NewNet(JobKindOptions coded, JobKindOptions? configured = null) =>
        new(output)
        {
            Times = times => times with { DiagnosticsInterval = TimeSpan.FromSeconds(0.3) },
            With = akka => akka.WithRetriedJob<Mail>(coded),
            Services = (_, services) => services.AddSingleton(_provider),
            Settings = (_, options) => options.JobKinds["Mail"] = configured ?? new(),
        };

    internal sealed class Provider
    {
        public bool IsAway { get; set; }

        public ConcurrentQueue<string> Sent { get; } = [];
    }

    internal sealed class Mail(Provider provider) : IJob
    {
        public Task<string> RunAsync(JobRun run, CancellationToken stop)
        {
            if (run.Input == "invalid")
                throw new PermanentJobException("No such address.");
            if (provider.IsAway)
                throw new InvalidOperationException(
                    "See the inner exception.",
                    new FormatException("Not this.", new IOException("Connection refused"))
                );
            provider.Sent.Enqueue(run.Input);
            return Task.FromResult("");
        }
    }
}
