using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Presence;

namespace ActorCluster.Gateway.Tests;

/// <summary>Opening, hiding and blocking direct conversations, on two nodes.</summary>
public sealed class ConversationTests(TokenApp app) : IAsyncLifetime
{
    private long _id;

    private IChatRooms Rooms => app.Get<IChatRooms>();

    public async ValueTask InitializeAsync() => await app.StartedAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task The_first_message_creates_the_conversation_and_both_users_are_told()
    {
        await using var sender = await OnlineAsync("Opener");
        await using var receiver = await OnlineAsync("Opened", node: 1);
        using var http = app.Http(app.Token("Opener"), node: 1);

        Assert.Equal("200 2", await PostAsync(http, "direct/Opened/messages", """{"text":"hello"}""", key: "first"));
        Assert.Equal("200 2", await PostAsync(http, "direct/Opened/messages", """{"text":"hello"}""", key: "first"));

        await sender.NextAsync("rooms");
        await receiver.NextAsync("rooms");
        var history = await Rooms.HistoryAsync(RoomName.Direct("Opener", "Opened"));
        Assert.Equal([RoomEntryKind.Created, RoomEntryKind.Said], history.Select(entry => entry.Kind));
        Assert.Equal(1, Assert.Single(await Rooms.RoomsOfAsync("Opened")).Unread);
        Assert.Equal(
            RoomRefusal.NotInRoom,
            (await Rooms.SayAsync(RoomName.Direct("Opener", "Unopened"), "Opened", "hello")).Refusal
        );
    }

    [Fact]
    public async Task The_first_message_may_carry_a_file()
    {
        await using var sender = await app.BrowserAsync(app.Token("Uploader"));
        using var http = app.Http(token: null);

        var attached = await AskAsync(sender, """ "cmd":"attach","direct":"Downloader","name":"a.txt","bytes":3 """);
        using var content = new ByteArrayContent("abc"u8.ToArray());
        using var uploaded = await http.PostAsync(new Uri(app.Url(), (string)attached["url"]!), content);
        var id = (string)JsonNode.Parse(await uploaded.Content.ReadAsStringAsync())!["id"]!;
        await AskAsync(sender, $$""" "cmd":"say","direct":"Downloader","text":"","files":["{{id}}"] """);

        var room = RoomName.Direct("Uploader", "Downloader");
        Assert.Equal("abc"u8.ToArray(), await Rooms.DownloadAsync(room, id));
        await Assert.ThrowsAsync<ChatRoomException>(() =>
            Rooms.UploadAsync(room, "Bystander", "b.txt", "abc"u8.ToArray())
        );
    }

    [Fact]
    public async Task A_blocked_user_neither_types_nor_changes_anything_in_the_conversation()
    {
        var room = RoomName.Direct("Typist", "Quiet");
        await Rooms.JoinAsync(room, "Typist");
        var said = await Rooms.SayAsync(room, "Typist", "hello");
        await using var reader = await OnlineAsync("Quiet");
        await Rooms.BlockAsync("Quiet", "Typist");
        await reader.NextAsync("rooms");
        await AskAsync(reader, """ "cmd":"join","direct":"Typist","newest":0 """);
        await Rooms.SayAsync(room, "Quiet", "The stream is open.");
        await NextAsync(reader, "items");

        await Rooms.TypingAsync(room, "Typist");
        await Rooms.SayAsync(room, "Quiet", "No typing came before this.");

        await reader.NextAsync("items");
        Assert.All(
            await Task.WhenAll(
                Rooms.EditAsync(room, "Typist", said.Seq, "rude"),
                Rooms.ReactAsync(room, "Typist", said.Seq, "👎"),
                Rooms.PinMessageAsync(room, "Typist", said.Seq),
                Rooms.SetDataAsync(room, "Typist", "rude", data: null)
            ),
            reply => Assert.Equal(RoomRefusal.Blocked, reply.Refusal)
        );
        await Rooms.BlockAsync("Quiet", "Typist", isOff: true);
        await Rooms.TypingAsync(room, "Typist");
        await NextAsync(reader, "typing");
    }

