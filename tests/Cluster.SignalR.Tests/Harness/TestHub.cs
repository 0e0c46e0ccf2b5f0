using Microsoft.AspNetCore.SignalR;

namespace ActorCluster.SignalR.Tests;

/// <summary>A hub that knows nothing of its backplane, but for one question.</summary>
public sealed class TestHub(IHubDirectory<TestHub> directory) : Hub
{
    public Task Join(string group) => Groups.AddToGroupAsync(Context.ConnectionId, group);

    public void JoinBlocking(string group) => Join(group).Wait();

    public Task Say(string group, string text) => Clients.Group(group).SendAsync("Said", text);

    public Task Whisper(string user, string text) => Clients.User(user).SendAsync("Said", text);

    public Task<Order> Ask(string connection) =>
        Clients.Client(connection).InvokeAsync<Order>("Ask", "tea", Context.ConnectionAborted);

    public async Task SayAndHangUp(string group, string text)
    {
        await Say(group, text);
        Context.Abort();
    }

    public override async Task OnDisconnectedAsync(Exception? exception)
    {
        if (Context.UserIdentifier is { } user && !await directory.IsOnlineAsync(user))
            await Say($"friends of {user}", $"{user} is offline");
    }
}

public sealed class Order
{
    public string Item { get; set; } = "";

    public int Count { get; set; }
}

public sealed class OtherHub : Hub;
