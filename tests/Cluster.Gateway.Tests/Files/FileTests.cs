using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Files;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;
using static ActorCluster.Gateway.Tests.Frames;

namespace ActorCluster.Gateway.Tests;

/// <summary>Files on their way to rooms and from them, as HTTP shows them.</summary>
public sealed class FileTests(SharedNode shared) : IClassFixture<SharedNode>, IDisposable
{
    private static readonly byte[] s_png =
    [
        0x89,
        (byte)'P',
        (byte)'N',
        (byte)'G',
        0x0D,
        0x0A,
        0x1A,
        0x0A,
        .. new byte[40],
    ];

    private readonly HttpClient _http = new();
    private readonly string _room = $"\"room\":\"{Guid.NewGuid():N}\"";
    private readonly string _private = $"\"private\":\"{Guid.NewGuid():N}\"";
    private readonly string _ann = $"ann-{Guid.NewGuid():N}";
    private readonly string _bob = $"bob-{Guid.NewGuid():N}";

    [Fact]
    public void No_transport_tells_a_client_the_path_of_a_store_that_fails()
    {
        var failure = CallFailedException.OfFileStore("folder", "/mnt/chat does not exist.");

        Assert.All([FileRejection.From(failure).Message, Failures.ToRejection(failure)!.Message], told =>
            Assert.Equal(failure.ForClients, told)
        );
    }

    [Fact]
    public async Task A_file_goes_with_one_message_and_whoever_is_in_the_room_gets_it_whole()
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        await ann.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        var content = new byte[ForwardStream.PieceBytes * 2 + 5];
        Random.Shared.NextBytes(content);
        content[0] = 0;
        var file = await JsonOf(await BringAsync(ann, 2, "plan é.bin", content));
        Assert.Equal(
            ("plan é.bin", "application/octet-stream", content.Length),
            ((string?)file["name"], (string?)file["type"], (long)file["bytes"]!)
        );

        var said = await ann.AskAsync(3, $"\"cmd\":\"say\",\"text\":\"\",\"files\":[\"{file["id"]}\"],{_room}");
        Told(
            await ann.AskAsync(4, $"\"cmd\":\"say\",\"text\":\"\",\"files\":[\"{file["id"]}\"],{_room}"),
            "err",
            "NoSuchFile",
            "attached once"
        );
        await using var bob = await RawClient.GreetAsync(shared.Url, _bob);
        Told(
            await bob.AskAsync(1, $"\"cmd\":\"file\",\"file\":\"{file["id"]}\",{_room}"),
            "err",
            "NoSuchFile",
            "you do not have access"
        );
        await bob.AskAsync(2, $"\"cmd\":\"join\",{_room}");
        var item = (await bob.AskAsync(3, $"\"cmd\":\"history\",\"before\":99,\"limit\":2,{_room}"))["items"]!
            .AsArray()
            .Single(i => (long)i!["seq"]! == (long)said["seq"]!);
        Assert.Equal(file.ToJsonString(), item!["files"]![0]!.ToJsonString());

        using var got = await GetAsync(bob, 4, file, _room);
        Assert.Equal(content, await got.Content.ReadAsByteArrayAsync());
        Assert.Equal(
            "attachment; filename=\"plan _.bin\"; filename*=UTF-8''plan%20%C3%A9.bin",
            got.Content.Headers.GetValues("Content-Disposition").Single()
        );
        AssertHarmless(got);

        using var head = await _http.SendAsync(new(HttpMethod.Head, got.RequestMessage!.RequestUri));
        Assert.Equal((HttpStatusCode.OK, content.Length), (head.StatusCode, head.Content.Headers.ContentLength));