    [Fact]
    public async Task All_devices_are_told_once_when_a_message_brings_a_hidden_conversation_back()
    {
        var room = RoomName.Direct("Hider", "Writer");
        await Rooms.JoinAsync(room, "Writer");
        await Rooms.SayAsync(room, "Writer", "before");
        await using var laptop = await OnlineAsync("Hider");
        await Rooms.LeaveAsync(room, "Hider");
        await laptop.NextAsync("rooms");

        await Rooms.SayAsync(room, "Writer", "one");

        await laptop.NextAsync("rooms");
        Assert.Single(await Rooms.RoomsOfAsync("Hider"));
        foreach (var text in (string[])["two", "three"])
            await Rooms.SayAsync(room, "Writer", text);
        await laptop.SendAsync("""{"op":"cmd","id":1,"cmd":"rooms"}""");
        await laptop.NextAsync("ok");
    }

    [Fact]
    public async Task The_end_of_a_streamed_message_brings_a_hidden_conversation_back()
    {
        var room = RoomName.Direct("Impatient", "Slow");
        await Rooms.JoinAsync(room, "Slow");
        var pieces = System.Threading.Channels.Channel.CreateUnbounded<string>();
        var writing = Rooms.StreamAsync(room, "Slow", pieces.Reader.ReadAllAsync());
        await Rooms.ListenAsync(room, after: 1).FirstAsync();
        await Rooms.LeaveAsync(room, "Impatient");
        Assert.Empty(await Rooms.RoomsOfAsync("Impatient"));

        await pieces.Writer.WriteAsync("At last");
        pieces.Writer.Complete();
        await writing;

        Assert.Single(await Rooms.RoomsOfAsync("Impatient"));
    }

    [Fact]
    public async Task A_join_shows_a_hidden_conversation_again_and_a_resumed_stream_does_not()
    {
        var room = RoomName.Direct("Joiner", "Joined");
        await Rooms.JoinAsync(room, "Joiner");
        await Rooms.SayAsync(room, "Joined", "hello");
        await Rooms.LeaveAsync(room, "Joiner");
        await using var phone = await OnlineAsync("Joiner");
        await using var laptop = await app.BrowserAsync(
            app.Token("Joiner"),
            node: 1,
            """{"op":"hello","v":1,"rooms":[{"direct":"Joined","after":1}]}"""
        );
        await NextAsync(laptop, "items");
        Assert.Empty(await Rooms.RoomsOfAsync("Joiner"));

        await AskAsync(laptop, """ "cmd":"join","direct":"Joined" """);

        Assert.Single(await Rooms.RoomsOfAsync("Joiner"));
        await phone.NextAsync("rooms");
    }

    [Fact]
    public async Task A_block_takes_an_invitation_off_the_list_and_another_user_can_invite_again()
    {
        var room = RoomName.Private("invitations-0123456789");
        await Rooms.CreateAsync(room, "Pest");
        await Rooms.DoAsync(room, "Pest", RoomAct.Invite, "Friend");
        await Rooms.JoinAsync(room, "Friend");
        await Rooms.DoAsync(room, "Pest", RoomAct.Invite, "Invitee");
        await using var invitee = await OnlineAsync("Invitee");
        await using var friend = await app.BrowserAsync(app.Token("Friend"));

        await Rooms.BlockAsync("Invitee", "Pest");

        Assert.Empty(await Rooms.RoomsOfAsync("Invitee"));
        await invitee.NextAsync("rooms");
        await AskAsync(friend, """ "cmd":"do","private":"invitations-0123456789","act":"invite","whom":"Invitee" """);
        Assert.Equal(room, Assert.Single(await Rooms.RoomsOfAsync("Invitee")).Room);
    }

