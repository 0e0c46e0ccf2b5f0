using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Common;
using static ActorCluster.Tests.History.HistoryFiles;

namespace ActorCluster.Tests.History;

/// <summary>The tool with archives, and without a node.</summary>
public sealed class ArchiveTests : IDisposable
{
    private readonly HistoryFiles _files = new();

    public static TheoryData<string, string> Invalid =>
        new()
        {
            { Text([Room("lobby")])[..^15], "line 3: the archive is cut off" },
            { Text([Room("lobby")])[..^20], "line 2: the line is cut off" },
            { Text([]).Replace("1", "2", StringComparison.Ordinal), "line 1: the archive has the format 2" },
            { Room("lobby"), "line 1: the first line must be" },
            { Text([Message(1, "ann", "a")]), "line 2: an entry must follow" },
            {
                Text([Room("lobby"), Message(2, "ann", "a"), Message(2, "ann", "b")]),
                "line 4: 'id' must be a number above 2"
            },
            { Text([Room("lobby"), Message(1, new string('u', 65), "a")]), "cannot be a user's id" },
            { Text([Room("lobby"), Message(99 * 86_400, "ann", "a")]), "line 3: 'at' must be a time" },
            { Text([Room("lobby"), Message(1, "ann", "a", ""","reply":"first" """)]), "wrong type at 'reply'" },
            {
                Text([Room("lobby"), Message(1, "ann", "a", ""","files":[{"path":"../cluster.db"}]""")]),
                "outside the archive"
            },
            {
                Text([Room("lobby"), Message(1, "ann", "a", ""","files":[{"path":"history.jsonl","bytes":3}]""")]),
                "instead of 3"
            },
        };

    public void Dispose() => _files.Dispose();

    [Theory]
    [MemberData(nameof(Invalid), DisableDiscoveryEnumeration = true)]
    public async Task An_invalid_archive_is_refused_with_its_line_and_changes_nothing(string text, string why)
    {
        _files.Write("in/history.jsonl", text);

        var (code, said) = await _files.TryImportAsync(_files.PathOf("in"));

        Assert.Equal(ExitCodes.Rejected, code);
        Assert.Contains(why, said, StringComparison.Ordinal);
        Assert.Equal(2, (await _files.ExportAsync()).Count);
    }

    [Theory]
    [InlineData("utf-8", "\r\n", "")]
    [InlineData("utf-16", "\r", "Downloads/export/")]
    public async Task An_archive_may_be_saved_in_another_way(string encoding, string lineEnd, string folder)
    {
        var text = Text([Room("lobby"), "", Message(1, "ann", "Grüße")]).ReplaceLineEndings(lineEnd);
        var zip = Zip(
            ($"{folder}history.jsonl", Encoding.GetEncoding(encoding).GetBytes($"\ufeff{text}")),
            ("__MACOSX/history.jsonl", [0])
        );

        await _files.ImportAsync(zip);

        Assert.Equal(["Grüße"], TextsOf(await _files.ExportAsync()));
    }

