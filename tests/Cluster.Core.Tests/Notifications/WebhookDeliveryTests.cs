using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.Hosting;
using ActorCluster.Notifications;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Notifications;

public sealed class WebhookDeliveryTests(ITestOutputHelper output) : IDisposable
{
    private const string Secret = "a secret of its own";

    private readonly ScriptedReceiver _receiver = new();

    public void Dispose() => _receiver.Dispose();

    [Fact]
    public async Task A_request_names_its_sender() =>
        Assert.Matches(
            @"^ActorCluster/\d+\.\d+\.\d+$",
            (await PostAsync(Secret, "{}")).GetValueOrDefault("User-Agent", "")
        );

    [Fact]
    public async Task The_signature_is_that_of_the_standards_example() =>
        Assert.Equal(
            "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=",
            (await PostAsync("whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw", """{"test": 2432232314}"""))["webhook-signature"]
        );

    [Theory]
    [InlineData("whsec_MDEyMzQ1Njc4OWFiY2RlZg", "30313233343536373839616263646566")]
    [InlineData("whsec_MDEyMzQ1Njc4OWFiY2RlZg=", "30313233343536373839616263646566")]
    [InlineData("whsec_MDEyMzQ1Njc4OWFiY2RlZv", "30313233343536373839616263646566")]
    [InlineData("whsec_-_-_MDEyMzQ1Njc4OWE=", "fbffbf3031323334353637383961")]
    [InlineData("whsec_this is no Base64!", null)]
    [InlineData("MDEyMzQ1Njc4OWFiY2RlZg", null)]
    public async Task Irregular_Base64_signs_as_a_text_and_decoded(string secret, string? decoded)
    {
        var request = await PostAsync(secret, """{"text":"Grüße 👋"}""");

        var signed = Encoding.UTF8.GetBytes(
            $"{request["webhook-id"]}.{request["webhook-timestamp"]}.{request["body"]}"
        );
        byte[][] keys = decoded is null
            ? [Encoding.UTF8.GetBytes(secret)]
            : [Encoding.UTF8.GetBytes(secret), Convert.FromHexString(decoded)];
        Assert.Equal(
            keys.Select(key => $"v1,{Convert.ToBase64String(HMACSHA256.HashData(key, signed))}"),
            request["webhook-signature"].Split(' ')
        );
    }

    [Theory]
    [InlineData("429 Too Many Requests|Retry-After: 120", "429. The next attempt waits 120 s for its Retry-After.")]
    [InlineData("503 Unavailable|retry-after:  2 ", "503. The next attempt waits 2 s for its Retry-After.")]
    [InlineData(
        "429 Too Many Requests|Retry-After: 999999999",
        "429. The next attempt waits 3600 s for its Retry-After."
    )]
    [InlineData(
        "429 Too Many Requests|Retry-After: 7|Retry-After: 9",
        "429. The next attempt waits 7 s for its Retry-After."
    )]
    [InlineData(
        "503 Unavailable|Retry-After: Thu, 25 Feb 2021 15:03:10 GMT",
        "503. The next attempt waits 60 s for its Retry-After."
    )]
    [InlineData(
        "503 Unavailable|Retry-After: Thursday, 25-Feb-21 15:02:40 GMT",
        "503. The next attempt waits 30 s for its Retry-After."
    )]
    [InlineData(
        "503 Unavailable|Date: Mon, 01 Jan 2001 08:00:00 GMT|Retry-After: Mon, 01 Jan 2001 08:00:45 GMT",
        "503. The next attempt waits 45 s for its Retry-After."
    )]
    [InlineData("503 Unavailable|Retry-After: Mon, 01 Jan 2001 08:00:45 GMT", "503.")]
    [InlineData("429 Too Many Requests|Retry-After: 1.5", "429.")]
    [InlineData("429 Too Many Requests|Retry-After: -5", "429.")]
    [InlineData("429 Too Many Requests|Retry-After: NaN", "429.")]
    [InlineData("429 Too Many Requests|Retry-After:", "429.")]
    [InlineData(
        "410 Gone",
        "410. It is retried anyway; if the receiver is permanently gone, remove it from the settings."
    )]
    public async Task A_rejection_says_what_follows(string answer, string message)
    {
        var failure = await Assert.ThrowsAnyAsync<HttpRequestException>(() => PostAsync(Secret, "{}", answer));

        Assert.Equal($"The receiver responded with {message}", failure.Message);
    }

    [Fact]
    public async Task The_feed_waits_as_long_as_the_receiver_asks_and_warns_of_a_long_wait()
    {
        await using var net = new TestNet(output)
        {
            Settings = (_, options) => options.Webhooks["crm"] = new() { Url = _receiver.Url, Secret = Secret },
        };
        var node = (await net.StartInOrderAsync("ann"))[0];
        await node.Rooms.JoinAsync("lobby", "eve");

        await AssertWaitsAsync("429 Too Many Requests", "Retry-After: 600");

        await TestNet.UntilAsync(
            "ann warns",
            () => node.Features.Stages.Warnings,
            found => found.Any(w => w.Text.Contains("webhook-crm", StringComparison.Ordinal))
        );
        Assert.False(_receiver.HasCaller);
    }

    [Fact]
    public async Task Notifications_wait_as_long_as_the_receiver_asks()
    {
        await using var net = new TestNet(output)
        {
            Settings = (_, options) =>
                options.Notify = new()
                {
                    Gather = TimeSpan.Zero,
                    Pause = TimeSpan.FromSeconds(1),
                    Webhook = { Url = _receiver.Url, Secret = Secret },
                },
        };
        await net.StartInOrderAsync("ann");

        await AssertWaitsAsync("200 OK");
    }

    private async Task AssertWaitsAsync(params string[] then)
    {
        await TestNet.UntilAsync("a request comes", () => _receiver.HasCaller);
        var since = Stopwatch.GetTimestamp();
        var first = await _receiver.AnswerAsync("429 Too Many Requests", "Retry-After: 2");
        var second = await _receiver.AnswerAsync(then);

        Assert.InRange(Stopwatch.GetElapsedTime(since), TimeSpan.FromSeconds(2), TimeSpan.MaxValue);
        Assert.Equal(first["webhook-id"], second["webhook-id"]);
    }

    private async Task<Dictionary<string, string>> PostAsync(
        string secret,
        string body,
        string answer = "204 No Content"
    )
    {
        var now = DateTimeOffset.FromUnixTimeSeconds(1614265330);
        var request = _receiver.AnswerAsync(answer.Split('|'));
        await StandardWebhook.PostAsync(
            _receiver.Url,
            [secret],
            "msg_p5jXN8AQM9LWM0D4loKWxJek",
            body,
            now,
            CancellationToken.None
        );
        return await request;
    }
}
