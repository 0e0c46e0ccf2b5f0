using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>Without a user directory, clients send a name that they were shown in place of its user's id.</summary>
public sealed class MistakenNameTests
{
    [Fact]
    public async Task A_display_name_is_rejected_wherever_an_id_would_be_acted_on()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder, map: app => app.MapClusterApi());
        await node.Get<IChatHost>().Store.SetDisplayNameAsync("u2", "Bob Lee");
        await using var ann = await RawClient.GreetAsync(node.Url, "ann");
        await ann.AskAsync(1, """ "cmd":"create","room":"lobby" """);
        await ann.AskAsync(2, """ "cmd":"create","conference":"weekly" """);
        string[] commands =
        [
            """ "cmd":"join","direct":"Bob Lee" """,
            """ "cmd":"create","direct":"Bob Lee" """,
            """ "cmd":"say","direct":"bob lee ","text":"Hello" """,
            """ "cmd":"block","direct":"Bob Lee" """,
            """ "cmd":"do","room":"lobby","act":"ban","whom":"Bob Lee" """,
            """ "cmd":"do","room":"lobby","act":"invite","whom":"Bob Lee" """,
            """ "cmd":"do","conference":"weekly","act":"invite","whom":"Bob Lee" """,
            """ "cmd":"do","conference":"weekly","act":"host","whom":"Bob Lee" """,
        ];

        foreach (var (index, command) in commands.Index())
            Assert.Equal(
                (command, "UnknownUser"),
                (command, (string?)(await ann.AskAsync(index + 3, command))["code"])
            );

        using var http = new HttpClient { BaseAddress = node.Url };
        using var body = new StringContent("""{"text":"Hello"}""", null, "application/json");
        using var answer = await http.PostAsync("api/chat/direct/Bob Lee/messages?user=ann", body);
        Assert.Contains("display name", await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("u2")] // Has a display name.
    [InlineData("carl")] // Is in a room, and another user has taken the id as their name.
    [InlineData("dora")] // Has never signed in.
    public async Task An_id_is_accepted_whatever_others_call_themselves(string id)
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder);
        foreach (var (user, name) in new[] { ("u2", "Bob"), ("u3", "u2"), ("u4", "carl") })
            await node.Get<IChatHost>().Store.SetDisplayNameAsync(user, name);
        await node.Get<IChatRooms>().JoinAsync("lobby", "carl");
        await using var ann = await RawClient.GreetAsync(node.Url, "ann");

        var reply = await ann.AskAsync(1, $""" "cmd":"say","direct":"{id}","text":"Hello" """);

        Assert.Equal("ok", (string?)reply["op"]);
    }

    [Fact]
    public async Task The_rejection_does_not_tell_the_names_of_another_tenant()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(folder, after: services =>
            services.AddSingleton<IRoomPolicy, NoConversations>()
        );
        await node.Get<IChatHost>().Store.SetDisplayNameAsync("u2", "Bob Lee");
        await using var ann = await RawClient.GreetAsync(node.Url, "ann");
        await ann.AskAsync(1, """ "cmd":"create","room":"lobby" """);

        var reply = await ann.AskAsync(2, """ "cmd":"do","room":"lobby","act":"ban","whom":"Bob Lee" """);

        Assert.Equal("ok", (string?)reply["op"]);
    }

    private sealed class NoConversations : RoomPolicy
    {
        public override ValueTask<string?> AuthorizeAsync(
            ClaimsPrincipal user,
            RoomWish wish,
            string room,
            CancellationToken cancel
        ) => new(room == "lobby" ? null : "Another tenant");
    }
}
