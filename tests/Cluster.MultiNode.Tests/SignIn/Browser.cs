using System.Net;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorCluster.MultiNode.Tests.SignIn;

/// <summary>
/// Keeps cookies and follows no link by itself. Like Safari, it takes Secure cookies over HTTPS only, and also at
/// localhost.
/// </summary>
internal sealed class Browser : IDisposable
{
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false });
    private readonly Dictionary<string, string> _cookies = [];

    /// <summary>What the server said of the last cookie that it set.</summary>
    public string LastCookie { get; private set; } = "";

    public Dictionary<string, string> Headers { get; } = [];

    public async Task<HttpResponseMessage> SendAsync(
        HttpMethod method,
        Uri url,
        string? body = null,
        string type = "application/json"
    )
    {
        using var request = new HttpRequestMessage(method, url);
        if (body is not null)
            request.Content = new StringContent(body, Encoding.UTF8, type);
        if (_cookies.Count > 0)
            request.Headers.Add("Cookie", string.Join("; ", _cookies.Select(c => $"{c.Key}={c.Value}")));
        foreach (var (name, value) in Headers)
            request.Headers.TryAddWithoutValidation(name, value);
        var answer = await _http.SendAsync(request);
        foreach (var set in answer.Headers.TryGetValues("Set-Cookie", out var cookies) ? cookies : [])
        {
            LastCookie = set;
            if (url.Scheme == Uri.UriSchemeHttp && set.Contains("; secure", StringComparison.OrdinalIgnoreCase))
                continue;
            var pair = set.Split(';')[0].Split('=', 2);
            if (pair[1].Length == 0)
                _cookies.Remove(pair[0]);
            else
                _cookies[pair[0]] = pair[1];
        }
        return answer;
    }

    /// <summary>Status and answer of a POST with a name and a password, and more members if wanted.</summary>
    public async Task<(HttpStatusCode Status, JsonNode? Answer)> OrderAsync(
        SignInServer server,
        string what,
        string name,
        string password,
        string more = ""
    )
    {
        using var answer = await SendAsync(
            HttpMethod.Post,
            new Uri(server.Url, $"/account/{what}"),
            $$"""{"name":{{JsonValue.Create(name).ToJsonString()}},"password":"{{password}}"{{more}}}"""
        );
        return (answer.StatusCode, JsonNode.Parse(await answer.Content.ReadAsStringAsync()));
    }

    /// <summary>Name and roles, as the server knows them.</summary>
    public async Task<string> MeAsync(SignInServer server, string query = "")
    {
        using var answer = await SendAsync(HttpMethod.Get, new Uri(server.Url, "/account/me" + query));
        if (!answer.IsSuccessStatusCode)
            return answer.StatusCode.ToString();
        var me = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
        return string.Join(
            ' ',
            [
                me["user"]?.GetValue<string>() ?? "nobody",
                .. me["roles"]!.AsArray().Select(role => role!.GetValue<string>()),
            ]
        );
    }

    public void Dispose() => _http.Dispose();
}
