using System.Text.Json.Nodes;
using ActorCluster.Cli.History;
using static ActorCluster.Tests.History.HistoryFiles;

namespace ActorCluster.Tests.History;

public sealed class ConverterTests : IDisposable
{
    private const string Resource = "8:acs:11111111-2222-3333-4444-555555555555_00000000-0000-0000-0000-00000000000";

    private readonly HistoryFiles _files = new();

    public void Dispose() => _files.Dispose();

    [Theory]
    [InlineData("*bold* _it_ ~gone~ 2*3*4", @"**bold** *it* ~~gone~~ 2\*3\*4")]
    [InlineData("<@U1> <@U9|old> <#C1> <!here|here>", "@Ann Lee @old #general @here")]
    [InlineData(
        "<https://a.test/?x=1&amp;y=2|docs> <http://a.test|a.test> <mailto:a@b.test|a@b.test>",
        "[docs](https://a.test/?x=1&y=2) a.test a@b.test"
    )]
    [InlineData(
        "<https://a.test/b/c|a.test/…/c> <https://a.test/1|report.pdf>",
        "https://a.test/b/c report.pdf: https://a.test/1"
    )]
    [InlineData(
        "<10 and > 2 <!DOCTYPE html> `<NAME>` <https://a.test/b_>",
        "<10 and > 2 <!DOCTYPE html> `<NAME>` https://a.test/b%5F"
    )]
    [InlineData(":+1::skin-tone-3: :tada: :party_blob: 10:30:00", "👍🏼 🎉 :party_blob: 10:30:00")]
    [InlineData("see ```*a* &lt; :tada:``` and `<@U1> *b*`", "see \n```\n*a* < :tada:\n```\n and `@Ann Lee *b*`")]
    [InlineData(
        "_*both*_ *Time*:1:00 *yes*:+1: <https://a.test/b | b>",
        "***both*** **Time**:1:00 **yes**👍 [b](https://a.test/b)"
    )]
    [InlineData("# of users\n===", "\\# of users\n\\===")]
    [InlineData("&gt; quoted &amp;lt;\n• item", "> quoted &lt;\n- item")]
    public void Slack_s_markup_becomes_ours(string theirs, string ours) =>
        Assert.Equal(
            ours,
            new SlackText(new Dictionary<string, string> { ["U1"] = "Ann Lee", ["C1"] = "general" }).ToMarkdown(theirs)
        );

