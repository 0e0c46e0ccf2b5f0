using System.Text;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Import;
using ActorCluster.Lifecycle;
using ActorCluster.Tests.Cli;
using Akka.Hosting;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Tests.Import;

public sealed class ImportTests
{
    private const string Cam = "cam.ini",
        Balance = "loadbalance.xml";

    [Fact]
    public async Task The_tool_says_what_each_key_of_CAMServer_becomes()
    {
        var told = await ToolTests.JsonAsync("import", PathOf(Cam), "--node", "CAMSERVER2.example.com");
        Assert.Equal(
            [
                "Backup:Folder=/srv/cam",
                "Descriptions:camserver1=東京 1号機",
                "Descriptions:camserver2=大阪 予備 表",
                "Failover:Mode=PreferFirst",
                "Failover:Prefer=camserver2,camserver1",
                "Hosts=camserver1,camserver2",
                "Jobs:EnableLoadbalance=false",
                "Node:Clients=http://camserver2:8080",
                "Node:DisableLan=true",
                "Node:Link=camserver2:0",
                "Node:Name=camserver2",
            ],
            told["settings"]!.AsObject().Select(s => $"{s.Key["Cluster:".Length..]}={s.Value}")
        );
        Assert.Equal(
            ["cam.dbPassword", "(not shown)", "", "not one of CAMServer's cluster keys"],
            told["keys"]![5]!.AsObject().Select(field => $"{field.Value}")
        );
    }

