using ActorCluster.Sample.SignIn;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>Where people go on after sign-in: never to another server.</summary>
public sealed class ReturnPathTests
{
    [Theory]
    [InlineData("conference.html?name=a:b", "/conference.html?name=a:b")]
    [InlineData("/?room=x#top", "/?room=x#top")]
    [InlineData("?room=x", "/?room=x")]
    [InlineData(null, "/")]
    [InlineData("", "/")]
    [InlineData("//elsewhere.example", "/")]
    [InlineData("/\\elsewhere.example", "/")]
    [InlineData("/\t/elsewhere.example", "/")]
    [InlineData("https://elsewhere.example", "/")]
    [InlineData("javascript:alert(1)", "/")]
    public void Only_paths_of_this_server_lead_on(string? wanted, string path) =>
        Assert.Equal(path, ReturnPath.Sanitize(wanted));

    [Theory]
    [InlineData("", "/chat/")]
    [InlineData("/cluster", "/chat/cluster")]
    [InlineData("/chat/users.html", "/chat/users.html")]
    public void The_path_stays_below_the_path_base(string wanted, string path)
    {
        var request = new DefaultHttpContext().Request;
        request.PathBase = "/chat";
        request.QueryString = QueryString.Create("return", wanted);

        Assert.Equal(path, ReturnPath.Of(request));
    }
}
