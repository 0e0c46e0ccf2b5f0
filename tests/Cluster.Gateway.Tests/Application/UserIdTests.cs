using System.Security.Claims;
using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

public sealed class UserIdTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("sub", "Ann Lee", "17", "Ann Lee")]
    [InlineData(ClaimTypes.NameIdentifier, "Ann Lee", "17", "Ann Lee")]
    [InlineData(ClaimTypes.NameIdentifier, "ann@example.org", "17", null)]
    [InlineData("other", "ann", "ann", null)]
    public void The_name_is_the_id_only_without_a_stable_one_and_an_address_is_not_shown(
        string claim,
        string name,
        string user,
        string? shown
    )
    {
        var identity = new ClaimsIdentity([new(claim, "17"), new(ClaimTypes.Name, name)], "test");

        var credentials = Credentials.FromRequest(new DefaultHttpContext { User = new(identity) }, new());

        Assert.Equal((user, shown), (credentials.User, credentials.DisplayName));
    }

    [Fact]
    public async Task A_database_with_users_of_an_older_release_needs_a_choice_and_a_newer_one_does_not()
    {
        await JoinAsync(claim: null);
        await JoinAsync(claim: null);

        _folder.Execute("DELETE FROM ac_migration WHERE feature = 'stable-user-ids'");

        var rejection = await Assert.ThrowsAsync<ClusterStartException>(() => JoinAsync(claim: null));
        Assert.Contains("gateway.UserIdClaim = ClusterGatewayOptions.IdentityName", rejection.Message);
        await JoinAsync("Identity.Name");
        await Assert.ThrowsAsync<ClusterStartException>(() => JoinAsync(claim: null));
    }

    private async Task JoinAsync(string? claim)
    {
        var builder = TestApp.Builder(_folder);
        builder.Services.AddSingleton<TestHost>().AddClusterGateway(gateway => gateway.UserIdClaim = claim);
        await using var app = builder.Build();
        try
        {
            await app.StartAsync();
            await app.Services.GetRequiredService<IChatRooms>().JoinAsync("lobby", "ann");
        }
        finally
        {
            await app.StopAsync();
        }
    }
}
