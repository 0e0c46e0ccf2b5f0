using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>Uses what the sample server stores since 0.2.1, and reads it back. It shares no user and no room with <see cref="FeaturesOf020"/>.</summary>
internal static class FeaturesOf021
{
    /// <summary>Occurs in all that the erased user wrote, and nowhere else.</summary>
    public const string ErasedWord = "forgettable";

    private const string Support = "'room':'support'";
    private const string Handover = "'room':'handover'";
    private const string Weekly = "'conference':'weekly'";
    private const string CookieLog = "Microsoft.AspNetCore.Authentication.Cookies";

    /// <summary>A node that <see cref="ExpectAcceptedAsync"/> asks more than 14 days after the sign-in needs this setting.</summary>
    public const string LogsCookies = $"--Logging:LogLevel:{CookieLog}=Information";

    private static readonly (string User, string Command)[] s_script =
    [
        ("kim", $"'cmd':'create',{Support},'title':'Help desk','type':'ticket','data':{{'number':1}}"),
        ("lee", $"'cmd':'join',{Support}"),
        ("Mia", $"'cmd':'join',{Support}"),
        ("zoe", $"'cmd':'join',{Support}"),
        ("kim", $"'cmd':'say',{Support},'text':'Order for Fußweg 7','type':'order','data':{{'total':19.5}}"),
        ("lee", $"'cmd':'say',{Support},'text':'in the thread','reply':5"),
        ("zoe", $"'cmd':'say',{Support},'text':'a {ErasedWord} reply','reply':5,'type':'note','data':['{ErasedWord}']"),
        ("lee", $"'cmd':'say',{Support},'text':'ask @Mia Park about the ｶﾒﾗ'"),
        ("kim", $"'cmd':'edit',{Support},'seq':5,'text':'Order for Fußweg 9','data':{{'total':21}}"),
        ("zoe", $"'cmd':'react',{Support},'seq':5,'text':'🎈'"),
        .. ((int[])[8, 5, 6, 7]).Select(seq => ("kim", $"'cmd':'pinMessage',{Support},'seq':{seq}")),
        ("kim", $"'cmd':'unpinMessage',{Support},'seq':6"),
        ("kim", $"'cmd':'setData',{Support},'type':'ticket','data':{{'number':4711}}"),
        ("kim", $"'cmd':'do',{Support},'act':'invite','whom':'pat'"),
        ("zoe", $"'cmd':'status','show':'away','text':'{ErasedWord}'"),
        ("kim", $"'cmd':'create',{Handover}"),
        ("lee", $"'cmd':'join',{Handover}"),
        ("max", $"'cmd':'join',{Handover}"),
        ("kim", $"'cmd':'do',{Handover},'act':'guest','whom':'max'"),
        ("max", $"'cmd':'leave',{Handover}"),
        ("kim", $"'cmd':'leave',{Handover}"),
        ("kim", "'cmd':'join','direct':'max'"),
        ("kim", "'cmd':'block','direct':'max'"),
        ("kim", "'cmd':'join','direct':'lee'"),
        ("kim", "'cmd':'say','direct':'lee','text':'hidden by lee'"),
        ("lee", "'cmd':'leave','direct':'kim'"),
        ("kim", $"'cmd':'schedule',{Weekly},'lobby':false,'media':[]"),
        ("kim", $"'cmd':'join',{Weekly}"),
        ("kim", $"'cmd':'say',{Weekly},'text':'in the first meeting'"),
        ("kim", $"'cmd':'do',{Weekly},'act':'end'"),
        ("kim", $"'cmd':'schedule',{Weekly},'lobby':true,'media':[],'starts':4000000000000"),
        ("kim", $"'cmd':'reschedule',{Weekly},'starts':4100000000000"),
        ("kim", $"'cmd':'do',{Weekly},'act':'start'"),
        ("kim", $"'cmd':'do',{Weekly},'act':'invite','whom':'max'"),
        ("kim", $"'cmd':'do',{Weekly},'act':'invite','whom':'lee'"),
        ("kim", $"'cmd':'join',{Weekly}"),
        ("lee", $"'cmd':'join',{Weekly}"),
        ("kim", $"'cmd':'do',{Weekly},'act':'mute','whom':'lee'"),
        ("lee", $"'cmd':'leave',{Weekly}"),
    ];

