using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>
/// A recorded database has events that its webhooks have yet to get. Each build that opens it must send the same ones, with the same ids and
/// bodies.
/// </summary>
internal static class Webhooks
{
    public static readonly string[] Types =
    [
        "message.sent",
        "message.edited",
        "message.deleted",
        "message.reacted",
        "message.pinned",
        "message.missed",
        "member.joined",
        "member.left",
        "room.created",
        "room.changed",
        "conference.changed",
    ];

    private const string Hooks = "'room':'hooks'";
    private const string Call = "'conference':'call'";

    private static readonly (string User, string Command)[] s_script =
    [
        ("tom", $"'cmd':'create',{Hooks},'topic':'Events','type':'ticket','data':{{'number':1}}"),
        ("uma", $"'cmd':'join',{Hooks}"),
        ("tom", $"'cmd':'say',{Hooks},'text':'Grüße, @uma','type':'order','data':{{'total':19.5}}"),
        ("uma", $"'cmd':'say',{Hooks},'text':'a reply','reply':3"),
        ("uma", $"'cmd':'say',{Hooks},'text':'a mistake'"),
        ("uma", $"'cmd':'delete',{Hooks},'seq':5"),
        ("uma", $"'cmd':'edit',{Hooks},'seq':4,'text':'an edited reply','data':[2]"),
        ("uma", $"'cmd':'react',{Hooks},'seq':3,'text':'👍'"),
        ("uma", $"'cmd':'react',{Hooks},'seq':3,'text':'👍','off':true"),
        ("tom", $"'cmd':'pinMessage',{Hooks},'seq':3"),
        ("tom", $"'cmd':'unpinMessage',{Hooks},'seq':3"),
        ("tom", $"'cmd':'setData',{Hooks},'type':'ticket','data':{{'number':2}}"),
        ("tom", $"'cmd':'do',{Hooks},'act':'title','text':'Hooks'"),
        ("tom", "'cmd':'create','private':'hooks-0123456789abcdef'"),
        ("tom", "'cmd':'do','private':'hooks-0123456789abcdef','act':'invite','whom':'uma'"),
        ("tom", "'cmd':'join','direct':'uma'"),
        ("tom", "'cmd':'say','direct':'uma','text':'between us'"),
        ("tom", $"'cmd':'schedule',{Call},'lobby':false,'media':[]"),
        ("tom", $"'cmd':'join',{Call}"),
        ("tom", $"'cmd':'say',{Call},'text':'in a call'"),
        ("tom", $"'cmd':'do',{Call},'act':'invite','whom':'uma'"),
        ("tom", $"'cmd':'leave',{Call}"),
        ("uma", "'cmd':'block','direct':'tom'"),
    ];

    /// <summary>Causes events of every type. The application's system message must follow, by which <see cref="FeedAsync"/> knows the end.</summary>
    public static async Task CauseEventsAsync(Uri node)
    {
        await RawUser.RunAsync(node, s_script, mustSucceed: true);
        using var tom = await RawUser.ConnectAsync(node, "tom");
        await tom.DoAsync(
            $"'cmd':'say',{Hooks},'text':'a file','files':['{await tom.UploadAsync(node, Hooks, [1, 2, 3])}']"
        );
    }

    /// <summary>The requests of the feed by their ids, and their number.</summary>
    public static async Task<JsonObject> FeedAsync(WebhookReceiver receiver)
    {
        await Expect.UntilAsync(
            "the last message arrives as sent and as missed",
            () =>
                Task.FromResult(
                    receiver.At("/feed").Count(request => request.Value["body"]!["data"]?["system"] is not null)
                ),
            count => count == 2
        );
        var requests = receiver.At("/feed");
        Expect.Contains(requests.Select(request => $"{request.Value["body"]!["type"]}"), Types);
        Expect.True(
            requests.TrueForAll(request => (bool)request.Value["isSigned"]!),
            "All requests of the feed are signed"
        );
        return new JsonObject(
            requests.Select(request => KeyValuePair.Create(request.Key, (JsonNode?)request.Value.DeepClone()))
        )
        {
            ["count"] = requests.Count,
        };
    }

    /// <summary>The first operator notification, with only the events before that time, and with their times as seconds before it.</summary>
    public static async Task<JsonNode> NotificationAsync(WebhookReceiver receiver, DateTimeOffset before)
    {
        await Expect.UntilAsync("an operator notification arrives", () =>
            Task.FromResult(receiver.At("/operator").Count > 0)
        );
        var request = receiver.At("/operator")[0].Value.DeepClone();
        Expect.True((bool)request["isSigned"]!, "The operator notification is signed");
        var events = request["body"]!["events"]!.AsArray();
        events.RemoveAll(happened => (DateTimeOffset)happened!["at"]! > before);
        foreach (var happened in events)
            happened!["at"] = (before - (DateTimeOffset)happened["at"]!).TotalSeconds;
        Expect.Contains(events.Select(happened => $"{happened!["kind"]}"), ["in", "out", "lost"]);
        return request;
    }
}
