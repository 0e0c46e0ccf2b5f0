using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>
/// Uses what the sample server stores since 0.5.0, and reads it back. It has users and rooms of its own.
/// </summary>
internal static class FeaturesOf050
{
    /// <summary>Nodes reach it through their proxy, which is a <see cref="WebhookReceiver"/> at any port.</summary>
    private const string PushService = "http://push.example";

    private const string Market = "'room':'market'";
    private const string Imported = "'room':'imported'";

    private const string History = """
        {"kind":"archive","version":1}
        {"kind":"user","user":"U17","name":"Yan Li"}
        {"kind":"room","room":"imported","topic":"From elsewhere","members":[{"user":"U17","role":"owner"},{"user":"vera"}],"pins":[1]}
        {"kind":"message","id":1,"at":"2026-11-02T09:30:00Z","user":"U17","text":"Hello","reactions":{"👍":["vera"]}}
        {"kind":"message","id":2,"at":"2026-11-02T09:31:00Z","user":"vera","text":"Hi","reply":1,"inRoom":true}
        {"kind":"end"}
        """;

    public static readonly string[] Settings =
    [
        $"--WebPush:Services={PushService}",
        "--Cluster:Inbox:NoticeDelay=00:00:01",
        "--Cluster:Inbox:ReportAge=3650.00:00:00",
    ];

    private static readonly (string User, string Command)[] s_script =
    [
        ("vera", $"'cmd':'create',{Market}"),
        ("walt", $"'cmd':'join',{Market}"),
        ("xena", $"'cmd':'join',{Market}"),
        ("xena", $"'cmd':'say',{Market},'text':'spam that is deleted'"),
        ("xena", $"'cmd':'say',{Market},'text':'spam that waits'"),
        ("vera", $"'cmd':'say',{Market},'text':'a reply for all','reply':5,'inRoom':true"),
        ("walt", $"'cmd':'report',{Market},'seq':5,'reason':'More spam'"),
        ("walt", $"'cmd':'report',{Market},'whom':'xena','reason':'A spammer'"),
        ("walt", "'cmd':'block','direct':'xena'"),
    ];

    private static readonly (string User, string Command)[] s_questions =
    [
        ("vera", $"'cmd':'history',{Market},'after':0,'limit':20"),
        ("vera", $"'cmd':'threads',{Market},'seqs':[5]"),
        ("vera", "'cmd':'reports','limit':9"),
        ("walt", "'cmd':'decisions'"),
        ("xena", "'cmd':'decisions'"),
        ("walt", "'cmd':'blocked'"),
        ("walt", "'cmd':'rooms','withLast':true"),
        ("vera", $"'cmd':'history',{Imported},'after':0,'limit':20"),
        ("vera", $"'cmd':'pinnedMessages',{Imported}"),
        ("vera", "'cmd':'users','users':['yan']"),
    ];

    /// <summary>The node needs <see cref="Settings"/>.</summary>
    /// <param name="node">Its address.</param>
    /// <param name="import">Imports the archive in a folder, with its <c>users.csv</c>.</param>
    /// <param name="folder">Takes that archive.</param>
    public static async Task UseAsync(Uri node, Func<string, Task> import, string folder)
    {
        await RawUser.RunAsync(node, s_script, mustSucceed: true);
        using var walt = await RawUser.ConnectAsync(node, "walt");
        using var vera = await RawUser.ConnectAsync(node, "vera");
        var report = await walt.DoAsync($"'cmd':'report',{Market},'seq':4,'reason':'Spam'");
        await vera.DoAsync($"'cmd':'decide','report':{report["report"]},'delete':true,'reason':'No advertising'");

        var picture = await vera.UploadAsync(node, Market, Png(3_000), "photo.png");
        var small = await vera.UploadAsync(node, Market, Png(300), "small.png");
        var thumbnail = $"{{'file':'{picture}','id':'{small}','width':4000,'height':3000}}";
        await vera.DoAsync($"'cmd':'say',{Market},'text':'a photo','files':['{picture}'],'thumbnails':[{thumbnail}]");

        var archive = Directory.CreateDirectory(Path.Combine(folder, "archive")).FullName;
        await File.WriteAllTextAsync(Path.Combine(archive, "history.jsonl"), History);
        await File.WriteAllTextAsync(Path.Combine(archive, "users.csv"), "U17,yan");
        await import(archive);
        await SubscribeAsync(node, "zack");
    }

    /// <summary>Submits a job that fails for good, which opens the condition <c>jobs-failed</c>.</summary>
    public static async Task FailJobAsync(Uri node)
    {
        await Web.JsonAsync(node, "POST /cluster/api/submit?user=operator", "{'kind':'announce','input':'no room'}");
    }

    /// <summary>Reads what <see cref="UseAsync"/> has stored. Changes no room.</summary>
    public static async Task<JsonObject> ReadAsync(Uri node)
    {
        var answers = await RawUser.RunAsync(node, s_questions, mustSucceed: true);
        using var vera = await RawUser.ConnectAsync(node, "vera");
        var message = await vera.DoAsync($"'cmd':'history',{Market},'before':999,'limit':1");
        var address = await vera.DoAsync(
            $"'cmd':'file',{Market},'file':'{message["items"]![0]!["files"]![0]!["thumbnail"]}'"
        );
        Expect.Sequence(Png(300), await Web.Http.GetByteArrayAsync(new Uri(node, (string)address["url"]!)));
        answers["push key"] = await Web.JsonAsync(node, "GET /api/chat/push?user=zack");
        return answers;
    }

    /// <summary>The condition that <see cref="FailJobAsync"/> has opened, with the time at which it opened.</summary>
    public static async Task<JsonNode> ConditionAsync(Uri node)
    {
        var view = await Web.JsonAsync(node, "GET /cluster/api/conditions?user=operator");
        return view["conditions"]!.AsArray().Single(row => (string?)row!["code"] == "jobs-failed")![
            "since"
        ]!.DeepClone();
    }

    /// <summary>A message to the user of the stored device is pushed to that device.</summary>
    public static async Task ExpectPushAsync(Uri node, WebhookReceiver proxy)
    {
        await RawUser.RunAsync(node, [("vera", "'cmd':'say','direct':'zack','text':'a push'")], mustSucceed: true);
        await Expect.UntilAsync("the device gets a push", () => Task.FromResult(proxy.At("/devices/zack").Count > 0));
    }

    private static async Task SubscribeAsync(Uri node, string user)
    {
        using var key = ECDiffieHellman.Create(ECCurve.NamedCurves.nistP256);
        var point = key.ExportParameters(includePrivateParameters: false).Q;
        var p256dh = Base64Url.EncodeToString([4, .. point.X!, .. point.Y!]);
        var auth = Base64Url.EncodeToString(RandomNumberGenerator.GetBytes(16));
        var body = $"{{'endpoint':'{PushService}/devices/{user}','keys':{{'p256dh':'{p256dh}','auth':'{auth}'}}}}";
        using var answer = await Web.SendAsync(node, $"PUT /api/chat/push?user={user}", body);
        answer.EnsureSuccessStatusCode();
    }

    /// <summary>A node reads only a picture's signature.</summary>
    private static byte[] Png(int length) => [0x89, .. "PNG\r\n\u001a\n"u8, .. new byte[length]];
}