    [Fact]
    public async Task A_ZIP_file_may_not_leave_its_folder_or_expand_without_limit_or_be_cut_off()
    {
        Assert.Contains(
            "leaves its folder",
            (await _files.TryImportAsync(Zip(("a/../../b", [1])))).Said,
            StringComparison.Ordinal
        );

        var zip = Zip(("history.jsonl", [1]));
        var bytes = await File.ReadAllBytesAsync(zip);
        const int LengthInDirectoryEntry = 24;
        BitConverter
            .GetBytes(int.MaxValue)
            .CopyTo(bytes, bytes.AsSpan().IndexOf("PK\u0001\u0002"u8) + LengthInDirectoryEntry);
        await File.WriteAllBytesAsync(zip, bytes);
        Assert.Contains("expands to more than", (await _files.TryImportAsync(zip)).Said, StringComparison.Ordinal);

        await File.WriteAllBytesAsync(zip, bytes[..^10]);
        Assert.Contains("is cut off", (await _files.TryImportAsync(zip)).Said, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("ann,Zoë\nbob,b2", "utf-8")]
    [InlineData("\ufeffOld id;New id\r\n ANN ; Zoë ;a, b\r\n;;\r\n\"bob\";\"b2\"\r\n", "utf-8")]
    [InlineData("sep=;\nann;Zoë\nbob;b2\n", "latin1")]
    [InlineData("\ufeffann\tZoë\r\nbob\tb2\r\n", "utf-16")]
    public async Task A_mapping_may_be_saved_as_spreadsheets_do(string csv, string encoding)
    {
        await File.WriteAllBytesAsync(_files.PathOf("users.csv"), Encoding.GetEncoding(encoding).GetBytes(csv));
        var archive = _files.Archive(Room("lobby"), Message(1, "ann", "a", ""","reactions":{"👍":["bob"]}"""));

        string[] flags = ["--users", _files.PathOf("users.csv")];
        if (encoding == "latin1")
        {
            Assert.Matches("is not UTF-8.*--encoding", (await _files.TryImportAsync(archive, flags)).Said);
            flags = [.. flags, "--encoding", encoding];
        }

        var report = await _files.ImportAsync(archive, flags);

        Assert.Empty(report["notes"]!.AsArray());
        var message = (await _files.ExportAsync()).Single(line => $"{line["kind"]}" == "message");
        Assert.Equal(("Zoë", "b2"), ($"{message["user"]}", $"{message["reactions"]!["👍"]![0]}"));
    }

    [Fact]
    public async Task A_dry_run_creates_no_database()
    {
        var report = await _files.ImportAsync(_files.Archive(Room("lobby"), Message(1, "ann", "a")), "--dry-run");

        Assert.Equal(1, (int?)report["messages"]);
        Assert.False(File.Exists(_files.PathOf("cluster.db")));
    }

    [Fact]
    public async Task A_file_store_that_cannot_be_used_is_found_before_anything_is_imported()
    {
        _files.Write("in/a.txt", "a");
        var archive = _files.Archive(
            Room("first"),
            Message(1, "ann", "a"),
            Room("second"),
            Message(1, "ann", "b", ""","files":[{"path":"a.txt"}]""")
        );
        string[] flags = ["--files", "Store=folder", "--files", $"Folder={_files.PathOf("in")}"];

        var dry = await _files.TryImportAsync(archive, [.. flags, "--dry-run"]);
        var real = await _files.TryImportAsync(archive, flags);

        Assert.Equal((1, ExitCodes.Rejected), (dry.Code, real.Code));
        Assert.All([dry.Said, real.Said], said =>
            Assert.Contains("No node has reached it", said, StringComparison.Ordinal)
        );
        Assert.Empty(TextsOf(await _files.ExportAsync()));
    }

    [Fact]
    public async Task A_room_of_another_source_is_left_out_until_the_operator_has_decided()
    {
        await _files.ImportAsync(_files.Archive(Room("lobby"), Message(1, "ann", "ours")));
        var other = _files.Archive(Room("lobby", ""","source":"elsewhere" """), Message(1, "ann", "theirs"));

        var (code, said) = await _files.TryImportAsync(other);
        await _files.ImportAsync(other, "--room-prefix", "old-");

        Assert.Equal(1, code);
        Assert.Matches("room-exists: 1.*--append.*line 3", said);
        Assert.Equal(["theirs"], TextsOf(await _files.ExportAsync("--prefix", "old-")));
        await _files.ImportAsync(other, "--append");
        await _files.ImportAsync(other, "--append");
        Assert.Equal(["ours", "theirs"], TextsOf(await _files.ExportAsync("--prefix", "lobby")));
    }

    [Fact]
    public async Task A_user_who_gets_an_id_only_in_a_later_import_gets_their_conversations_and_the_report_says_so()
    {
        var archive = _files.Archive(
            """{"kind":"room","direct":["ann","bob"],"source":"D1"}""",
            Message(1, "bob", "a")
        );
        await _files.ImportAsync(archive, "--users", _files.Write("users.csv", "ann,a1"));

        var report = await _files.ImportAsync(archive, "--users", _files.Write("users.csv", "ann,a1\nbob,b1"));

        Assert.Equal((1, 1), ((int?)report["messages"], (int?)report["changed"]!["other-users"]));
    }

    [Fact]
    public async Task A_prefix_for_one_room_does_not_double_the_others()
    {
        await _files.ImportAsync(_files.Archive(Room("lobby")));
        var archive = _files.Archive(
            Room("lobby", ""","source":"a","owner":"an unknown field" """),
            Message(1, "ann", "one"),
            Room("other", ""","source":"b" """),
            Message(1, "ann", "two")
        );

        Assert.Equal(1, (await _files.TryImportAsync(archive)).Code);
        await _files.ImportAsync(archive, "--room-prefix", "old-");

        Assert.Equal(["one", "two"], TextsOf(await _files.ExportAsync()));
    }

    [Fact]
    public async Task An_export_hides_nothing_by_a_retention_that_nobody_has_set()
    {
        await _files.ImportAsync(_files.Archive(Room("lobby"), Message(1, "ann", "old")));
        using var store = new Storage.TestStore(ActorCluster.Cli.StoreOption.Parse(_files.Store));
        store.Execute($"UPDATE ac_journal SET created = {DateTime.UtcNow.AddYears(-3).Ticks}");

        Assert.Equal(["old"], TextsOf(await _files.ExportAsync()));
    }

    [Fact]
    public async Task Members_of_a_private_room_without_its_beginning_read_no_more_than_before()
    {
        const string Members = """[{"user":"bob","since":12,"role":"owner"},{"user":"eve","since":11}]""";

        await _files.ImportAsync(
            _files.Archive(
                $$"""{"kind":"room","private":"x","members":{{Members}}}""",
                Message(11, "ann", "for neither"),
                Message(12, "ann", "for eve"),
                Message(13, "ann", "for both")
            )
        );

        var lines = await _files.ExportAsync();
        var seen = lines[1]["members"]!
            .AsArray()
            .Select(member =>
                $"{member!["user"]} {member["role"]}: {string.Join(", ", TextsOf(lines.Where(line => (long?)line["id"] > (long?)member["since"])))}"
            );
        Assert.Equal(["eve member: for eve, for both", "bob owner: for both"], seen);
    }

    [Fact]
    public async Task What_exceeds_a_limit_is_fitted_and_counted()
    {
        var crowd = string.Join(',', Enumerable.Range(0, 10_001).Select(n => $$"""{"user":"u{{n}}"}"""));

        var report = await _files.ImportAsync(
            _files.Archive(
                $$"""{"kind":"room","room":"{{new string('r', 80)}}","topic":"two\nlines","members":[{{crowd}}]}""",
                Message(
                    2,
                    "ann",
                    new string('x', 40_000),
                    $$""","reply":1,"reactions":{"parrot":["bob"]},"data":"{{new string('d', 9_000)}}" """
                )
            )
        );

        var expected = JsonNode.Parse("""{"shortened":2,"reaction":1,"data":1,"no-message":1,"room-full":1}""");
        Assert.True(JsonNode.DeepEquals(expected, report["changed"]), $"{report}");
        Assert.Equal(10_000, (await _files.ExportAsync())[1]["members"]!.AsArray().Count);
    }

    [Fact]
    public async Task A_damaged_archive_is_imported_or_refused_and_leaves_sound_rooms()
    {
        var random = new Random(86);
        string[] kinds =
        [
            "created",
            "joined",
            "left",
            "message",
            "edited",
            "deleted",
            "reacted",
            "pinned",
            "did",
            "data",
            "blocked",
            "erased",
        ];
        string[] acts = ["invite", "remove", "ban", "forgive", "owner", "guest", "title", "close"];
        string[] names = ["\"room\":\"r#\"", "\"private\":\"p#\"", "\"direct\":[\"ann\",\"u#\"]"];
        for (var round = 0; round < 45; round++)
        {
            string[] users = ["ann", "bob", $"u{round}"];
            var room = names[round % 3].Replace("#", $"{round}", StringComparison.Ordinal);
            var text = Text([
                $$"""{"kind":"room",{{room}},"members":[{"user":"{{Any(users)}}","since":{{random.Next(40)}},"read":9}],"""
                    + $$""" "banned":["{{Any(users)}}"],"blockers":["bob"],"pins":[3,4]}""",
                .. Enumerable
                    .Range(1, 30)
                    .Select(id =>
                        Message(
                                id,
                                Any(users),
                                "👍",
                                $$""","of":{{random.Next(id + 1)}},"act":"{{Any(acts)}}","whom":"{{Any(users)}}" """
                            )
                            .Replace("message", Any(kinds), StringComparison.Ordinal)
                    ),
            ]);
            var at = random.Next(text.Length);
            _files.Write(
                "in/history.jsonl",
                round < 30 ? text : text.Remove(at, Math.Min(random.Next(9), text.Length - at))
            );

            var (code, said) = await _files.TryImportAsync(_files.PathOf("in"));

            Assert.True(code == 0 || (round >= 30 && code == ExitCodes.Rejected), said);
            if (code == 0)
                Assert.Equal(0, (int?)(await _files.ImportAsync(_files.PathOf("in")))["rooms"]);
        }

        Assert.StartsWith(
            "clean",
            (await Cli.ToolTests.RunAsync("check", "--store", _files.Store)).Said,
            StringComparison.Ordinal
        );

        string Any(string[] some) => some[random.Next(some.Length)];
    }

    [Fact]
    public void An_import_rests_only_while_others_write()
    {
        var pace = new ActorCluster.History.ImportPace();
        (long Position, int Second)[] commits = [(500, 0), (600, 1), (701, 2), (801, 6), (901, 7)];

        var pauses = commits.Select(commit =>
            pace.PauseAfter(
                100,
                commit.Position,
                TimeSpan.FromMilliseconds(4),
                TimeSpan.FromSeconds(commit.Second)
            ).TotalMilliseconds
        );

        Assert.Equal([0, 0, 24, 24, 0], pauses);
    }

    [Fact]
    public void Small_rooms_share_a_rest()
    {
        var pace = new ActorCluster.History.ImportPace();

        var pauses = Enumerable
            .Range(0, 11)
            .Select(room => pace.PauseAfter(5, 6 * room, TimeSpan.FromMilliseconds(4), default));

        Assert.Equal(2, pauses.Count(pause => pause > TimeSpan.Zero));
    }

    private string Zip(params (string Name, byte[] Content)[] entries)
    {
        using var zip = new ZipArchive(File.Create(_files.PathOf("in.zip")), ZipArchiveMode.Create);
        foreach (var (name, content) in entries)
        {
            using var entry = zip.CreateEntry(name).Open();
            entry.Write(content);
        }
        return _files.PathOf("in.zip");
    }
}
