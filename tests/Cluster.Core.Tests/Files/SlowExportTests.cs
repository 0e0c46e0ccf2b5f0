using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Text.Json.Nodes;
using ActorCluster.Tests.Cli;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>Exports that take longer than a proxy waits.</summary>
public sealed class SlowExportTests(ITestOutputHelper output) : FolderSites(output)
{
    [Fact]
    public async Task An_export_is_not_silent_while_it_searches_the_events_of_others()
    {
        var site = await NewSite().StartAsync();
        await site.AskAsync(
            """
            WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 45000)
            INSERT INTO ac_journal(created, deleted, persistence_id, sequence_number, message, manifest)
            SELECT 1, 0, 'other', i, x'00', '' FROM n
            """
        );
        using var export = new SlowStream();

        await site.Node.Get<IUserData>().ExportAsync("ann", export);

        Assert.Equal(5, export.LengthsAtFlush.Count); // The profile, each slice, and the end of the messages.
        await using var zip = new ZipArchive(export);
        await using var messages = await zip.GetEntry("messages.json")!.OpenAsync();
        Assert.NotEmpty((await JsonNode.ParseAsync(messages))!.AsArray());
    }

    [Fact]
    public async Task An_export_that_is_broken_off_says_so_and_exits_with_1()
    {
        var folder = Directory.CreateDirectory(Share).FullName;
        var secret = Path.Combine(folder, "secret");
        await File.WriteAllTextAsync(secret, "the secret of the cluster");
        using var proxy = new TcpListener(IPAddress.Loopback, 0);
        proxy.Start();
        var tool = ToolTests.RunAsync([
            "user",
            "export",
            "ann",
            $"{folder}/ann.zip",
            "--url",
            $"{proxy.LocalEndpoint}",
            "--secret-file",
            secret,
            "--cluster",
            "c",
        ]);

        using var call = await proxy.AcceptSocketAsync();
        await call.ReceiveAsync(new byte[4_096]);
        await call.SendAsync(
            "HTTP/1.1 200 OK\r\nContent-Type: application/zip\r\nContent-Length: 9\r\n\r\nPK"u8.ToArray()
        );
        call.Shutdown(SocketShutdown.Send);

        var (code, said) = await tool;
        Assert.True(
            code == 1 && said.Contains("interrupted the download", StringComparison.Ordinal),
            $"{code}: {said}"
        );
        Assert.Equal([secret], Directory.GetFiles(folder));
    }

    /// <summary>Makes each of the journal's three slices take a second.</summary>
    private sealed class SlowStream : MemoryStream
    {
        public HashSet<long> LengthsAtFlush { get; } = [];

        public override Task FlushAsync(CancellationToken cancellationToken)
        {
            LengthsAtFlush.Add(Length);
            return Task.Delay(1_100, cancellationToken);
        }
    }
}