    [Fact]
    public async Task Each_record_of_Slack_is_imported_or_counted_and_a_later_export_continues_the_room()
    {
        WriteSlack("general", "\"U1\",\"U2\"");
        _files.Write("slack/dms.json", """[{"id":"D1","members":["U1","U2"]}]""");
        _files.Write("slack/D1/2020-01-01.json", $"[{Slack(1, "U2", "direct")}]");
        _files.Write("slack/lost/2020-01-01.json", $"[{Slack(1, "U2", "unlisted")}]");
        _files.Write(
            "slack/general/2020-01-01.json",
            $"[{Slack(3, "U9", "later \\ud83d")},{Slack(1, "U1", "root", Reactions)}]"
        );
        _files.Write(
            "slack/general/2020-01-02.json",
            $$"""
            [{{Slack(2, "U2", "joined", ""","subtype":"channel_join" """)}}, {{Slack(3, "U1", "same time")}}, {{Slack(
                3,
                "U1",
                "same time"
            )}},
             {"ts":"{{Ts(
                4
            )}}","bot_id":"B1","text":"","attachments":[{"pretext":"Build","text":"passed"}]}, {"text":"no time"}]
            """
        );
        var users = _files.Write("users.csv", "ANN@example.test,ann\nbob,bob");

        var report = await _files.ImportAsync(
            _files.PathOf("slack"),
            "--format",
            "slack",
            "--users",
            users,
            "--trust-addresses"
        );

        Assert.Equal((3, 6, 1), ((int)report["rooms"]!, (int)report["messages"]!, (int)report["reactions"]!));
        Assert.True(
            JsonNode.DeepEquals(JsonNode.Parse("""{"notice":1,"duplicate":1,"no-time":1}"""), report["skipped"]),
            $"{report}"
        );
        var lines = await _files.ExportAsync();
        Assert.Equal(["direct", "unlisted", "root", "later \ufffd", "same time", "Build\npassed"], TextsOf(lines));
        Assert.Equal("""["ann","bob"]""", lines.Single(line => line["direct"] is not null)["direct"]!.ToJsonString());

        Directory.Delete(_files.PathOf("slack"), recursive: true);
        WriteSlack("renamed", "\"U1\"");
        _files.Write("slack/renamed/2020-02-01.json", $"[{Slack(9, "U1", "reply", $",\"thread_ts\":\"{Ts(1)}\"")}]");
        report = await _files.ImportAsync(_files.PathOf("slack"), "--format", "slack", "--users", users);

        Assert.Equal(1, (int?)report["changed"]!["kept-name"]);
        lines = await _files.ExportAsync("--prefix", "general");
        Assert.Equal(["remove", "", ""], lines[^3..].Select(line => $"{line["act"]}"));
        Assert.Equal(
            $"{lines.Single(line => $"{line["text"]}" == "root")["id"]}",
            $"{lines.Single(line => $"{line["text"]}" == "reply")["reply"]}"
        );
        Assert.Equal(
            "ann",
            $"{lines.Single(line => line["room"] is not null)["members"]!.AsArray().Single()!["user"]}"
        );
    }

    [Fact]
    public async Task Deletions_forwards_buttons_canvases_and_purposes_are_kept_or_counted()
    {
        _files.Write("slack/channels.json", """[{"name":"a","topic":{"value":"One"},"purpose":{"value":"Two"}}]""");
        _files.Write("slack/a/canvas_in_the_conversation.json", "[{}]");
        const string Poll = """
            ,"blocks":[{"type":"section","text":{"text":"Tea?"},"accessory":{"text":{"text":"Vote"}}},
            {"type":"actions","elements":[{"text":{"text":"Close poll"}}]}]
            """;
        const string Forward = ""","attachments":[{"is_share":true,"author_name":"Bo","text":"words"}]""";
        var deletion = $$""","subtype":"message_deleted","original_ts":"{{Ts(1)}}" """;
        _files.Write("slack/a/2020-01-01.json", $"[{Slack(1, "U1", "secret")},{Slack(2, "U1", "", Poll)}]");
        _files.Write("slack/a/2020-01-02.json", $"[{Slack(3, "U1", "see", Forward)},{Slack(4, "U1", "", deletion)}]");

        var report = await _files.ImportAsync(_files.PathOf("slack"), "--format", "slack");

        Assert.Equal(["", "Tea?", "see\n> Bo:\n> words"], TextsOf(await _files.ExportAsync()));
        Assert.Equal("""{"canvas":1,"edit-log":1}""", report["skipped"]!.ToJsonString());
        Assert.Equal(1, (int?)report["changed"]!["purpose"]);
    }

    [Fact]
    public async Task A_mapping_gives_names_and_the_report_shows_what_it_lacks()
    {
        WriteSlack("general", "\"U1\",\"U2\"");
        _files.Write("slack/general/2020-01-01.json", $"[{Slack(1, "U2", "hi <@U1>")},{Slack(2, "U2", "again")}]");
        Task<(int Code, string Said)> ImportAsync(string csv, params string[] flags) =>
            _files.TryImportAsync(
                _files.PathOf("slack"),
                ["--format", "slack", "--users", _files.Write("u.csv", csv), .. flags]
            );

        var (_, mistyped) = await ImportAsync("bob@example.tset,bob\nal,ann", "--dry-run");
        var (_, mixed) = await ImportAsync("al,ann\nbob;bob", "--dry-run");
        await ImportAsync("Email,Id,UserName\nal,ann,Ann Lee");

        Assert.Contains("Unmapped author: U2 = bob. Messages: 2.", mistyped, StringComparison.Ordinal);
        Assert.Contains("The first: bob@example.tset", mistyped, StringComparison.Ordinal);
        Assert.Contains("the columns are not separated as", mixed, StringComparison.Ordinal);
        var lines = await _files.ExportAsync();
        Assert.Equal(["hi @Ann Lee", "again"], TextsOf(lines));
        Assert.Equal("Ann Lee", $"{lines.Single(line => $"{line["kind"]}{line["user"]}" == "userann")["name"]}");
    }

    [Theory]
    [InlineData("<p>List&lt;int&gt; -&gt; 2*3 a_b [c] \\* &amp;lt;</p>", @"List<int> -> 2\*3 a_b [c] \\\* &lt;")]
    [InlineData("<code>a &lt; *b*</code> <b>it's</b>", "`a < *b*` **it's**")]
    [InlineData(
        "<img src='https://a.test/a_b'> <img src=''>",
        "https://a.test/a_b (A picture, which the export lacks)"
    )]
    [InlineData("<a href='https://a.test/2'>b.pdf</a>", "b.pdf: https://a.test/2")]
    [InlineData("<a href='https://a.test/3?a=1&amp;b' title='T'>docs</a>", "[docs](https://a.test/3?a=1&b)")]
    [InlineData(
        "<emoji alt='🙂'></emoji> <img itemtype='http://schema.skype.com/Emoji' src='https://a.test/1' alt=\"👍\">",
        "🙂 👍"
    )]
    [InlineData(
        "<span itemtype='http://schema.skype.com/Mention'>Ann</span> <msft-mention id='8'>Bob</msft-mention>",
        "@Ann @Bob"
    )]
    [InlineData("<pre><code>a <b>b</b></code></pre>", "```\na b\n```")]
    public void HTML_becomes_what_the_elements_show(string html, string ours) =>
        Assert.Equal(ours, HtmlText.ToMarkdown(html));

    [Fact]
    public async Task Rich_text_wins_over_a_message_s_text_and_no_private_channel_is_named()
    {
        WriteSlack("general", "\"U1\"");
        _files.Write("slack/groups.json", """[{"id":"G1","name":"layoffs","members":["U1"]}]""");
        const string Blocks = """
            ,"blocks":[{"type":"rich_text","elements":[
              {"type":"rich_text_section","elements":[{"type":"text","text":"I","style":{"bold":true}},
                {"type":"text","text":"nter <a> &lt; "},{"type":"text","text":"both ","style":{"bold":true,"italic":true}},
                {"type":"text","text":"x","style":{"code":true}},{"type":"text","text":" "},{"type":"user","user_id":"U2"},
                {"type":"text","text":" "},{"type":"channel","channel_id":"G1"},{"type":"text","text":" "},
                {"type":"usergroup","usergroup_id":"S1"},{"type":"emoji","name":"+1","skin_tone":3},{"type":"text","text":"\n"}]},
              {"type":"rich_text_list","style":"ordered","offset":1,"elements":[{"type":"rich_text_section","elements":[
                {"type":"link","url":"https://a.test","text":"docs","style":{"bold":true}}]}]},
              {"type":"rich_text_quote","elements":[{"type":"text","text":"a\nb"}]},
              {"type":"rich_text_preformatted","elements":[{"type":"text","text":"stats <NAME>"}]}]}]
            """;
        _files.Write(
            "slack/general/2020-01-01.json",
            $"[{Slack(1, "U1", "Placeholder <!subteam^S1|@ops>", Blocks)},{Slack(2, "U1", "<#G1|>")}]"
        );

        await _files.ImportAsync(_files.PathOf("slack"), "--format", "slack");

        Assert.Equal(
            [
                "**I**nter <a> &lt; ***both*** `x` @bob #private-channel @ops👍🏼\n2. [docs](https://a.test)\n> a\n> b\n```\nstats <NAME>\n```",
                "#private-channel",
            ],
            TextsOf(await _files.ExportAsync())
        );
    }

    [Fact]
    public async Task A_channel_that_has_become_private_and_an_older_export_need_a_decision()
    {
        WriteSlack("general", "\"U1\"");
        _files.Write("slack/general/2020-01-02.json", $"[{Slack(2, "U1", "later")}]");
        await _files.ImportAsync(_files.PathOf("slack"), "--format", "slack");

        _files.Write("slack/general/2020-01-01.json", $"[{Slack(1, "U1", "earlier")}]");
        var older = await _files.TryImportAsync(_files.PathOf("slack"), "--format", "slack");
        File.Move(_files.PathOf("slack/channels.json"), _files.PathOf("slack/groups.json"));
        var hidden = await _files.TryImportAsync(_files.PathOf("slack"), "--format", "slack");

        Assert.Equal((1, 1), (older.Code, hidden.Code));
        Assert.Contains("before-imported: 1", older.Said, StringComparison.Ordinal);
        Assert.Contains("other-kind: 1", hidden.Said, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_archived_channel_without_members_stays_readable_and_its_bots_get_their_names()
    {
        _files.Write("slack/channels.json", """[{"id":"C1","name":"old","is_archived":true,"members":[]}]""");
        var added = Slack(
            1,
            "U1",
            "added: <https://a.test/services/B1|builds>",
            ""","subtype":"bot_add","bot_id":"B1" """
        );
        _files.Write("slack/old/2020-01-01.json", $$"""[{{added}},{"ts":"{{Ts(2)}}","bot_id":"B1","text":"passed"}]""");

        await _files.ImportAsync(_files.PathOf("slack"), "--format", "slack");

        var lines = await _files.ExportAsync();
        Assert.Equal(("U1", false), ($"{lines[1]["members"]![0]!["user"]}", (bool?)lines[1]["closed"] == true));
        Assert.Equal("builds", $"{lines[2]["name"]}");
    }

    [Fact]
    public async Task A_topic_keeps_its_link_a_webhook_each_of_its_names_and_a_canvas_its_title()
    {
        _files.Write("slack/channels.json", """[{"name":"a","topic":{"value":"See <https://a.test/b|the rules>"}}]""");
        string[] names = ["Jenkins", "Grafana", "Jenkins"];
        var posts = names.Select(
            (name, n) => $$"""{"ts":"{{Ts(n)}}","bot_id":"B7","username":"{{name}}","text":"a"}"""
        );
        _files.Write("slack/a/2020-01-01.json", $"[{string.Join(',', posts)}]");
        _files.Write("slack/FC_F05_My_notes/2020-01-01.json", $"[{Slack(1, "U1", "comment")}]");

        await _files.ImportAsync(_files.PathOf("slack"), "--format", "slack");

        var lines = await _files.ExportAsync();
        var nameOf = lines
            .Where(line => line["name"] is not null)
            .ToDictionary(line => $"{line["user"]}", line => $"{line["name"]}");
        Assert.Equal(names, lines.Where(line => $"{line["text"]}" == "a").Select(line => nameOf[$"{line["user"]}"]));
        Assert.Equal("See the rules: https://a.test/b", $"{lines.Single(line => line["room"] is not null)["topic"]}");
        Assert.Equal("My_notes", $"{lines.Single(line => line["private"] is not null)["title"]}");
    }

    [Theory]
    [InlineData("""[{\"name\":\"plan\",\"url\":\"https://a.test/1\"}]""", "see\n[plan](https://a.test/1)")]
    [InlineData("not JSON", "see")]
    public async Task Files_that_Azure_s_UI_library_has_shared_become_links(string shared, string text)
    {
        var message = Acs(1, 0, "text", "see");
        _files.Write("acs/one/page.json", $$"""{{message[..^1]}},"metadata":{"fileSharingMetadata":"{{shared}}" } }""");

        await _files.ImportAsync(_files.PathOf("acs"), "--format", "acs");

        Assert.Equal([text], TextsOf(await _files.ExportAsync()));
    }

    [Fact]
    public async Task An_application_s_preview_of_a_link_is_not_the_author_s_text()
    {
        WriteSlack("general", "\"U1\"");
        const string Preview = ""","attachments":[{"is_app_unfurl":true,"text":"A whole file"}]""";
        _files.Write("slack/general/2020-01-01.json", $"[{Slack(1, "U1", "see", Preview)}]");

        var report = await _files.ImportAsync(_files.PathOf("slack"), "--format", "slack");

        Assert.Equal(["see"], TextsOf(await _files.ExportAsync()));
        Assert.Equal(1, (int?)report["changed"]!["link-preview"]);
    }

    [Fact]
    public async Task Responses_of_Azure_must_be_there_up_to_their_last_page()
    {
        Task<(int Code, string Said)> ImportAsync() => _files.TryImportAsync(_files.PathOf("acs"), "--format", "acs");
        _files.Write("acs/one/other.json", """[{"ts":"1"}]""");
        var foreign = await ImportAsync();
        _files.Write(
            "acs/one/page1.json",
            $$"""{"value":[{{Acs(9, 0, "text", "a")}}],"nextLink":"https://a.test/2"}"""
        );
        _files.Write("acs/one/participants.json", """{"value":[{"communicationIdentifier":{"rawId":"ann"}}]}""");
        var cut = await ImportAsync();
        _files.Write("acs/one/page2.json", """{"value":[]}""");

        Assert.Equal((64, 64, 0), (foreign.Code, cut.Code, (await ImportAsync()).Code));
        Assert.Contains("no file has messages or participants", foreign.Said, StringComparison.Ordinal);
        Assert.Matches("page1.json.*nextLink", cut.Said);
    }

    [Fact]
    public async Task A_thread_of_Azure_keeps_its_order_and_what_each_participant_may_read()
    {
        _files.Write(
            "acs/one/thread.json",
            $$"""{"id":"19:a@thread.v2","topic":"Order 7","createdOn":"{{Start:O}}"}"""
        );
        _files.Write(
            "acs/one/page1.json",
            $$"""{"value":[{{Acs(10, 60, "html", "<p>a <b>bold</b> &amp; plain_word</p>")}},{{Acs(9, 0, "text", "second")}}]}"""
        );
        _files.Write(
            "acs/one/page2.json",
            $$"""{"value":[{{Acs(9, 0, "text", "second")}},{{Acs(2, 0, "text", "first")}},{{Acs(1, 0, "topicUpdated", "")}}]}"""
        );
        _files.Write(
            "acs/one/participants.json",
            $$"""
            {"value":[{"communicationIdentifier":{"rawId":"{{Resource}}1"},"displayName":"Ann"},
              {"communicationIdentifier":{"rawId":"{{Resource}}2"},"shareHistoryTime":"{{Start.AddSeconds(30):O}}"}]}
            """
        );

        await _files.ImportAsync(
            _files.PathOf("acs"),
            "--format",
            "acs",
            "--users",
            _files.Write("users.csv", $"{Resource}2,bob")
        );

        var lines = await _files.ExportAsync();
        var room = lines.Single(line => line["private"] is not null);
        var bob = room["members"]!.AsArray().Single(member => $"{member!["user"]}" == "bob")!;
        Assert.Equal(["first", "second", "a **bold** & plain_word"], TextsOf(lines));
        Assert.Single(TextsOf(lines.Where(line => (long?)line["id"] > (long?)bob["since"])));
        Assert.Equal(("Order 7", null), ($"{room["title"]}", room["sharedHistory"]));
    }

    private static string Reactions =>
        ""","reactions":[{"name":"+1","users":["U2"]},{"name":"party_blob","users":["U2"]}]""";

    private static string Ts(int second) => $"{Start.ToUnixTimeSeconds() + second}.000100";

    private static string Slack(int second, string user, string text, string more = "") =>
        $$"""{"ts":"{{Ts(second)}}","user":"{{user}}","text":"{{text}}"{{more}}}""";

    private static string Acs(int seq, int second, string type, string text) =>
        $$$"""
            {"id":"m{{{seq}}}","sequenceId":"{{{seq}}}","type":"{{{type}}}","content":{"message":"{{{text}}}"},
             "createdOn":"{{{Start.AddSeconds(second):O}}}","senderCommunicationIdentifier":{"rawId":"{{{Resource}}}1"}}
            """;

    private void WriteSlack(string channel, string members)
    {
        _files.Write(
            "slack/users.json",
            """[{"id":"U1","name":"al","profile":{"email":"ann@example.test"}},{"id":"U2","name":"bob"}]"""
        );
        _files.Write(
            "slack/channels.json",
            $$"""[{"id":"C1","name":"{{channel}}","creator":"U1","members":[{{members}}]}]"""
        );
    }
}
