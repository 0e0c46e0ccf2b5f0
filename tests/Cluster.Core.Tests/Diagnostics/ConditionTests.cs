using System.Reflection;
using System.Text.Json.Nodes;
using ActorCluster.Diagnosis;
using ActorCluster.Events;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Notifications;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Notifications;
using ActorCluster.Tests.Shared;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Diagnostics;

public sealed class ConditionTests(ITestOutputHelper output) : IDisposable
{
    private const long Minute = 60_000;

    private static readonly string[] s_codes =
    [
        .. typeof(Codes)
            .GetFields(BindingFlags.Public | BindingFlags.Static)
            .Select(code => $"{code.GetValue(null)}")
            .Order(),
    ];

    private readonly Inbox _inbox = new();
    private volatile string[] _problems = [];

    public void Dispose() => _inbox.Dispose();

    [Fact]
    public Task Each_condition_is_mailed_once_when_it_opens_and_once_when_it_closes() => OpenAndCloseAllAsync(null);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task That_also_holds_on_PostgreSQL()
    {
        using var server = new PostgresServer();
        await OpenAndCloseAllAsync(server.ConnectionString);
    }

    [Fact]
    public void However_a_problem_flaps_it_is_told_at_most_twenty_times_a_day_and_its_end_is_told()
    {
        var found = new Condition(Finding.Warning(Codes.OneCopy, "text"), "ann");
        for (var seed = 0; seed < 200; seed++)
        {
            var random = new Random(seed);
            var longestPhase = (int)Math.Pow(2, random.Next(1, 14));
            Condition? known = null;
            var (told, isFound, phaseEnd) = (0, false, 0L);
            for (var now = Minute; now < 30 * 60 * Minute; now += 10_000)
            {
                if (now >= phaseEnd)
                    (isFound, phaseEnd) = (!isFound, now + (10_000L * random.Next(1, longestPhase)));
                var isThere = isFound && now < 24 * 60 * Minute;
                var next = Condition.Next(known, isThere ? found : null, now, watchedMs: now, quietMs: Minute);
                told += (next?.IsOpen ?? false) == (known?.IsOpen ?? false) ? 0 : 1;
                Assert.True(!isThere || next!.IsOpen, $"Seed {seed}");
                known = next;
            }

            Assert.True(told is >= 2 and <= 20 && told % 2 == 0, $"Seed {seed}: told {told} times");
        }
    }

    [Fact]
    public void A_node_that_has_just_begun_to_watch_closes_nothing()
    {
        var quiet = new Condition(Finding.Warning(Codes.OneCopy, "text"), "ann") { OpenedAt = 1, QuietSince = 2 };

        Assert.True(Condition.Next(quiet, null, 100 * Minute, watchedMs: Minute - 1, Minute)!.IsOpen);
        Assert.False(Condition.Next(quiet, null, 100 * Minute, watchedMs: Minute, Minute)!.IsOpen);
    }

    [Fact]
    public async Task A_mail_is_named_after_its_worst_event()
    {
        _inbox.OpenMail();
        ClusterEvent[] events =
        [
            ClusterEvent.New(ClusterEvent.Joined, "ann", "joined"),
            ClusterEvent.New(ClusterEvent.Condition, "ann", "over") with
            {
                Inputs = "damaged fault closed",
            },
            ClusterEvent.New(ClusterEvent.Lost, "bob", "lost"),
            ClusterEvent.New(ClusterEvent.Condition, "ann", "warns") with
            {
                Inputs = "one-copy warning open",
            },
        ];

        await new MailChannel(new() { To = "ops@example.com", Server = _inbox.MailServer }).SendAsync(
            "id",
            events,
            default
        );

        Assert.Equal("[ActorCluster] lost (and 3 more)", Assert.Single(_inbox.Mails).Subject);
    }

    [Fact]
    public async Task A_cluster_that_has_never_had_a_backup_is_a_condition_until_an_operator_turns_that_off()
    {
        TimeSpan? maxAge = null;
        await using var net = new TestNet(output)
        {
            Times = times => times with { DiagnosticsInterval = TimeSpan.FromSeconds(0.2) },
            Settings = (_, options) => options.Backup.MaxAge = maxAge,
        };
        var ann = (await net.StartInOrderAsync("ann"))[0];
        using var store = new Storage.TestStore(ann.Node.Store);

        store.Execute("UPDATE ac_migration SET applied_at = applied_at - 3600000");

        await ann.ShowsAsync("conditions", "code text", "backup-old No backup has been made");
        await ann.StopAsync();
        maxAge = TimeSpan.Zero;
        ann = (await net.StartInOrderAsync("ann"))[0];
        await TestCluster.UntilAsync<List<string>>(
            "the condition is closed",
            () => ann.SeeAsync("conditions", "code"),
            codes => codes is []
        );
    }

