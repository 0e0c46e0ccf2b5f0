using System.Collections.Concurrent;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>
/// What the access model leaves out of streamed messages: filters, limits, the .NET client and pages of messages.
/// </summary>
public sealed class ApiPieceTests
{
    [Fact]
    public async Task Filters_see_the_text_so_far_before_any_reader_and_a_late_reader_gets_all_of_it()
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(
            folder,
            after: services => services.AddSingleton<IMessageFilter, Censor>(),
            map: app => app.MapClusterApi()
        );
        using var http = new HttpClient { BaseAddress = new(node.Url, "/api/chat/rooms/lobby/") };
        http.DefaultRequestHeaders.Authorization = new("Bearer", "bot");
        await using var ann = await ChatUser.ConnectAsync("ann", node.Url);
        var seen = new ConcurrentQueue<string>();
        ann.Client.MessageGrew += growth => seen.Enqueue(growth.Text);
        await node.Get<IChatRooms>().JoinAsync("lobby", "bot");

        Assert.Equal("", await PostAsync("messages", """{"text":"Oh ","streamed":true}"""));
        Assert.Equal("", await AppendAsync(1, "da"));
        await ann.Client.JoinAsync("lobby");
        await SeesAsync("Oh da");
        Assert.Equal("", await AppendAsync(2, "rn, for"));
        Assert.Equal("", await AppendAsync(2, "rn, for"));
        Assert.Equal("WrongPiece", await PostAsync("messages/2/pieces", """{"piece":2,"text":"LOST","last":true}"""));
        Assert.Equal("WrongPiece", await AppendAsync(4, "darn"));
        Assert.Equal("Filtered", await AppendAsync(3, "bidden"));
        Assert.Equal("TextTooLong", await AppendAsync(3, new string('x', 8_001)));
        Assert.Equal("BadCommand", await AppendAsync(3, @"\ud83d"));
        await SeesAsync("Oh ****, for");
        for (var piece = 3; piece <= 5; piece++)
            Assert.Equal("", await AppendAsync(piece, new string('語', 8_000)));
        Assert.Equal("TextTooLong", await AppendAsync(6, new string('語', 8_000)));
        for (var tries = 0; tries < 2; tries++)
            Assert.Equal("", await PostAsync("messages/2/pieces", """{"piece":6,"text":"!","last":true}"""));
        Assert.Equal("NotOpen", await AppendAsync(7, "late"));
        Assert.Equal("NotOpen", await PostAsync("messages/2/pieces", """{"piece":7,"text":"LOST","last":true}"""));

        var whole = $"Oh ****, for{new string('語', 24_000)}!";
        await ann.UntilSeenAsync("lobby", 4);
        Assert.Equal(
            (whole, Client.StreamState.Complete),
            (ann.ItemsOf("lobby")[^1].Text, ann.ItemsOf("lobby")[^1].Stream)
        );
        Assert.DoesNotContain(seen, text => text.Contains("darn", StringComparison.Ordinal));
        Assert.Equal(
            whole,
            Assert.Single((await ann.Client.HistoryBeforeAsync("lobby", 5, limit: 1, onlyMessages: true)).Items).Text
        );
        var page = JsonNode.Parse(await http.GetStringAsync("messages?onlyMessages=true&limit=1"))!;
        Assert.Equal(
            "2 complete ",
            $"{page["items"]![0]!["seq"]} {page["items"]![0]!["stream"]} {page["items"]![0]!["edited"]}"
        );

        Task SeesAsync(string text) =>
            Eventually.IsAsync($"ann sees {text}", () => seen.LastOrDefault() == text, () => string.Join('|', seen));

        Task<string> AppendAsync(int piece, string text) =>
            PostAsync("messages/2/pieces", $$"""{"piece":{{piece}},"text":"{{text}}"}""");

        async Task<string> PostAsync(string path, string body)
        {
            using var response = await http.PostAsync(path, new StringContent(body, Encoding.UTF8, "application/json"));
            return response.IsSuccessStatusCode
                ? ""
                : $"{JsonNode.Parse(await response.Content.ReadAsStringAsync())!["code"]}";
        }
    }

    private sealed class Censor : IMessageFilter
    {
        public ValueTask<FilterResult> FilterAsync(OutgoingMessage message, CancellationToken cancel) =>
            new(
                !message.IsPartial || message.Text.Contains("forbidden", StringComparison.Ordinal)
                    ? FilterResult.Reject("No.")
                    : FilterResult.Rewrite(message.Text.Replace("darn", "****", StringComparison.Ordinal))
            );
    }
}
