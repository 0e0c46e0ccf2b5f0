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
                "Notify:Mail:Events=out,lost,failover,store,schedule,condition",
                "Notify:Mail:To=ops@example.com",
            ],
            told["settings"]!.AsObject().Select(s => $"{s.Key["Cluster:".Length..]}={s.Value}")
        );
        Assert.Equal(16, told["keys"]!.AsArray().Count);
        Assert.Contains("the defaults are minimums", $"{told["keys"]![0]!["why"]}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("東京 1号機", "shift_jis", true)]
    [InlineData("Ann’s Gebäude", "Windows-1252", true)]
    [InlineData("東京一", "utf-8", false)]
    [InlineData("東京一", "utf-16", false)]
    [InlineData("東京一", "utf-16BE", false)]
    public void A_file_is_read_by_its_byte_order_mark_or_in_the_named_encoding(string words, string name, bool isNamed)
    {
        var encoding = TextFile.EncodingOf(name, "");
        var file = new ForeignFile(Cam, [.. encoding.GetPreamble(), .. encoding.GetBytes($"a={words}\r\nb=\rc=")]);

        Assert.Equal([$"a={words}", "b=", "c="], (file with { EncodingName = isNamed ? name : "" }).Lines());
    }

    [Theory]
    [InlineData("東京", "shift_jis", false)]
    [InlineData("Köln", "latin1", false)]
    [InlineData("Köln", "latin1", true)]
    [InlineData("plain", "utf-16", false)]
    public void Another_encoding_is_refused_with_the_way_to_name_it(string words, string name, bool hasMarkOfUtf8)
    {
        byte[] mark = hasMarkOfUtf8 ? [.. Encoding.UTF8.Preamble] : [];
        var file = new ForeignFile(Cam, [.. mark, .. TextFile.EncodingOf(name, "").GetBytes($"desc={words}")]);

        Assert.StartsWith(
            "cam.ini: the file is not UTF-8. Save it as UTF-8, or name its encoding with Cluster:Import:Encoding,",
            Assert.Throws<ClusterStartException>(() => ImportResult.FromFiles([file])).Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_tool_takes_the_encoding_as_a_flag()
    {
        using var files = new History.HistoryFiles();
        var path = files.PathOf(Cam);
        await File.WriteAllTextAsync(
            path,
            await File.ReadAllTextAsync(PathOf(Cam)),
            TextFile.EncodingOf("shift_jis", "")
        );

        Assert.Contains(
            "name its encoding with --encoding",
            (await ToolTests.RunAsync("import", path)).Said,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "--encoding is 'sjs'",
            (await ToolTests.RunAsync("import", path, "--encoding", "sjs")).Said,
            StringComparison.Ordinal
        );
        Assert.Contains(
            "東京 1号機",
            (await ToolTests.RunAsync("import", path, "--encoding", "Shift_JIS")).Said,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void An_XML_file_names_its_own_encoding()
    {
        const string Xml = """<?xml version="1.0" encoding="Shift_JIS"?><a><Set name="id">東京</Set></a>""";

        var entries = XmlKeys.Parse(new(Balance, TextFile.EncodingOf("shift_jis", "").GetBytes(Xml)));

        Assert.Equal(["東京"], entries.Single().Values);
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
            var thrown = Record.Exception(() => ImportResult.FromFiles([new ForeignFile(file, [.. bytes])]));
            Assert.True(thrown is null or ClusterStartException, $"{i}: {thrown}");
        }
    }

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
        var changed = text.Replace(clean, typed, StringComparison.Ordinal)
            .Replace("ISO-8859-1", "UTF-8", StringComparison.Ordinal);
        return ImportResult.FromFiles([new ForeignFile(file, Encoding.UTF8.GetBytes(changed))]);
    }

    private static string PathOf(string file) => Path.Combine(AppContext.BaseDirectory, "Import", file);
}