    /// <summary>Enough for a snapshot of each kind of state and, with <see cref="FeaturesOf020"/>, for a segment of the index.</summary>
    private static readonly (string User, string Command)[] s_filler =
    [
        .. Enumerable.Repeat(("kim", $"'cmd':'say',{Weekly},'text':'more'"), 70),
        ("kim", $"'cmd':'leave',{Weekly}"),
        .. Enumerable.Repeat(("kim", "'cmd':'say','direct':'max','text':'more'"), 70),
        .. Enumerable.Repeat(("lee", $"'cmd':'say',{Support},'text':'more'"), 70),
        .. Enumerable.Repeat(("lee", $"'cmd':'say',{Handover},'text':'more'"), 700),
    ];

    private static readonly (string User, string Command)[] s_questions =
    [
        .. ((string[])["kim", "lee", "max", "Mia", "pat", "zoe"]).Select(user => (user, "'cmd':'rooms'")),
        .. from room in (string[])[Support, "'direct':'max'"]
        from page in (string[])["'after':0,'limit':25", "'before':999,'limit':5"]
        select ("kim", $"'cmd':'history',{room},{page}"),
        ("kim", $"'cmd':'info',{Support}"),
        ("kim", $"'cmd':'pinnedMessages',{Support}"),
        ("kim", $"'cmd':'members',{Support},'limit':9"),
        ("kim", $"'cmd':'members',{Support},'limit':9,'invited':true"),
        ("kim", $"'cmd':'search',{Support},'reply':5,'limit':9"),
        .. ((string[])["fussweg order", "カメラ", ErasedWord]).Select(text =>
            ("kim", $"'cmd':'search','text':'{text}','limit':9")
        ),
        ("kim", "'cmd':'search','author':'lee','text':'thread','limit':9"),
        ("kim", "'cmd':'directory','text':'desk','limit':9"),
        ("kim", "'cmd':'users','users':['Mia']"),
        ("kim", "'cmd':'blocked'"),
        ("kim", $"'cmd':'state',{Weekly}"),
        ("lee", $"'cmd':'members',{Handover},'limit':9"),
        ("lee", $"'cmd':'history',{Handover},'after':0,'limit':9"),
        ("max", "'cmd':'say','direct':'kim','text':'it is blocked'"),
    ];

    private static readonly (string User, string Command)[] s_returns =
    [
        .. ((string[])["kim", "max", "lee"]).Select(user => (user, $"'cmd':'join',{Weekly}")),
        ("kim", $"'cmd':'history',{Weekly},'after':0,'limit':20"),
        ("lee", $"'cmd':'state',{Weekly}"),
        ("max", $"'cmd':'join',{Handover}"),
        ("max", $"'cmd':'members',{Handover},'limit':9"),
    ];

    /// <summary>Returns a cookie, a guest link, and a guest link that was revoked.</summary>
    public static async Task<JsonObject> UseAsync(Uri node)
    {
        var issued = new JsonObject { ["cookie"] = await UseAccountsAsync(node) };
        await RawUser.RunAsync(node, s_script, mustSucceed: true);
        using (var zoe = await RawUser.ConnectAsync(node, "zoe"))
        {
            var file = await zoe.UploadAsync(node, Support, Encoding.UTF8.GetBytes(ErasedWord));
            await zoe.DoAsync($"'cmd':'say',{Support},'text':'a {ErasedWord} file','files':['{file}']");
        }

        using (var kim = await RawUser.ConnectAsync(node, "kim"))
        {
            issued["revokedLink"] = (string?)(await kim.DoAsync($"'cmd':'guestLink',{Weekly}"))["token"];
            await kim.DoAsync($"'cmd':'do',{Weekly},'act':'revokeLinks'");
            issued["link"] = (string?)(await kim.DoAsync($"'cmd':'guestLink',{Weekly}"))["token"];
            using var guest = await RawUser.ConnectAsGuestAsync(node, (string)issued["link"]!);
            Expect.Equal("Waiting", (string?)(await guest.AskAsync($"'cmd':'join',{Weekly}"))["code"]);
            await kim.DoAsync($"'cmd':'do',{Weekly},'act':'admit','whom':'{guest.Greeting["user"]}'");
            foreach (var command in (string[])["'cmd':'join'", "'cmd':'say','text':'from a guest'", "'cmd':'leave'"])
                await guest.DoAsync($"{command},{Weekly}");
        }

        await RawUser.RunAsync(node, s_filler, mustSucceed: true);
        return issued;
    }