    [Theory]
    [InlineData(null, "backup-unhosted")]
    [InlineData(1, "backup-old")]
    public async Task Backups_that_have_stopped_are_a_condition(int? maxAgeSeconds, string code)
    {
        await using var net = new TestNet(output)
        {
            Times = times => times with { DiagnosticsInterval = TimeSpan.FromSeconds(0.2) },
            Settings = (name, options) =>
            {
                options.Backup.Folder = name == "bob" ? Path.Combine(options.Data, "backups") : "";
                options.Backup.MaxAge = maxAgeSeconds is { } seconds ? TimeSpan.FromSeconds(seconds) : null;
            },
        };
        var nodes = await net.StartInOrderAsync("ann", "bob");
        await nodes[0].ShowsAsync("controllers", "name node", "backup bob");

        await nodes[1].StopAsync();

        await nodes[0].ShowsAsync("conditions", "severity code", $"warning {code}");
        Assert.Contains("ann up", await nodes[0].SeeAsync("nodes", "name health"));
        await nodes[0].ShowsAsync("events", "kind text", $"condition Warning {code}: ");
        await TestCluster.UntilAsync(
            "the tool's check has it, once bob's only backup is too old",
            async () => (await ToolTests.JsonAsync("check", "--store", net.Store))["warnings"]!.AsArray(),
            warnings => warnings.Any(warning => $"{warning!["kind"]} {warning["code"]}" == $"settings {code}")
        );
    }

    [Fact]
    public async Task The_end_of_an_outage_is_told_by_the_next_run_of_a_node_that_has_ended_meanwhile()
    {
        await using var net = NewNet("store");
        var ann = (await net.StartInOrderAsync("ann"))[0];
        ann.CutStore();
        await MailedAsync("The database is unavailable to ann");

        await ann.CrashAsync();
        await net.Start("ann").ServesWithAsync();

        await MailedAsync("The database is available to ann again");
    }

    private TestNet NewNet(string kinds, string? postgres = null)
    {
        _inbox.OpenMail();
        return new TestNet(output)
        {
            Times = times => times with { DiagnosticsInterval = TimeSpan.FromSeconds(0.5) },
            With = akka => ClusterNode.Find(akka)!.Add(new Problems(() => _problems)),
            Settings = (_, options) =>
            {
                options.Store = postgres is null ? options.Store : new() { Postgres = postgres };
                options.Notify = new()
                {
                    Gather = TimeSpan.FromSeconds(0.2),
                    Pause = TimeSpan.FromSeconds(1),
                    Mail =
                    {
                        To = "ops@example.com",
                        Server = _inbox.MailServer,
                        Events = kinds,
                    },
                    Webhook =
                    {
                        Url = _inbox.Url,
                        Secret = "a secret of its own",
                        Events = kinds,
                    },
                };
            },
        };
    }

    private async Task OpenAndCloseAllAsync(string? postgres)
    {
        // The test's PostgreSQL runs without fsync, so that condition never closes.
        var codes = s_codes.Where(code => postgres is null || code != Codes.DatabaseUnsafe).ToArray();
        await using var net = NewNet("condition", postgres);
        var nodes = await net.StartInOrderAsync("ann", "bob");

        _problems = codes;
        await UntilToldAsync("open");
        await nodes[0].StopAsync(); // It has run the controller, and has watched the conditions.
        await nodes[1].StopAsync();
        nodes = await net.StartInOrderAsync("bob", "ann");
        await nodes[0].StopAsync();
        await nodes[1].ShowsAsync("conditions", "code nodes", $"{Codes.OneCopy} ann");
        _problems = [];
        await nodes[1].ShowsAsync("conditions", "code note", $"{Codes.OneCopy} No node finds it now");
        await UntilToldAsync("closed");

        Assert.Equal(codes, Told("open"));
        Assert.All(codes, code =>
        {
            Assert.InRange(Mailed($"Warning {code}: "), 1, 2);
            Assert.InRange(Mailed($"Closed {code}, "), 1, 2);
        });

        Task UntilToldAsync(string state) =>
            TestCluster.UntilAsync(
                $"each is posted once as {state}, and mailed",
                () =>
                    (
                        from code in codes
                        let posts = Told(state).Count(told => told == code)
                        let mails = Mailed(state == "open" ? $"Warning {code}: " : $"Closed {code}, ")
                        where posts != 1 || mails == 0
                        select $"{code}: {posts} posts, {mails} mails"
                    ).ToList(),
                others => others.Count == 0
            );

        List<string> Told(string state) =>
            [
                .. _inbox
                    .Posts.SelectMany(post => JsonNode.Parse(post.Body)!["events"]!.AsArray())
                    .DistinctBy(e => $"{e!["id"]}")
                    .Where(e => $"{e!["state"]}" == state)
                    .Select(e => $"{e!["code"]}")
                    .Where(codes.Contains)
                    .Order(),
            ];
    }

    private int Mailed(string text) =>
        _inbox.Mails.Count(mail => mail.TextBody!.Contains(text, StringComparison.Ordinal));

    private Task MailedAsync(string text) => TestCluster.UntilAsync($"a mail says: {text}", () => Mailed(text) > 0);

    private sealed class Problems(Func<string[]> codes) : NodeFeature
    {
        public override IEnumerable<Finding?> Warnings =>
            codes().Select(code => Finding.Warning(code, $"It is {code}."));
    }
}
