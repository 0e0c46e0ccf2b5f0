using Microsoft.AspNetCore.SignalR;

namespace Online;

/// <summary>An ordinary hub. It needs no change for the backplane.</summary>
public sealed class LobbyHub : Hub
{
    public Task Say(string text) => Clients.All.SendAsync("Said", Context.UserIdentifier, text);

    public async Task<string> Knock(string connectionId)
    {
        using var patience = new CancellationTokenSource(TimeSpan.FromSeconds(10));
        return await Clients.Client(connectionId).InvokeAsync<string>("WhoIsThere", patience.Token);
    }
}

/// <summary>
/// For a trial only: anybody can connect under any name. With a sign-in, SignalR takes the id from its claims.
/// </summary>
public sealed class UserFromQuery : IUserIdProvider
{
    public string? GetUserId(HubConnectionContext connection) => connection.GetHttpContext()?.Request.Query["user"];
}