    public static async Task EraseAsync(Uri node)
    {
        await Web.JsonAsync(node, "POST /cluster/api/erase?user=operator", "{'user':'zoe'}");
        await Expect.UntilAsync(
            "the erasure is done",
            async () => (await ErasuresAsync(node))[0]!,
            erasure => (string?)erasure["state"] == "Done"
        );
    }

    /// <summary>Reads everything that <see cref="UseAsync"/> and <see cref="EraseAsync"/> have stored. Changes no room.</summary>
    public static async Task<JsonObject> ReadAsync(Uri node)
    {
        // First, because Mia's connection for the questions soon changes when she was last seen.
        var export = await Web.Http.GetByteArrayAsync(new Uri(node, "/cluster/api/export?user=operator&of=Mia"));
        var answers = await RawUser.RunAsync(node, s_questions);
        answers["erasures"] = await ErasuresAsync(node);
        answers["accounts"] = await Web.JsonAsync(node, "GET /account/users?user=operator");
        foreach (
            var route in (string[])
                ["rooms/support", "rooms/support/pins", "rooms/support/messages?after=4&limit=4", "conferences/weekly"]
        )
            answers[$"api {route.Replace('/', ' ')}"] = await Web.JsonAsync(
                node,
                $"GET /api/chat/{route}{(route.Contains('?') ? '&' : '?')}user=kim"
            );

        var cookie = await Web.CookieAsync(node, "sign-in", "mia");
        var sessions = (await Web.JsonAsync(node, "GET /account/own", cookie: cookie))["sessions"]!.AsArray();
        answers["sessions"] = new JsonArray([
            .. sessions
                .Where(session => !(bool)session!["current"]!)
                .Select(session => (JsonNode)$"{session!["id"]} from {session["address"]}"),
        ]);
        await Web.JsonAsync(node, "POST /account/sign-out", "{}", cookie);

        using var zip = new ZipArchive(new MemoryStream(export));
        foreach (var entry in zip.Entries)
            answers[$"export {entry.FullName}"] = await JsonNode.ParseAsync(await entry.OpenAsync());
        return answers;
    }

    /// <summary>Users come back, which shows what rooms remember of those who are away: invitations, a mute, a role, and where a meeting began.</summary>
    public static Task<JsonObject> ReturnAsync(Uri node) => RawUser.RunAsync(node, s_returns);

    /// <summary>
    /// The node accepts what <see cref="UseAsync"/> returned. After their expiry it must reject them as expired, which it can only tell from a
    /// cookie that it has decrypted, and from a link whose signature it has verified.
    /// </summary>
    public static async Task ExpectAcceptedAsync(ServerProcess node, JsonNode issued)
    {
        if (
            (string?)(await Web.JsonAsync(node.Address, "GET /account/me", cookie: (string)issued["cookie"]!))["user"]
            != "Mia"
        )
        {
            await Expect.UntilAsync(
                "the cookie is Mia's, or has expired",
                () => Task.FromResult(node.Log),
                log => log.Contains("Ticket expired", StringComparison.Ordinal)
            );
        }

        foreach (var (link, code) in ((string, string)[])[("revokedLink", "LinkRevoked"), ("link", "Waiting")])
        {
            using var guest = await RawUser.ConnectAsGuestAsync(node.Address, (string)issued[link]!);
            if ((string?)guest.Greeting["op"] == "welcome")
                Expect.Equal(code, (string?)(await guest.AskAsync($"'cmd':'join',{Weekly}"))["code"]);
            else
                Expect.True(
                    $"{guest.Greeting["message"]}".Contains("expired", StringComparison.Ordinal),
                    $"The link has expired: {guest.Greeting}"
                );
        }
    }

    /// <summary>An account with a display name, a session and an ended one; and a locked account.</summary>
    private static async Task<string> UseAccountsAsync(Uri node)
    {
        var cookie = await Web.CookieAsync(node, "register", "Mia");
        await Web.JsonAsync(node, "POST /account/display-name", "{'displayName':'Mia Park'}", cookie);
        await Web.JsonAsync(node, "POST /account/sign-out", "{}", await Web.CookieAsync(node, "sign-in", "Mia"));
        await Web.CookieAsync(node, "register", "Rex");
        await Web.JsonAsync(node, "POST /account/users/lock?user=operator", "{'name':'Rex'}");
        return cookie;
    }

    private static async Task<JsonNode> ErasuresAsync(Uri node) =>
        (await Web.JsonAsync(node, "GET /cluster/api/erasures?user=operator"))["erasures"]!.DeepClone();
}