        await ann.AskAsync(5, $"\"cmd\":\"delete\",\"seq\":{said["seq"]},{_room}");
        Told(
            await bob.AskAsync(5, $"\"cmd\":\"file\",\"file\":\"{file["id"]}\",{_room}"),
            "err",
            "NoSuchFile",
            "you do not have access"
        );
    }

    [Theory]
    [InlineData(
        "cat.svg",
        "<svg xmlns='http://www.w3.org/2000/svg'><script>alert(1)</script></svg>",
        "application/octet-stream",
        "attachment"
    )]
    [InlineData("cat.png", "<!doctype html><script>alert(1)</script>", "application/octet-stream", "attachment")]
    [InlineData("cat.html", "GIF89a<script>alert(1)</script>", "image/gif", "inline")] // No browser runs a picture, whatever it is called.
    public async Task What_is_no_picture_is_only_ever_saved_whatever_it_is_called(
        string name,
        string content,
        string type,
        string disposition
    )
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        await ann.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        var file = await JsonOf(await BringAsync(ann, 2, name, Encoding.UTF8.GetBytes(content), "image/svg+xml"));
        await ann.AskAsync(3, $"\"cmd\":\"say\",\"text\":\"\",\"files\":[\"{file["id"]}\"],{_room}");
        using var got = await GetAsync(ann, 4, file, _room);
        Assert.Equal(
            (type, disposition),
            (got.Content.Headers.ContentType!.ToString(), got.Content.Headers.ContentDisposition!.DispositionType)
        );
        AssertHarmless(got);
    }

    [Theory]
    [InlineData("../../x", "x")]
    [InlineData("C:\\\\temp\\\\\\u202egpj.exe\\u0000\\r\\nSet-Cookie: a=b", "gpj.exeSet-Cookie: a=b")]
    [InlineData("<img src=x onerror=alert(1)>", "<img src=x onerror=alert(1)>")] // Text stays text.
    public async Task A_name_is_no_path_and_has_nothing_in_it_that_cannot_be_seen(string given, string kept)
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        await ann.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        Assert.Equal(kept, (string?)(await JsonOf(await BringAsync(ann, 2, given, s_png)))["name"]);
    }

    [Fact]
    public async Task What_cannot_be_taken_is_refused_in_words_before_it_is_sent()
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        Told(
            await ann.AskAsync(1, $"\"cmd\":\"attach\",\"name\":\"a\",\"bytes\":1,{_room}"),
            "err",
            "NotInRoom",
            "join it first"
        );
        await ann.AskAsync(2, $"\"cmd\":\"join\",{_room}");
        Told(
            await ann.AskAsync(3, $"\"cmd\":\"attach\",\"name\":\"a\",\"bytes\":{(25 << 20) + 1},{_room}"),
            "err",
            "FileTooLarge",
            "25 MB"
        );
        Told(
            await ann.AskAsync(4, $"\"cmd\":\"attach\",\"name\":\"a\",\"bytes\":0,{_room}"),
            "err",
            "FileEmpty",
            "nothing to send"
        );
        Told(
            await ann.AskAsync(5, $"\"cmd\":\"attach\",\"name\":\"../..\",\"bytes\":1,{_room}"),
            "err",
            "BadCommand",
            "without a path"
        );
        Told(
            await ann.AskAsync(6, "\"cmd\":\"attach\",\"name\":\"a\",\"bytes\":1,\"conference\":\"x\""),
            "err",
            "BadCommand",
            "in a conference"
        );
        Told(
            await ann.AskAsync(
                7,
                $"\"cmd\":\"say\",\"text\":\"\",\"files\":[{string.Join(',', Enumerable.Range(0, 11).Select(i => $"\"{i}\""))}],{_room}"
            ),
            "err",
            "BadCommand",
            "10 files"
        );
        Told(
            await ann.AskAsync(11, $"\"cmd\":\"say\",\"text\":\"\",\"files\":[\"\\u0000\"],{_room}"),
            "err",
            "BadCommand",
            "the ids of"
        ); // PostgreSQL would take the command for a store that is away.
        Told(
            await ann.AskAsync(12, $"\"cmd\":\"attach\",\"name\":\"\\u200b.\",\"bytes\":1,{_room}"),
            "err",
            "BadCommand",
            "visible characters"
        );
        Told(
            await ann.AskAsync(8, $"\"cmd\":\"file\",\"file\":\"' OR 1=1\",{_room}"),
            "err",
            "BadCommand",
            "the id of one"
        );
        await ann.AskAsync(9, $"\"cmd\":\"do\",\"act\":\"close\",{_room}");
        Told(
            await ann.AskAsync(10, $"\"cmd\":\"attach\",\"name\":\"a\",\"bytes\":1,{_room}"),
            "err",
            "Closed",
            "is closed"
        );
    }

    [Fact]
    public async Task A_file_of_another_length_than_announced_leaves_nothing_behind()
    {
        await using var node = await TestNode.StartAsync();
        await using var ann = await RawClient.GreetAsync(node.Url, _ann);
        await ann.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        var length = ForwardStream.PieceBytes + 10;
        var address = await AddressAsync(
            node.Url,
            ann,
            2,
            $"\"cmd\":\"attach\",\"name\":\"a\",\"bytes\":{length},{_room}"
        );
        await RefusedAsync(
            HttpStatusCode.RequestEntityTooLarge,
            "FileTooLarge",
            new ByteArrayContent(new byte[length + 1])
        );
        await RefusedAsync(HttpStatusCode.RequestEntityTooLarge, "FileTooLarge", Unannounced(length + 1));
        await RefusedAsync(HttpStatusCode.BadRequest, "FileCutOff", new ByteArrayContent(new byte[length - 1]));
        await RefusedAsync(HttpStatusCode.BadRequest, "FileCutOff", Unannounced(length - 1));
        await RefusedAsync(HttpStatusCode.BadRequest, "FileCutOff", new ByteArrayContent([]));

        using (var socket = new TcpClient(node.Url.Host, node.Url.Port))
        {
            var head =
                $"POST {address.AbsolutePath} HTTP/1.1\r\nHost: {node.Url.Authority}\r\nContent-Length: {length}\r\n\r\n";
            await socket
                .GetStream()
                .WriteAsync((byte[])[.. Encoding.ASCII.GetBytes(head), .. new byte[ForwardStream.PieceBytes]]);
            await Eventually.IsAsync(
                "the file has begun",
                () => Task.FromResult(node.Cluster.Files.Count == 1),
                () => $"{node.Cluster.Files.Count} files"
            );
        }
        await Eventually.IsAsync(
            "a file that was cut off is gone",
            () => Task.FromResult(node.Cluster.Files.Count == 0),
            () => $"{node.Cluster.Files.Count} files"
        );

        async Task RefusedAsync(HttpStatusCode status, string code, HttpContent content)
        {
            using var answer = await _http.PostAsync(address, content);
            Assert.Equal((status, code), (answer.StatusCode, (string?)(await JsonOf(answer))["code"]));
            Assert.Equal(0, node.Cluster.Files.Count);
        }

        static StreamContent Unannounced(int bytes) => new(new Endless(bytes));
    }

    [Theory]
    [InlineData(false, 500, "FileDamaged", "operator")]
    [InlineData(true, 503, "StoreUnavailable", "try again")]
    public async Task A_download_that_fails_at_its_first_byte_gets_a_status(
        bool storeFails,
        int status,
        string code,
        string says
    )
    {
        await using var node = await TestNode.StartAsync();
        await using var ann = await RawClient.GreetAsync(node.Url, _ann);
        await ann.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        var address = await AddressAsync(
            node.Url,
            ann,
            2,
            $"\"cmd\":\"attach\",\"name\":\"a\",\"bytes\":{s_png.Length},{_room}"
        );
        var file = await JsonOf(await _http.PostAsync(address, new ByteArrayContent(s_png)));
        await ann.AskAsync(3, $"\"cmd\":\"say\",\"text\":\"\",\"files\":[\"{file["id"]}\"],{_room}");
        var store = new Pipe();
        await store.Writer.CompleteAsync(storeFails ? new IOException("Input/output error") : null);
        node.Cluster.Files.WrongContent = store.Reader.AsStream();

        address = await AddressAsync(node.Url, ann, 4, $"\"cmd\":\"file\",\"file\":\"{file["id"]}\",{_room}");

        Assert.Equal(storeFails, (bool?)(await RefusedAsync(address, null, status, code, says))["retry"] ?? false);
    }

    [Fact]
    public async Task An_address_is_good_for_some_minutes_and_for_what_it_was_given()
    {
        await using var node = await TestNode.StartAsync();
        await using var ann = await RawClient.GreetAsync(node.Url, _ann);
        await using var bob = await RawClient.GreetAsync(node.Url, _bob);
        await ann.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        await bob.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        var address = await AddressAsync(
            node.Url,
            ann,
            2,
            $"\"cmd\":\"attach\",\"name\":\"a\",\"bytes\":{s_png.Length},{_room}"
        );
        var forged = new Uri(address.AbsoluteUri[..^4] + "AAAA");
        await RefusedAsync(forged, s_png, 403, "BadToken", "not issued by this cluster");
        await RefusedAsync(
            new Uri(node.Url, $"/ws/files/{ann.Token}"),
            s_png,
            403,
            "BadToken",
            "not issued by this cluster"
        );
        await RefusedAsync(address, null, 403, "BadToken", ""); // It is for bringing a file, not for getting one.

        node.Cluster.IsStoreAway = true;
        var away = await RefusedAsync(address, s_png, 503, "StoreUnavailable", "");
        Assert.True((bool)away["retry"]!);
        node.Cluster.IsStoreAway = false;

        await ann.AskAsync(3, $"\"cmd\":\"do\",\"act\":\"moderator\",\"whom\":\"{_bob}\",{_room}");
        var bobs = await AddressAsync(
            node.Url,
            bob,
            2,
            $"\"cmd\":\"attach\",\"name\":\"a\",\"bytes\":{s_png.Length},{_room}"
        );
        await ann.AskAsync(4, $"\"cmd\":\"do\",\"act\":\"ban\",\"whom\":\"{_bob}\",{_room}");
        await RefusedAsync(bobs, s_png, 403, "NotInRoom", "any more");

        node.Cluster.Files.WaitingMax = 0;
        await RefusedAsync(address, s_png, 429, "TooManyFiles", "after a day");
        node.Host.Time.Advance(TimeSpan.FromMinutes(15)); // Some proxies read a whole file before they hand it on.
        await RefusedAsync(address, s_png, 429, "TooManyFiles", "after a day");
        node.Host.Time.Advance(TimeSpan.FromMinutes(2));
        await RefusedAsync(address, s_png, 403, "BadToken", "has expired");
        Assert.Equal(0, node.Cluster.Files.Count);
    }

    [Fact]
    public async Task Whoever_was_removed_or_came_later_gets_no_file_of_a_private_room()
    {
        await using var ann = await RawClient.GreetAsync(shared.Url, _ann);
        await using var bob = await RawClient.GreetAsync(shared.Url, _bob);
        await ann.AskAsync(1, $"\"cmd\":\"create\",{_private}");
        var early = await SayAsync(ann, 2);
        await ann.AskAsync(4, $"\"cmd\":\"do\",\"act\":\"invite\",\"whom\":\"{_bob}\",{_private}");
        await bob.AskAsync(1, $"\"cmd\":\"join\",{_private}");
        var late = await SayAsync(ann, 5);
        Told(
            await bob.AskAsync(2, $"\"cmd\":\"file\",\"file\":\"{early["id"]}\",{_private}"),
            "err",
            "NoSuchFile",
            "you do not have access"
        );
        var absent = await bob.AskAsync(3, $"\"cmd\":\"file\",\"file\":\"{Guid.NewGuid():N}\",{_private}");
        Told(absent, "err", "NoSuchFile", "you do not have access");
        var address = await AddressAsync(shared.Url, bob, 4, $"\"cmd\":\"file\",\"file\":\"{late["id"]}\",{_private}");
        using (var got = await _http.GetAsync(address))
            Assert.Equal(
                ("image/png", "inline"),
                (got.Content.Headers.ContentType!.ToString(), got.Content.Headers.ContentDisposition!.DispositionType)
            );
        await ann.AskAsync(7, $"\"cmd\":\"do\",\"act\":\"remove\",\"whom\":\"{_bob}\",{_private}");
        await RefusedAsync(address, null, 404, "NoSuchFile", "you do not have access");

        async Task<JsonObject> SayAsync(RawClient user, long id)
        {
            var file = await JsonOf(await BringAsync(user, id, "cat.png", s_png, room: _private));
            Assert.Equal(
                "ok",
                (string?)
                    (
                        await user.AskAsync(
                            id + 1,
                            $"\"cmd\":\"say\",\"text\":\"\",\"files\":[\"{file["id"]}\"],{_private}"
                        )
                    )["op"]
            );
            return file;
        }
    }

    [Fact]
    public async Task A_user_brings_a_few_files_at_once_and_others_are_not_held_up()
    {
        var content = new byte[100_000]; // What is shorter waits in the client.
        await using var node = await TestNode.StartAsync();
        await using var ann = await RawClient.GreetAsync(node.Url, _ann);
        await using var bob = await RawClient.GreetAsync(node.Url, _bob);
        await ann.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        await bob.AskAsync(1, $"\"cmd\":\"join\",{_room}");
        var address = await AddressAsync(
            node.Url,
            ann,
            2,
            $"\"cmd\":\"attach\",\"name\":\"a\",\"bytes\":{content.Length},{_room}"
        );
        var slow = Enumerable.Range(0, GatewayLimits.UploadsPerUser).Select(_ => new Held(content)).ToList();

        // A body is read only once the server asks for it, so each upload has its place before one more is tried.
        using var asking = new HttpClient(
            new SocketsHttpHandler { Expect100ContinueTimeout = Timeout.InfiniteTimeSpan }
        );
        asking.DefaultRequestHeaders.ExpectContinue = true;
        var sending = slow.ConvertAll(held => asking.PostAsync(address, new StreamContent(held)));
        await Task.WhenAll(slow.Select(s => s.Reached));
        using (var more = await _http.PostAsync(address, new ByteArrayContent(content)))
            Assert.Equal(
                (HttpStatusCode.ServiceUnavailable, "Busy"),
                (more.StatusCode, (string?)(await JsonOf(more))["code"])
            );
        using (
            var others = await _http.PostAsync(
                await AddressAsync(
                    node.Url,
                    bob,
                    2,
                    $"\"cmd\":\"attach\",\"name\":\"a\",\"bytes\":{content.Length},{_room}"
                ),
                new ByteArrayContent(content)
            )
        )
            Assert.Equal(HttpStatusCode.OK, others.StatusCode);
        slow.ForEach(s => s.Go());
        foreach (var answer in await Task.WhenAll(sending))
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
    }

    [Fact]
    public async Task An_upload_that_falls_silent_ends_after_a_minute()
    {
        var clock = new FakeTimeProvider();
        using var transfers = new FileTransfers(files: null!, clock); // It stores nothing before it knows the file's type.
        var body = new Pipe();
        await body.Writer.WriteAsync(new byte[1]);
        var context = new DefaultHttpContext { Request = { Body = body.Reader.AsStream() } };
        var upload = transfers.UploadAsync(context, new FileUpload("lobby", _ann, "plan.bin", 5_000));

        clock.Advance(TimeSpan.FromSeconds(59));
        Assert.False(upload.IsCompleted);
        clock.Advance(TimeSpan.FromSeconds(1));

        Assert.Contains(
            "no data arrived for 60 s",
            (await upload.WaitAsync(TimeSpan.FromSeconds(30)))!.Message,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task A_page_of_another_node_may_send_and_fetch()
    {
        using var asked = await _http.SendAsync(
            new HttpRequestMessage(HttpMethod.Options, new Uri(shared.Url, "/ws/files/x"))
            {
                Headers = { { "Origin", "http://elsewhere" }, { "Access-Control-Request-Method", "POST" } },
            }
        );
        Assert.Equal(
            (HttpStatusCode.NoContent, "*"),
            (asked.StatusCode, asked.Headers.GetValues("Access-Control-Allow-Origin").Single())
        );
        Assert.False(asked.Headers.Contains("Access-Control-Allow-Credentials")); // Addresses count, cookies do not.
    }

    public void Dispose() => _http.Dispose();

    private static void AssertHarmless(HttpResponseMessage got)
    {
        Assert.Equal("nosniff", got.Headers.GetValues("X-Content-Type-Options").Single());
        Assert.Equal("sandbox; default-src 'none'", got.Headers.GetValues("Content-Security-Policy").Single());
        Assert.Equal("private", got.Headers.GetValues("Cache-Control").Single());
    }

    private static async Task<JsonObject> JsonOf(HttpResponseMessage answer) =>
        JsonNode.Parse(await answer.Content.ReadAsStringAsync())!.AsObject();

    private static async Task<Uri> AddressAsync(Uri node, RawClient user, long id, string command)
    {
        var answer = await user.AskAsync(id, command);
        Assert.True(answer["url"] is not null, $"Expected an address; found {answer.ToJsonString()}");
        return new Uri(new Uri(node, "/ws"), (string)answer["url"]!);
    }

    private async Task<HttpResponseMessage> BringAsync(
        RawClient user,
        long id,
        string name,
        byte[] content,
        string? type = null,
        string? room = null
    )
    {
        var bytes = new ByteArrayContent(content);
        if (type is not null)
            bytes.Headers.ContentType = new(type);
        return await _http.PostAsync(
            await AddressAsync(
                shared.Url,
                user,
                id,
                $"\"cmd\":\"attach\",\"name\":\"{name}\",\"bytes\":{content.Length},{room ?? _room}"
            ),
            bytes
        );
    }

    private async Task<HttpResponseMessage> GetAsync(RawClient user, long id, JsonObject file, string room) =>
        await _http.GetAsync(
            await AddressAsync(shared.Url, user, id, $"\"cmd\":\"file\",\"file\":\"{file["id"]}\",{room}")
        );

    private async Task<JsonObject> RefusedAsync(Uri address, byte[]? content, int status, string code, string says)
    {
        using var answer = content is null
            ? await _http.GetAsync(address)
            : await _http.PostAsync(address, new ByteArrayContent(content));
        var told = await JsonOf(answer);
        Assert.Equal((status, code), ((int)answer.StatusCode, (string?)told["code"]));
        Assert.Contains(says, (string)told["message"]!, StringComparison.Ordinal);
        return told;
    }

    /// <summary>So many bytes, of which nobody knows before how many.</summary>
    private class Endless(int bytes) : Stream
    {
        private int _left = bytes;

        public override bool CanRead => true;

        public override bool CanSeek => false;

        public override bool CanWrite => false;

        public override long Length => throw new NotSupportedException();

        public override long Position
        {
            get => throw new NotSupportedException();
            set => throw new NotSupportedException();
        }

        public override int Read(byte[] buffer, int offset, int count)
        {
            var length = Math.Min(count, _left);
            _left -= length;
            return length;
        }

        public override void Flush() => throw new NotSupportedException();

        public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

        public override void SetLength(long value) => throw new NotSupportedException();

        public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();
    }

    /// <summary>Bytes whose second half comes when it is let go.</summary>
    private sealed class Held(byte[] content) : Endless(content.Length)
    {
        private readonly TaskCompletionSource _reached = new(TaskCreationOptions.RunContinuationsAsynchronously);
        private readonly TaskCompletionSource _go = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public Task Reached => _reached.Task;

        public void Go() => _go.SetResult();

        public override async ValueTask<int> ReadAsync(
            Memory<byte> buffer,
            CancellationToken cancellationToken = default
        )
        {
            if (!_reached.TrySetResult())
                await _go.Task;
            return Read([], 0, Math.Min(buffer.Length, content.Length / 2));
        }
    }
}
