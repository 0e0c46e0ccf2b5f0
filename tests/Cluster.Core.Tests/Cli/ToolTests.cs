using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Cli;
using ActorCluster.Common;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Storage;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Cli;

public sealed class ToolTests(ITestOutputHelper output)
{
    [Fact]
    public async Task Explain_flags_the_cuts_that_stop_everybody_and_recommends()
    {
        var told = await JsonAsync("explain", "--nodes", "4", "--resolver", "static-quorum");
        Assert.Equal(10, told["cuts"]!.AsArray().Count(cut => (string?)cut!["flag"] == "stops everybody"));
        Assert.Equal("keep-majority", (string?)told["recommendation"]);
    }

    [Theory]
    [InlineData("explain --nodes 20", "--nodes is 20; give 2 to 7.")]
    [InlineData("explain --resolver static-quorum --quorum 4", "QuorumSize is 4; give 1 to 3")]
    [InlineData("explain --nodes three", "three")]
    [InlineData("jobs submit announce --typo", "--typo is not a flag of this command")]
    [InlineData("nodes --secret-file nowhere", "nowhere cannot be read")]
    [InlineData("check --store sqlite:nowhere.db", "nowhere.db cannot be read")]
    [InlineData("check --store Host=db;Password=secret", "specify the database as sqlite:FILE")]
    public async Task What_cannot_be_is_refused_in_one_line(string words, string why)
    {
        var (code, said) = await RunAsync(words.Split(' '));
        Assert.Equal(ExitCodes.Rejected, code);
        Assert.Contains(why, Assert.Single(said.TrimEnd().Split('\n')), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Status_tells_who_runs_and_check_finds_a_hole_and_a_copy_without_keys()
    {
        await using var net = new TestNet(output);
        var ann = (await net.StartInOrderAsync("ann"))[0];
        foreach (var user in new[] { "eve", "fay", "gus" })
            await ann.Rooms.JoinAsync("[red]raku", user);
        Assert.Equal("up", (string?)(await JsonAsync("status", "--store", net.Store))["members"]![0]!["status"]);
        Assert.DoesNotContain(
            "actorcluster:",
            (await RunAsync("status", "--store", net.Store)).Said,
            StringComparison.Ordinal
        );
        Assert.Equal((0, "clean: 3 events read\n"), await RunAsync("check", "--store", $" SQLite: {net.Store}"));
        Assert.Equal(3, (int?)(await JsonAsync("check", "--store", net.Store))["journalRows"]);

        await ann.CrashAsync();
        using var store = new TestStore(ann.Node.Store);
        store.Execute(
            """
            PRAGMA legacy_alter_table = ON;
            CREATE TABLE copy AS SELECT * FROM ac_journal WHERE sequence_number <> 2; DROP TABLE ac_journal; ALTER TABLE copy RENAME TO ac_journal;
            UPDATE ac_journal SET persistence_id = persistence_id || char(27) || '[2J'
            """
        );

        var (noneUp, status) = await RunAsync("status", "--store", net.Store, "--json");
        Assert.Equal(1, noneUp);
        var member = JsonNode.Parse(status)!["members"]![0]!;
        Assert.Equal("gone", (string?)member["status"]);
        Assert.Contains("actorcluster:pins", (string?)member["roles"], StringComparison.Ordinal);
        Assert.All(["name", "inc", "link", "clients", "downReason"], released => Assert.NotNull(member[released]));
        var (code, said) = await RunAsync("check", "--store", net.Store);
        Assert.Equal(1, code);
        Assert.Matches(
            @"ac_journal has no unique key.*\n.*room/\[red]raku \[2J has lost events: there are 2 from 1 to 3",
            said
        );
    }

    [Fact]
    public async Task Output_that_cannot_be_written_is_one_line_and_a_true_exit_code()
    {
        using var error = new StringWriter();

        Assert.Equal(1, await Tool.RunAsync(["version"], new FullDisk(), error));
        Assert.Equal(ExitCodes.Rejected, await Tool.RunAsync(["--typo"], new FullDisk(), new FullDisk()));

        Assert.Contains("No space left", error.ToString(), StringComparison.Ordinal);
    }

    internal static async Task<(int Code, string Said)> RunAsync(params string[] words)
    {
        using var said = new StringWriter { NewLine = "\n" };
        return (await Tool.RunAsync(words, said, said), said.ToString());
    }

    internal static async Task<JsonNode> JsonAsync(params string[] words)
    {
        using StringWriter output = new(),
            error = new();
        var code = await Tool.RunAsync([.. words, "--json"], output, error);
        Assert.True(code == 0, $"{output}{error}");
        return JsonNode.Parse(output.ToString())!;
    }

    private sealed class FullDisk : TextWriter
    {
        public override Encoding Encoding => Encoding.UTF8;

        public override void Write(char value) => throw new IOException("No space left on device");
    }
}
