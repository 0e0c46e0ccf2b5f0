using System.Diagnostics;
using System.Runtime.Versioning;
using ActorCluster.Storage;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Storage;

public sealed class StoredDataSafetyTests(ITestOutputHelper output)
{
    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    [SupportedOSPlatform("linux")]
    public async Task Only_its_owner_can_read_a_new_database_and_an_erased_text_is_in_none_of_its_files()
    {
        await using var net = new TestNet(output);
        var folder = Path.Combine(Path.GetDirectoryName(net.Store)!, "new");
        var ann = net.Start("ann", Path.Combine(folder, "cluster.db"));
        await ann.ServesWithAsync();
        await ann.Rooms.JoinAsync("lobby", "eve");
        await ann.Rooms.SayAsync("lobby", "eve", "my diagnosis");
        Assert.NotEmpty(FilesWith("my diagnosis"));

        await ann.Get<IUserData>().EraseAsync("eve");

        Assert.Empty(FilesWith("my diagnosis"));
        Assert.Equal(
            ["700", "600", "600"],
            ((string[])["", "cluster.db", "cluster.db-wal"]).Select(name =>
                Convert.ToString((int)File.GetUnixFileMode(Path.Combine(folder, name)), 8)
            )
        );

        // Closing a file in this process would release the locks that SQLite holds on it.
        string FilesWith(string text)
        {
            using var grep = Process.Start(
                new ProcessStartInfo("grep", ["-rlF", text, folder]) { RedirectStandardOutput = true }
            )!;
            return grep.StandardOutput.ReadToEnd();
        }
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task Sessions_commit_durably_and_keep_a_choice_about_standbys()
    {
        using var server = new PostgresServer();
        foreach (var (given, used) in new[] { ("off", "on"), ("local", "local"), ("remote_apply", "remote_apply") })
        {
            server.Execute($"ALTER ROLE CURRENT_USER SET synchronous_commit = {given}");
            await using var db = await new StoreAddress(true, server.ConnectionString, "public").OpenAsync(
                SessionKind.Writer
            );

            Assert.Equal(used, await db.ScalarAsync("SHOW synchronous_commit"));
        }
    }
}