    [Fact]
    public async Task The_tool_says_what_each_entry_of_Lobster_becomes()
    {
        var told = await ToolTests.JsonAsync("import", PathOf("factory.xml"), PathOf(Balance));
        Assert.Equal(
            [
                "Downing:Heartbeat=00:00:00.5000000",
                "Downing:HeartbeatPause=00:00:02",
                "Downing:SilentAfter=00:00:08",
                "Downing:StableAfter=00:00:03",
                "Downing:Strategy=keep-referee",
                "Downing:Strict=true",
                "Downing:Witnesses=http://127.0.0.1:1/",
                "Failover:AtShutdown=false",
                "Failover:Enabled=true",
                "Failover:Prefer=NC,WN1",
                "Hosts=WN1,NC",
                "Jobs:ControllerRequestSize=10",
                "Jobs:ControllerThreshold=5000",
                "Jobs:EnableLoadbalance=true",
                "Node:Link=lob1:2320",
                "Node:Mode=Controller",
                "Node:Name=NC",
                "Notify:Mail:Events=out,lost,link,failover,store,checker,schedule",
                "Notify:Mail:To=ops@example.com",
            ],
            told["settings"]!.AsObject().Select(s => $"{s.Key["Cluster:".Length..]}={s.Value}")
        );
        Assert.Equal(16, told["keys"]!.AsArray().Count);
        Assert.Contains("the defaults are minimums", $"{told["keys"]![0]!["why"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("東京 1号機;大阪 予備 表", 932)]
    [InlineData("ｻｰﾊﾞ1", 932)]
    [InlineData("server主;server副", 932)]
    [InlineData("東京", 65001)]
    [InlineData("東京一", 1200)]
    [InlineData("東京一", 1201)]
    [InlineData("Général;Gebäude", 28591)]
    [InlineData("Größe München", 28591)]
    [InlineData("Ann’s", 1252)]
    public void A_file_reads_the_same_however_it_was_saved(string words, int page)
    {
        var encoding = CodePagesEncodingProvider.Instance.GetEncoding(page) ?? Encoding.GetEncoding(page);
        foreach (var mark in new[] { [], encoding.GetPreamble() })
            Assert.Equal($"desc={words}\n", ForeignFile.Decode([.. mark, .. encoding.GetBytes($"desc={words}\r\n")]));
    }

    [Theory]
    [InlineData(
        Cam,
        "cam.clusterHosts=camserver1:8080;camserver2:8080",
        "[x]\n CAM.ClusterHosts = CamServer1\\:8080 ; \\\n camserver2:8080; # both",
        "Hosts=camserver1,camserver2"
    )]
    [InlineData(Cam, "東京 1号機", "\\u6771\\u4eac #1", "Descriptions:camserver1=東京 #1")]
    [InlineData(Cam, "東京 1号機", "Server # 1", "Descriptions:camserver1=Server # 1")]
    [InlineData(Cam, "DatePath=/srv/cam", @"DataPath=\\nas\users\", @"Backup:Folder=\\nas\users\")]
    [InlineData(Cam, "/srv/cam", @"D\:\\cam", @"Backup:Folder=D:\cam")]
    [InlineData(Cam, "=true", "＝ＦＡＬＳＥ", "Node:DisableLan=false")]
    [InlineData(Cam, "/srv/cam", "/srv/cam ; NAS", "Backup:Folder=/srv/cam")]
    [InlineData(Cam, "/srv/cam", "\"/srv/a #2\" #2024", "Backup:Folder=/srv/a #2")]
    [InlineData(
        Balance,
        "<Arg>WN1</Arg><Arg>lob2</Arg>",
        "<Set name='hostName'>h</Set><Set name='name'>WN0</Set></Call><Call name='other'>",
        "Hosts=WN0,NC"
    )]
    [InlineData(Balance, "<Arg>300</Arg>", "<arg> 2000 </arg>", "Downing:SilentAfter=00:00:12")]
    [InlineData(Balance, "http://127.0.0.1:1/<", "<", "Downing:Strategy=lease-majority")]
    [InlineData(Balance, "<?xml", "\n <?xml", "Hosts=WN1,NC")]
    public void What_people_type_is_understood(string file, string clean, string typed, string setting) =>
        Assert.Contains($"Cluster:{setting}", Changed(file, clean, typed).Settings.Select(s => $"{s.Key}={s.Value}"));

    [Theory]
    [InlineData(Cam, "Network=true", "Network true", "line 6, column 23: key=value is expected")]
    [InlineData(
        Cam,
        "Host=camserver2",
        "Host=camserver9",
        "line 5, column 1: cam.enabledSingleProcessingHost is 'camserver9', which is not in"
    )]
    [InlineData(Cam, "1:8080", "1:80800", "line 2, column 1: cam.clusterHosts has 'camserver1:80800'")]
    [InlineData(Cam, "2:8080", "2:8080 ; production", "line 2, column 1: cam.clusterHosts ends with 'production'")]
    [InlineData(Balance, "SLAVE", "master", "line 12, column 4: addNode makes NC MASTER, and WN1 is already")]
    [InlineData(Balance, "10</Set>", "10</Sat>", "line 6, column 41:")]
    [InlineData(Balance, "10</Set>", "&ten;</Set>", "line 6, column 38: Reference to undeclared entity")]
    [InlineData(Balance, "5000", "5 s", "line 7, column 4: controllerThreshold has '5 s'")]
    public void What_is_wrong_is_refused_with_line_and_column(string file, string clean, string typed, string why) =>
        Assert.StartsWith(
            $"{file}, {why}",
            Assert.Throws<ClusterStartException>(() => Changed(file, clean, typed)).Message,
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(Cam)]
    [InlineData(Balance)]
    public void A_damaged_file_is_read_or_refused_and_nothing_else(string file)
    {
        var (random, clean) = (new Random(15), File.ReadAllBytes(PathOf(file)));
        for (var i = 0; i < 2_000; i++)
        {
            var bytes = clean.ToList();
            bytes.RemoveRange(random.Next(clean.Length - 20), random.Next(20));
            bytes[random.Next(bytes.Count)] = i % 2 == 0 ? (byte)random.Next(256) : clean[random.Next(clean.Length)];
            var thrown = Record.Exception(() =>
                ImportResult.FromFiles([new ForeignFile(file, ForeignFile.Decode([.. bytes]))])
            );
            Assert.True(thrown is null or ClusterStartException, $"{i}: {thrown}");
        }
    }

    [Fact]
    public void A_comment_from_another_editor_garbles_nothing() =>
        Assert.EndsWith(
            "東京",
            ForeignFile.Decode([.. Encoding.Latin1.GetBytes(" ; Köln\n"), .. "desc=東京"u8]),
            StringComparison.Ordinal
        );

    [Fact]
    public void A_start_says_what_is_missing_and_the_section_comes_before_the_file()
    {
        Assert.Contains(
            "'cam9', is not one of the imported hosts: camserver1, camserver2",
            Refusal("Node:Name=cam9"),
            StringComparison.Ordinal
        );
        Assert.StartsWith(
            "Cluster:Store:Postgres is missing",
            Refusal("Node:Name=camserver1", "Store:Sqlite=x.db"),
            StringComparison.Ordinal
        );
        var options = Options("Node:Name=CamServer1", "Store:Postgres=Host=localhost", "Backup:Folder=/backups");
        Assert.Equal(
            ("camserver1", "http://camserver1:8080", "/backups"),
            (options.Node.Name, options.Node.Clients, options.Backup.Folder)
        );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public void A_file_without_an_end_is_refused() =>
        Assert.Contains("larger than 1 MB", Refusal("Import:FactoryXml=/dev/zero"), StringComparison.Ordinal);

    private static string Refusal(params string[] settings) =>
        Assert.Throws<ClusterStartException>(() => Options(settings)).Message;

    [Theory]
    [InlineData("genève", "gen_ve")]
    [InlineData("東京", "node-")]
    public void A_node_of_Lobster_is_found_and_shown_under_its_own_name(string name, string plain)
    {
        var imported = Changed(Balance, "<Arg>WN1</Arg>", $"<Arg>{name}</Arg>");
        var host = ImportedHost.Find(imported.Hosts, name.Normalize(NormalizationForm.FormD));
        Assert.StartsWith(plain, host?.Name, StringComparison.Ordinal);
        Assert.Equal(name, imported.Settings[$"Cluster:Descriptions:{host!.Name}"]);
    }

    [Fact]
    public void A_listed_standby_without_LAN_carries_video_within_its_network() =>
        Assert.True(
            Options("Node:Name=camserver2", "Store:Postgres=Host=localhost", $"Media:Janus={Environment.ProcessPath}")
                is { Node.DisableLan: true, Media.IsOn: true }
        );

    [Fact]
    public void One_description_for_several_hosts_describes_the_cluster_and_labels_no_host()
    {
        var settings = Changed(Cam, "東京 1号機;大阪 予備 表", "our two servers").Settings;

        Assert.Equal("our two servers", settings["Cluster:Description"]);
        Assert.DoesNotContain(settings.Keys, key => key.Contains("Descriptions", StringComparison.Ordinal));
    }

    [Fact]
    public Task The_tool_fails_on_what_a_node_would_miss() =>
        ToolFailsAsync("cam.clusterHost=a;b", "The key is called cam.clusterHosts");

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public Task The_tool_fails_on_what_a_node_would_refuse() =>
        ToolFailsAsync("cam.clusterHosts=a:8080\ncam.serverDatePath=\\\\disk\\data", "a Windows path");

    private static async Task ToolFailsAsync(string text, string told)
    {
        var folder = Directory.CreateTempSubdirectory("actorcluster-import-");
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, Cam), text);
        var (code, said) = await ToolTests.RunAsync("import", Path.Combine(folder.FullName, Cam));
        folder.Remove();
        Assert.NotEqual(0, code);
        Assert.Contains(told, said, StringComparison.Ordinal);
    }

    private static ClusterOptions Options(params string[] settings)
    {
        string[] all = [$"Import:CamIni={PathOf(Cam)}", "Secret=only for tests", .. settings];
        var section = new ConfigurationBuilder()
            .AddCommandLine([.. all.Select(s => $"Cluster:{s}")])
            .Build()
            .GetSection("Cluster");
        return ClusterNode
            .GetOrAdd(new AkkaConfigurationBuilder(new ServiceCollection(), "collab").WithClusterNode(section))
            .Get<OptionsFeature>()
            .Options;
    }

    private static ImportResult Changed(string file, string clean, string typed)
    {
        var text = File.ReadAllText(PathOf(file));
        Assert.Contains(clean, text, StringComparison.Ordinal);
        return ImportResult.FromFiles([new ForeignFile(file, text.Replace(clean, typed, StringComparison.Ordinal))]);
    }

    private static string PathOf(string file) => Path.Combine(AppContext.BaseDirectory, "Import", file);
}
