using System.Diagnostics;
using ActorCluster.Admin;
using ActorCluster.Common;
using ActorCluster.Hooks;
using ActorCluster.Hosting;
using ActorCluster.Tests.Admin;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Hooks;

public sealed class HookTests(ITestOutputHelper output) : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actorcluster-hooks-").FullName;

    private string Noted => string.Join(", ", File.ReadAllLines($"{_folder}/notes"));

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task Checkers_empty_a_node_or_have_it_leave_until_they_pass_and_hooks_run_in_order()
    {
        await using var net = new TestNet(output)
        {
            Settings = (name, options) =>
            {
                options.Hooks = new()
                {
                    NodeStart = Note("starts"),
                    NodeStop = Note("stops"),
                    ControllerStart = Note("leads"),
                    ControllerStop = Note("yields", after: "0.5"),
                };
                foreach (var deed in new[] { CheckerDeed.Drain, CheckerDeed.Leave })
                    options.Checkers[$"{deed}"] = new()
                    {
                        Run = ["/usr/bin/test", "!", "-e", $"{_folder}/{name}-{deed}"],
                        Every = TimeSpan.FromSeconds(0.2),
                        Times = 2,
                        Does = deed,
                    };
            },
        };
        var ann = (await net.StartInOrderAsync("ann"))[0];
        await TestNet.UntilAsync("ann leads", () => Noted, noted => noted == "ann starts, ann leads1");
        var bob = (await net.StartInOrderAsync("bob"))[0];

        File.WriteAllText($"{_folder}/ann-Drain", "");
        await bob.ShowsAsync("nodes", "name drains", "ann by a checker");
        await bob.ShowsAsync("events", "text", "The checker Drain on ann fails: test exited with code 1");
        await TestNet.UntilAsync(
            "bob leads",
            () => Noted,
            noted => noted.EndsWith("bob starts, ann yields1, bob leads2", StringComparison.Ordinal)
        );
        Assert.StartsWith(
            "A checker is draining ann",
            (await bob.TryAsync("undrain", "node=ann")).Reason,
            StringComparison.Ordinal
        );
        File.Delete($"{_folder}/ann-Drain");
        await TestNet.UntilAsync("ann takes her share", () => !ann.Get<IGatewayNode>().IsDraining);

        File.WriteAllText($"{_folder}/ann-Leave", "");
        await net.NotedAsync("Startup is waiting: The checker Leave on ann fails");
        await bob.ServesWithAsync();
        File.Delete($"{_folder}/ann-Leave");
        await TestNet.ServeAsync(ann, bob);
        Assert.EndsWith("bob leads2, ann stops, ann starts", Noted, StringComparison.Ordinal);
        await bob.ShowsAsync("events", "text", "The checker Leave on ann passes again");

        Assert.Equal(ExitCodes.Rejected, await net.Start("bob").Ended);
        Assert.DoesNotContain("bob stops", Noted, StringComparison.Ordinal);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task The_controller_leaves_a_node_whose_start_fails_and_the_last_node_drains_no_more()
    {
        await using var net = new TestNet(output)
        {
            Settings = (name, options) =>
            {
                options.Hooks.ControllerStart = [name == "ann" ? "/bin/false" : "/bin/true"];
                options.Failover.Enabled = false;
                if (name == "bob")
                    options.Checkers["c"] = new()
                    {
                        Run = ["/bin/false"],
                        Every = TimeSpan.FromHours(1),
                        Does = CheckerDeed.Drain,
                    };
            },
        };
        var nodes = await net.StartInOrderAsync("ann", "bob");
        await nodes[1].ShowsAsync("nodes", "name drains", "bob by a checker");
        await nodes[1].ShowsAsync("controllers", "node", "bob");
        await nodes[1].ShowsAsync("events", "text", "Cluster:Hooks:ControllerStart fails on ann");
        await nodes[0].CrashAsync();
        await TestNet.UntilAsync(
            "bob takes his share",
            () => nodes[1].Status.Members.Single(m => m.Name == "bob").EmptyBy,
            found => found is null
        );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task The_next_controller_waits_for_the_slow_hook_of_a_node_that_stops()
    {
        await using var net = new TestNet(output)
        {
            Settings = (name, options) =>
                options.Hooks = new()
                {
                    ControllerStart = Note("leads"),
                    ControllerStop = Note("yields", after: name == "ann" ? "17" : "0"), // Longer than other work is waited for, and a term lasts.
                    Timeout = TimeSpan.FromMinutes(1),
                },
        };
        Assert.Equal(0, await (await net.StartInOrderAsync("ann", "bob"))[0].StopAsync());
        await TestNet.UntilAsync(
            "one after the other",
            () => Noted,
            noted => noted == "ann leads1, ann yields1, bob leads2"
        );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task A_start_whose_hook_hangs_is_refused_and_followed_by_its_stop()
    {
        await using var net = new TestNet(output)
        {
            Settings = (_, options) =>
                options.Hooks = new()
                {
                    NodeStart = Note("starts", after: "60"),
                    NodeStop = Note("stops"),
                    Timeout = TimeSpan.FromSeconds(2),
                },
        };
        Assert.Equal(ExitCodes.Rejected, await net.Start("ann").Ended);
        await net.NotedAsync("Cluster:Hooks:NodeStart has failed: sh did not end within");
        Assert.Equal("ann stops", Noted);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task A_script_gets_its_arguments_as_they_are_and_none_of_the_nodes_variables()
    {
        var script = new ScriptRunner("ann", TimeSpan.FromSeconds(10));
        Environment.SetEnvironmentVariable("HOOK_TESTS_SECRET", "x");
        Assert.Null(await script.RunAsync(Note("$(id); \"a b\" *")));
        Assert.Equal("ann $(id); \"a b\" *", Noted);
        Assert.Equal("printenv exited with code 1", await script.RunAsync(["/usr/bin/printenv", "HOOK_TESTS_SECRET"]));
    }

    [Fact]
    public async Task Process_disk_and_store_are_looked_at()
    {
        using var self = Process.GetCurrentProcess();
        Assert.Null(await LookAsync(new() { Process = self.ProcessName }));
        Assert.Equal("no process nobody-has is running", await LookAsync(new() { Process = "nobody-has" }));
        Assert.Null(await LookAsync(new() { Disk = _folder, FreeMegabytes = 1 }));
        Assert.EndsWith(
            "MB free",
            await LookAsync(new() { Disk = _folder, FreeMegabytes = long.MaxValue }),
            StringComparison.Ordinal
        );
        Assert.Contains("unable to open", await LookAsync(new() { Store = true }), StringComparison.Ordinal);

        Task<string?> LookAsync(CheckerOptions options) => NewChecker(options).CheckAsync(default);
    }

    [Theory]
    [InlineData("xx.xx", "     ")]
    [InlineData("xxxx..x...", "  !      !")]
    public void Three_looks_on_end_change_what_a_checker_says(string looks, string changes)
    {
        var checker = NewChecker(new());
        Assert.Equal(
            changes,
            string.Concat(looks.Select(look => checker.Record(look == 'x' ? "bad" : null) ? '!' : ' '))
        );
    }

    private Checker NewChecker(CheckerOptions options) =>
        new(
            "c",
            options,
            new ScriptRunner("ann", TimeSpan.FromSeconds(10)),
            new(false, $"Data Source={_folder}/gone/store.db", "")
        );

    private string[] Note(string what, string after = "0") =>
        ["/bin/sh", "-c", $"sleep {after}; echo \"$ACTORCLUSTER_NODE $0$ACTORCLUSTER_TERM\" >> {_folder}/notes", what];
}
