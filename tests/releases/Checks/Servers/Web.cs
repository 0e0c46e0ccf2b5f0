using System.Text;
using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>HTTP requests to a node. Cookies are passed explicitly.</summary>
internal static class Web
{
    public static readonly HttpClient Http = new(
        new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false }
    );

    /// <param name="node">Its address.</param>
    /// <param name="route">Method and path, such as <c>GET /health/live</c>.</param>
    /// <param name="json">The body, with single quotes in place of double quotes.</param>
    /// <param name="cookie">The value of the Cookie header.</param>
    public static async Task<HttpResponseMessage> SendAsync(
        Uri node,
        string route,
        string? json = null,
        string? cookie = null
    )
    {
        var parts = route.Split(' ');
        using var request = new HttpRequestMessage(new HttpMethod(parts[0]), new Uri(node, parts[1]));
        if (json is not null)
            request.Content = new StringContent(json.Replace('\'', '"'), Encoding.UTF8, "application/json");
        if (cookie is not null)
            request.Headers.Add("Cookie", cookie);
        return await Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead); // Some routes are endless streams.
    }

    /// <summary>Returns the JSON answer to a request that must succeed.</summary>
    public static async Task<JsonNode> JsonAsync(Uri node, string route, string? json = null, string? cookie = null)
    {
        using var answer = await SendAsync(node, route, json, cookie);
        var text = await answer.Content.ReadAsStringAsync();
        Expect.True(answer.IsSuccessStatusCode, $"{route} succeeds; it answers {answer.StatusCode} {text}");
        return JsonNode.Parse(text)!;
    }

    /// <summary>Registers or signs in, and returns the cookie.</summary>
    public static async Task<string> CookieAsync(Uri node, string action, string name)
    {
        using var answer = await SendAsync(
            node,
            $"POST /account/{action}",
            $"{{'name':'{name}','password':'a long password'}}"
        );
        Expect.True(answer.IsSuccessStatusCode, $"{action} of {name} succeeds");
        return answer.Headers.GetValues("Set-Cookie").Single().Split(';')[0];
    }
}
