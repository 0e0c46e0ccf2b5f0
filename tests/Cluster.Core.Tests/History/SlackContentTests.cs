using static ActorCluster.Tests.History.HistoryFiles;

namespace ActorCluster.Tests.History;

/// <summary>What a Slack export has is kept or counted, or the export is rejected.</summary>
public sealed class SlackContentTests : IDisposable
{
    private readonly HistoryFiles _files = new();

    public SlackContentTests()
    {
        _files.Write("slack/users.json", """[{"id":"U1","name":"Ann"}]""");
        _files.Write("slack/channels.json", """[{"id":"C1","name":"café"}]""");
    }

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData(
        """ "blocks":[{"type":"rich_text","elements":[{"elements":[{"type":"link","url":"https://a.test/?a&amp;b"}]}]}]""",
        "https://a.test/?a&b"
    )]
    [InlineData(
        """
            "blocks":[{"type":"table","rows":[[{"type":"raw_text","text":"Who|"}],
            [{"type":"rich_text","elements":[{"elements":[{"type":"user","user_id":"U1"}]}]}]]}]
            """,
        "| Who\\| |\n| - |\n| @Ann |"
    )]
    [InlineData(
        """ "blocks":[{"type":"image","image_url":"https://a.test/1","alt_text":"A chart"}]""",
        "[A chart](https://a.test/1)"
    )]
    [InlineData(
        """ "attachments":[{"is_share":true,"files":[{"name":"Plan","permalink":"https://a.test/2"}]}]""",
        "> [Plan](https://a.test/2)"
    )]
    [InlineData(""" "text":"10:100:20 :100:" """, "10:100:20 💯")]
    [InlineData(""" "text":"Run <http://setup.py|setup.py>" """, "Run setup.py")]
    [InlineData(""" "text":"_<@U1>_" """, "*@Ann*")]
    [InlineData(""" "text":"&gt;&gt;&gt; a\nb" """, "> a\n> b")]
    [InlineData(""" "text":"¯\\_(ツ)_/¯" """, @"¯\\\_(ツ)\_/¯")]
    [InlineData(""" "text":"Welcome, <@W7>" """, "Welcome, @Kim")]
    [InlineData("\"text\":\"a\u2028b\"", "a\u2028b")]
    public async Task A_message_keeps_its_content(string fields, string text)
    {
        WriteDay("café", fields);

        await _files.ImportAsync(_files.PathOf("slack"), "--format", "slack");

        Assert.Equal([text, "Hi"], TextsOf(await _files.ExportAsync()));
    }

    [Fact]
    public async Task Slackbot_has_its_name()
    {
        _files.Write("slack/café/2026-03-02.json", """[{"user":"USLACKBOT","ts":"1772460000.000100","text":"Hi"}]""");

        await _files.ImportAsync(_files.PathOf("slack"), "--format", "slack");

        Assert.Contains(await _files.ExportAsync(), line => $"{line["name"]}" == "Slackbot");
    }

    [Fact]
    public async Task A_folder_may_have_its_channel_s_id()
    {
        WriteDay("C1", """ "text":"Hello" """);

        var report = await _files.ImportAsync(_files.PathOf("slack"), "--format", "slack");

        Assert.Equal((1, 2), ((int)report["rooms"]!, (int)report["messages"]!));
    }

    [Fact]
    public async Task A_folder_with_a_garbled_name_stops_the_import()
    {
        WriteDay("caf├⌐", """ "text":"Hello" """);

        var (code, said) = await _files.TryImportAsync(_files.PathOf("slack"), "--format", "slack");

        Assert.Equal(64, code);
        Assert.Contains("the channel café has no folder", said, StringComparison.Ordinal);
    }

    private void WriteDay(string folder, string fields) =>
        _files.Write(
            $"slack/{folder}/2020-01-01.json",
            $$"""
            [{"ts":"{{Start.ToUnixTimeSeconds()}}","user":"U1",{{fields}}},
             {"ts":"{{Start.ToUnixTimeSeconds() + 1}}","user":"W7","user_profile":{"real_name":"Kim"},"text":"Hi"}]
            """
        );
}
