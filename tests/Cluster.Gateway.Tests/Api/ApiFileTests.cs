using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway.Tests;

public sealed class ApiFileTests(TokenApp app) : IAsyncLifetime
{
    private const string Digits = "0123456789";

    public async ValueTask InitializeAsync() => await app.StartedAsync();

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Theory]
    [InlineData("", "", "200  0123456789")]
    [InlineData("bytes=2-4", "", "206 bytes 2-4/10 234")]
    [InlineData("Bytes=7-", "", "206 bytes 7-9/10 789")]
    [InlineData("bytes=-2", "", "206 bytes 8-9/10 89")]
    [InlineData("bytes=-99", "", "206 bytes 0-9/10 0123456789")]
    [InlineData("bytes=8-99", "ID", "206 bytes 8-9/10 89")]
    [InlineData("bytes=8-", "another", "200  0123456789")]
    [InlineData("items=2-4", "", "200  0123456789")]
    [InlineData("bytes=4-2", "", "200  0123456789")]
    [InlineData("bytes=0-1,4-5", "", "200  0123456789")]
    [InlineData("bytes=10-", "", "416 bytes */10 BadRange")]
    [InlineData("bytes=-0", "", "416 bytes */10 BadRange")]
    public async Task A_download_gets_the_range_that_it_names(string range, string ifRange, string expected)
    {
        using var http = app.Http(app.Token("Ranger"));
        var id = await SendFileAsync(http, "ranges", "Ranger");
        using var request = new HttpRequestMessage(HttpMethod.Get, $"rooms/ranges/files/{id}");
        if (range.Length > 0)
            request.Headers.TryAddWithoutValidation("Range", range);
        if (ifRange.Length > 0)
            request.Headers.TryAddWithoutValidation(
                "If-Range",
                $"\"{ifRange.Replace("ID", id, StringComparison.Ordinal)}\""
            );

        using var answer = await http.SendAsync(request);

        var body = await answer.Content.ReadAsStringAsync();
        var content = answer.IsSuccessStatusCode ? body : (string?)JsonNode.Parse(body)!["code"];
        Assert.Equal(expected, $"{(int)answer.StatusCode} {answer.Content.Headers.ContentRange} {content}");
    }

    [Theory]
    [InlineData("HEAD", "Range", "bytes=2-4", "200 10 ")]
    [InlineData("HEAD", "If-None-Match", "\"ID\"", "304 0 ")]
    [InlineData("GET", "If-None-Match", "\"other\", W/\"ID\"", "304 0 ")]
    [InlineData("GET", "If-None-Match", "*", "304 0 ")]
    [InlineData("GET", "If-None-Match", "\"other\"", "200 10 0123456789")]
    [InlineData("GET", "If-Match", "\"ID\"", "200 10 0123456789")]
    [InlineData("GET", "If-Match", "\"other\"", "412")]
    [InlineData("GET", "If-Match", "W/\"ID\"", "412")]
    public async Task A_download_answers_HEAD_and_conditions_on_its_ETag(
        string method,
        string header,
        string value,
        string expected
    )
    {
        using var http = app.Http(app.Token("Tagger"));
        var id = await SendFileAsync(http, "tags", "Tagger");
        using var request = new HttpRequestMessage(new HttpMethod(method), $"rooms/tags/files/{id}");
        request.Headers.TryAddWithoutValidation(header, value.Replace("ID", id, StringComparison.Ordinal));

        using var answer = await http.SendAsync(request);

        var body = await answer.Content.ReadAsStringAsync();
        Assert.StartsWith(
            expected,
            $"{(int)answer.StatusCode} {answer.Content.Headers.ContentLength ?? 0} {body}",
            StringComparison.Ordinal
        );
        if (expected != "412")
            Assert.Equal($"\"{id}\"", answer.Headers.ETag?.Tag);
    }

    [Fact]
    public async Task A_file_is_only_saved_by_browsers_and_only_for_those_who_may_read_its_message()
    {
        using HttpClient author = app.Http(app.Token("Filer")),
            other = app.Http(app.Token("Reader"), node: 1);
        var path = $"rooms/filed/files/{await SendFileAsync(author, "filed", "Filer")}";
        Assert.Equal(HttpStatusCode.Forbidden, (await other.GetAsync(path)).StatusCode);
        Assert.Equal(
            HttpStatusCode.Forbidden,
            (await other.PostAsync("rooms/filed/files?filename=a", new StringContent("a"))).StatusCode
        );

        await app.Get<IChatRooms>().JoinAsync("filed", "Reader");
        using var answer = await other.GetAsync(path);
        Assert.Equal(
            ("attachment", "<b>é.html"),
            (
                answer.Content.Headers.ContentDisposition!.DispositionType,
                answer.Content.Headers.ContentDisposition.FileNameStar
            )
        );
        Assert.Contains(
            "sandbox",
            answer.Headers.GetValues("Content-Security-Policy").Single(),
            StringComparison.Ordinal
        );

        await app.Get<IChatRooms>().JoinAsync("elsewhere", "Reader");
        Assert.Equal(
            HttpStatusCode.NotFound,
            (await other.GetAsync(path.Replace("filed", "elsewhere", StringComparison.Ordinal))).StatusCode
        );
        Assert.Equal(HttpStatusCode.NotFound, (await other.GetAsync("rooms/filed/files/..%5Csecret")).StatusCode);
        (
            await author.PostAsync("rooms/filed/actions", Json("""{"act":"ban","whom":"Reader"}"""))
        ).EnsureSuccessStatusCode();
        Assert.Equal(HttpStatusCode.Forbidden, (await other.GetAsync(path)).StatusCode);
    }

    [Fact]
    public async Task A_wrong_upload_is_told_why()
    {
        using var http = app.Http(app.Token("Sloppy"));
        await app.Get<IChatRooms>().JoinAsync("sloppy", "Sloppy");
        (string Query, HttpContent Content, string Cause)[] uploads =
        [
            ("", new StringContent("a"), "?filename="),
            ("?filename=a", new StringContent(""), "is empty"),
            ("?filename=a", new MultipartFormDataContent { new StringContent("a") }, "is a form"),
            ("?filename=a", JsonContent.Create("a", JsonStrings.Default.String), "Content-Length"),
        ];
        foreach (var (query, content, cause) in uploads)
        {
            using var answer = await http.PostAsync($"rooms/sloppy/files{query}", content);
            Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
            Assert.Contains(cause, await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }
    }

    private static StringContent Json(string body) => new(body, Encoding.UTF8, "application/json");

    private async Task<string> SendFileAsync(HttpClient http, string room, string user)
    {
        if (await app.Get<IChatRooms>().CreateAsync(room, user) is { Refusal: not RoomRefusal.None })
            await app.Get<IChatRooms>().JoinAsync(room, user);
        using var uploaded = await http.PostAsync(
            $"rooms/{room}/files?filename={Uri.EscapeDataString("../<b>é.html")}",
            new StringContent(Digits)
        );
        var id = (string)JsonNode.Parse(await uploaded.EnsureSuccessStatusCode().Content.ReadAsStringAsync())!["id"]!;
        (
            await http.PostAsync($"rooms/{room}/messages", Json($$"""{"text":"here","files":["{{id}}"]}"""))
        ).EnsureSuccessStatusCode();
        return id;
    }
}

[System.Text.Json.Serialization.JsonSerializable(typeof(string))]
internal sealed partial class JsonStrings : System.Text.Json.Serialization.JsonSerializerContext;