    [Fact]
    public async Task A_blocked_user_cannot_put_a_conference_on_the_list()
    {
        await using var host = await app.BrowserAsync(app.Token("Summoner"));
        await using var invitee = await app.BrowserAsync(app.Token("Summoned"));
        await AskAsync(host, """ "cmd":"join","conference":"summons" """);
        await AskAsync(host, """ "cmd":"do","conference":"summons","act":"invite","whom":"Summoned" """);
        Assert.Single((await AskAsync(invitee, """ "cmd":"rooms" """))["rooms"]!.AsArray());

        await Rooms.BlockAsync("Summoned", "Summoner");
        var promoted = await host.AskAsync(
            ++_id,
            """ "cmd":"do","conference":"summons","act":"host","whom":"Summoned" """
        );

        Assert.Empty((await AskAsync(invitee, """ "cmd":"rooms" """))["rooms"]!.AsArray());
        Assert.Equal("Blocked", (string?)promoted["code"]);
    }

    [Fact]
    public async Task The_key_of_an_edited_message_swallows_no_request()
    {
        using HttpClient one = app.Http(app.Token("Editor")),
            two = app.Http(app.Token("Editor"), node: 1);
        await Rooms.JoinAsync("edited keys", "Editor");
        Assert.Equal("200 2", await PostAsync(one, "rooms/edited keys/messages", """{"text":"one"}""", key: "e"));

        await Rooms.EditAsync("edited keys", "Editor", 2, "changed");

        foreach (var http in (HttpClient[])[one, two])
        {
            Assert.Equal(
                "422 IdUsed",
                await PostAsync(http, "rooms/edited keys/messages", """{"text":"two"}""", key: "e")
            );
            Assert.Equal(
                "422 IdUsed",
                await PostAsync(http, "rooms/edited keys/messages", """{"text":"spam"}""", key: "e")
            );
            Assert.Equal("422 IdUsed", await PostAsync(http, "rooms/edited keys", """{"title":"A"}""", key: "e"));
        }
    }

    [Fact]
    public async Task A_client_that_fails_over_gets_the_seq_of_a_deleted_message_and_of_no_other_command()
    {
        const string Say = """ "cmd":"say","room":"deleted ids","text":"stamp" """;
        await Rooms.JoinAsync("deleted ids", "Retrier");
        await using var first = await app.BrowserAsync(app.Token("Retrier"));
        await first.AskAsync(1, Say);
        await Rooms.DeleteAsync("deleted ids", "Retrier", 2);

        await using var again = await app.BrowserAsync(
            app.Token("Retrier"),
            node: 1,
            $$"""{"op":"hello","v":1,"token":"{{first.Token}}"}"""
        );

        Assert.Equal(2, (long?)(await again.AskAsync(1, Say))["seq"]);
        Assert.Equal("IdUsed", (string?)(await again.AskAsync(1, """ "cmd":"leave","room":"deleted ids" """))["code"]);
    }

    private static async Task<string> PostAsync(HttpClient http, string route, string body, string key)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, route)
        {
            Content = new StringContent(body, Encoding.UTF8, "application/json"),
        };
        request.Headers.Add("Idempotency-Key", key);
        using var response = await http.SendAsync(request);
        var answer = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
        return $"{(int)response.StatusCode} {answer["seq"] ?? answer["code"]}";
    }

    /// <summary>Passes over other frames.</summary>
    private static async Task<JsonObject> NextAsync(RawClient client, string op)
    {
        while (true)
        {
            var frame = await client.NextAsync();
            Assert.NotNull(frame);
            if ((string?)frame["op"] == op)
                return frame;
        }
    }

    private async Task<JsonObject> AskAsync(RawClient client, string fields)
    {
        var answer = await client.AskAsync(++_id, fields);
        Assert.True((string?)answer["op"] == "ok", answer.ToJsonString());
        return answer;
    }

    /// <summary>Notifications reach a connection once the cluster knows of it.</summary>
    private async Task<RawClient> OnlineAsync(string user, int node = 0)
    {
        var client = await app.BrowserAsync(app.Token(user), node);
        await Eventually.IsAsync(
            $"{user} is online",
            () => app.Get<IPresence>().OnlineAsync([user]).GetAwaiter().GetResult().Count == 1,
            () => "offline"
        );
        return client;
    }
}
