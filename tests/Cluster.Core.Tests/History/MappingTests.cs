using static ActorCluster.Tests.History.HistoryFiles;

namespace ActorCluster.Tests.History;

/// <summary>A mapping of users gives the clean file's result, or is rejected with its cause.</summary>
public sealed class MappingTests : IDisposable
{
    private readonly HistoryFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("slack_id,slack_name,new_id\nann,Annie,a1\nbob,Bobby,b2")]
    [InlineData("username,email,status,userid,fullname,Id\nx,a@b,Member,ann,A,a1\ny,c@d,Member,bob,B,b2")]
    [InlineData("New id,Old id\na1,ann\nb2,bob")]
    [InlineData("Users, March 2026\n\nOld id;New id\nann;a1\nbob;b2")]
    [InlineData("Our users\nann,a1\n\nbob,b2")]
    [InlineData("# Made by hand; see the wiki\n# Old, new\nann,a1\nbob,b2")]
    [InlineData("ann|a1\nbob|b2")]
    [InlineData("Vorher\tNachher\nann\ta1\nbob\tb2")]
    public async Task The_dry_run_shows_who_becomes_whom(string csv) =>
        Assert.Matches(
            @"^\[""ann becomes a1\. Messages: 1\."",""bob becomes b2\. Messages: 0\.""\]$",
            (await _files.ImportAsync(Archive, "--users", _files.Write("u.csv", csv), "--dry-run"))[
                "notes"
            ]!.ToJsonString()
        );

    [Theory]
    [InlineData("Slack,Slack name,Kennung\nann,Annie,a1", "'New id'")]
    [InlineData("Id,Email\na1,ann", "'New id'")]
    [InlineData("ann|a1|Ann Lee\nbob|b2|Bob", "'New id'")]
    [InlineData("ann,5.20114E+11\nbob,5.20114E+11", "a spreadsheet has rounded")]
    [InlineData("ann,a1\nbob,a1", "--merge-users")]
    public async Task A_doubtful_mapping_imports_nothing(string csv, string cause)
    {
        var (code, said) = await _files.TryImportAsync(Archive, "--users", _files.Write("u.csv", csv));

        Assert.Equal(64, code);
        Assert.Contains(cause, said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Users_are_merged_on_request()
    {
        await _files.ImportAsync(Archive, "--users", _files.Write("u.csv", "ann,a1\nbob,a1"), "--merge-users");

        var room = (await _files.ExportAsync()).Single(line => line["room"] is not null);
        Assert.Equal("a1", $"{Assert.Single(room["members"]!.AsArray())!["user"]}");
    }

    [Theory]
    [InlineData("2026-03-02 14:05:00", "2026-03-02T14:05:00.000Z")]
    [InlineData("2026-03-02T15:05:00+0100", "2026-03-02T14:05:00.000Z")]
    [InlineData("2026/03/02 14:05", "2026-03-02T14:05:00.000Z")]
    [InlineData("02/03/2026 14:05", null)]
    public async Task A_time_is_read_if_it_begins_with_its_year(string given, string? read)
    {
        var archive = _files.Archive(Room("lobby"), $$"""{"kind":"message","id":1,"at":"{{given}}","text":"a"}""");

        var (_, said) = await _files.TryImportAsync(archive);

        if (read is null)
            Assert.Contains("such as 2026-03-01T09:30:00Z", said, StringComparison.Ordinal);
        else
            Assert.Equal(read, $"{(await _files.ExportAsync()).Single(line => $"{line["kind"]}" == "message")["at"]}");
    }

    [Fact]
    public async Task An_address_gives_private_history_only_on_request()
    {
        var archive = _files.Archive(
            """{"kind":"user","user":"ann","aliases":["ann@example.org"]}""",
            """{"kind":"room","direct":["ann","bob"]}""",
            Message(1, "bob", "secret")
        );
        string[] mapping = ["--users", _files.Write("u.csv", "ann@example.org,a1\nbob,b2")];

        var (code, said) = await _files.TryImportAsync(archive, mapping);

        Assert.Equal(64, code);
        Assert.Contains("ann@example.org: a1", said, StringComparison.Ordinal);
        Assert.Equal(1, (int)(await _files.ImportAsync(archive, [.. mapping, "--trust-addresses"]))["messages"]!);
    }

    private string Archive => _files.Archive(Room("lobby"), Message(1, "ann", "a"));
}
