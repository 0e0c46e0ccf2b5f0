using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>Writing and changing messages, and their files.</summary>
internal sealed class MessageSteps(Scene scene) : Steps(scene)
{
    private readonly List<(string User, ChatModel Room, Upload File, Uri Url)> _downloads = [];

    public IEnumerable<Step> All =>
        [
            new(8, () => SayAsync(AnyRoom)),
            new(8, () => SayAsync(AnyChat)),
            new(1, () => CallAsync("", "say", AnyRoom, new() { ["text"] = Text() })),
            new(4, () => ChangeAsync(AnyChat, "edit", new() { ["text"] = Text() })),
            new(3, () => ChangeAsync(AnyRoom, "delete", [])),
            new(4, () =>
                ChangeAsync(AnyChat, "react", new() { ["text"] = Dice.Of("👍", "🎉"), ["off"] = Dice.Chance(25) })
            ),
            new(3, () => ChangeAsync(AnyChat, Dice.Of("pinMessage", "pinMessage", "unpinMessage"), [])),
            new(3, () => OnAsync<ChatModel>(room => CallAsync(Member(room), "typing", room))),
            new(2, () =>
                OnAsync<RoomModel>(room =>
                    CallAsync(Member(room), "read", room, new() { ["seq"] = 1 + Dice.Below(room.Head + 2) })
                )
            ),
            new(3, () => OnAsync<ChatModel>(SendFileAsync)),
            new(3, () => OnAsync<ChatModel>(room => DownloadAsync(room, Member(room)))),
            new(1, UseFormerUrlAsync),
        ];

    public Task SayAsync(RoomModel room, string? user = null)
    {
        var fields = new JsonObject { ["text"] = Text() };
        if (Dice.Chance(15))
            fields["data"] = Dice.Marker();
        if (Dice.Chance(25) && AnyMessage(room) is { } parent)
            ReplyTo(room, parent, fields);
        return CallAsync(user ?? Member(room), "say", room, fields);
    }

    public async Task DownloadAsync(ChatModel room, string user)
    {
        if (room.Uploads.Count == 0)
            return;
        var file = Dice.Of(room.Uploads);
        if (await CallAsync(user, "file", room, new() { ["file"] = file.Id }) is not { IsAccepted: true } answer)
            return;
        var url = new Uri(Scene.Node.Url, (string)answer.Body["url"]!);
        _downloads.Add((user, room, file, url));
        using var response = await Scene.Node.Http.GetAsync(url);
        if (await response.Content.ReadAsStringAsync() != file.Content)
            Scene.Findings.Add(Violation.Missed, "download", $"status {response.StatusCode}");
    }

    private string Text() => $"words {Dice.Marker()}{(Dice.Chance(50) ? $" {Mention()} {Mention()}" : "")}";

    /// <summary>The last sign is in a URL, and mentions nobody.</summary>
    private string Mention() => Dice.Of("@", "@", "@", "＠", "example.org/@") + Dice.Of(Accounts);

    private Task ChangeAsync(RoomModel room, string name, JsonObject fields)
    {
        if (
            AnyMessage(room, message => name != "unpinMessage" || ((ChatModel)room).Pinned.Contains(message))
            is not { } message
        )
            return SayAsync(room);
        fields["seq"] = message.Seq;
        var isByAuthor =
            message.User.Length > 0
            && Dice.Chance(
                name switch
                {
                    "edit" => 85,
                    "delete" => 50,
                    _ => 0,
                }
            );
        return CallAsync(
            isByAuthor ? message.User
                : name == "react" ? Member(room)
                : Leader(room),
            name,
            room,
            fields
        );
    }

    private async Task SendFileAsync(ChatModel room)
    {
        var user = Member(room);
        if (await UploadAsync(room, user) is not { } file)
            return;
        var fields = new JsonObject { ["text"] = Text(), ["files"] = new JsonArray(file.Id) };
        if (Dice.Chance(60) && await UploadAsync(room, Dice.Chance(85) ? user : Member(room)) is { } small)
            fields["thumbnails"] = new JsonArray(
                new JsonObject
                {
                    ["file"] = file.Id,
                    ["id"] = small.Id,
                    ["width"] = 4,
                    ["height"] = 3,
                }
            );
        await CallAsync(Dice.Chance(90) ? user : Member(room), "say", room, fields);
    }

    private async Task<Upload?> UploadAsync(ChatModel room, string user)
    {
        var file = new Upload("", Dice.Marker(), user, IsPicture: Dice.Chance(75));
        var answer = await CallAsync(
            user,
            "attach",
            room,
            new() { ["name"] = file.Name, ["bytes"] = file.Content.Length }
        );
        if (answer is not { IsAccepted: true })
            return null;
        using var content = new StringContent(file.Content);
        using var response = await Scene.Node.Http.PostAsync(
            new Uri(Scene.Node.Url, (string)answer.Body["url"]!),
            content
        );
        var stored = JsonNode.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync())!;
        file = file with { Id = (string)stored["id"]! };
        room.Uploads.Add(file);
        room.Unsent.Add(file);
        return file;
    }

    /// <summary>A URL must not outlast the right to the file.</summary>
    private async Task UseFormerUrlAsync()
    {
        foreach (var (user, room, file, url) in _downloads)
        {
            if (room.FileFor(user, file.Id) is not null)
                continue;
            using var response = await Scene.Node.Http.GetAsync(url);
            if (response.IsSuccessStatusCode)
                Scene.Findings.Add(Violation.Forbidden, "download", $"{user} got {file.Name} of {room.Label}");
        }
    }
}
