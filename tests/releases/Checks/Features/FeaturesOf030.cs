using System.Security.Cryptography;
using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>Uses what the sample server stores since 0.3.0, and reads it back. It has users and rooms of its own.</summary>
internal static class FeaturesOf030
{
    private const string Answers = "'room':'answers'";
    private const string Draft = "'room':'draft'";
    private const string Webinar = "'conference':'all-hands'";

    private static readonly (string User, string Command)[] s_script =
    [
        ("ida", $"'cmd':'create',{Answers}"),
        ("jon", $"'cmd':'join',{Answers}"),
        ("ida", $"'cmd':'say',{Answers},'text':'a question for @jon'"),
        ("jon", $"'cmd':'say',{Answers},'text':'','streamed':true,'reply':3"),
        ("jon", $"'cmd':'append',{Answers},'seq':4,'piece':1,'text':'A whole '"),
        ("jon", $"'cmd':'append',{Answers},'seq':4,'piece':2,'text':'answer, @ida','last':true"),
        ("jon", $"'cmd':'say',{Answers},'text':'','streamed':true"),
        ("jon", $"'cmd':'append',{Answers},'seq':6,'piece':1,'text':'Half an'"),
        ("ida", $"'cmd':'stopMessage',{Answers},'seq':6"),
        .. Enumerable.Repeat(("jon", $"'cmd':'say',{Answers},'text':'more'"), 70),
        ("ida", $"'cmd':'schedule',{Webinar},'webinar':true,'lobby':false,'media':[]"),
        ("ida", $"'cmd':'join',{Webinar}"),
        ("jon", $"'cmd':'join',{Webinar}"),
        ("jon", $"'cmd':'do',{Webinar},'act':'hand'"),
        ("ida", $"'cmd':'do',{Webinar},'act':'stage','whom':'jon'"),
        ("jon", $"'cmd':'say',{Webinar},'text':'from the stage'"),
        ("ida", $"'cmd':'do',{Webinar},'act':'unstage','whom':'jon'"),
        ("jon", $"'cmd':'leave',{Webinar}"),
        .. Enumerable.Repeat(("ida", $"'cmd':'say',{Webinar},'text':'more'"), 70),
        ("ida", $"'cmd':'leave',{Webinar}"),
    ];

    private static readonly (string User, string Command)[] s_questions =
    [
        ("ida", $"'cmd':'history',{Answers},'after':0,'limit':8"),
        ("ida", "'cmd':'search','text':'whole answer','limit':9"),
        ("ida", "'cmd':'mentions','limit':9"),
        ("jon", "'cmd':'mentions','limit':9"),
        ("ida", $"'cmd':'state',{Webinar}"),
    ];

    /// <summary>The node must keep new files in the folder.</summary>
    public static async Task UseAsync(Uri node)
    {
        await RawUser.RunAsync(node, s_script, mustSucceed: true);
        using var ida = await RawUser.ConnectAsync(node, "ida");
        var file = await ida.UploadAsync(node, Answers, [.. Enumerable.Range(0, 5_000).Select(i => (byte)(i % 251))]);
        await ida.DoAsync($"'cmd':'say',{Answers},'text':'in the folder','files':['{file}']");
    }

    /// <summary>Call it just before the last node stops: the message would be interrupted after 30 s.</summary>
    public static Task LeaveMessageOpenAsync(Uri node) =>
        RawUser.RunAsync(
            node,
            [
                ("ole", $"'cmd':'create',{Draft}"),
                ("ole", $"'cmd':'say',{Draft},'text':'','streamed':true"),
                ("ole", $"'cmd':'append',{Draft},'seq':2,'piece':1,'text':'It was still open'"),
            ],
            mustSucceed: true
        );

    /// <summary>Reads what <see cref="UseAsync"/> has stored. Changes no room.</summary>
    public static async Task<JsonObject> ReadAsync(Uri node)
    {
        var answers = await RawUser.RunAsync(node, s_questions, mustSucceed: true);
        using var ida = await RawUser.ConnectAsync(node, "ida");
        var message = await ida.DoAsync($"'cmd':'history',{Answers},'before':999,'limit':1");
        var address = await ida.DoAsync($"'cmd':'file',{Answers},'file':'{message["items"]![0]!["files"]![0]!["id"]}'");
        var content = await Web.Http.GetByteArrayAsync(new Uri(node, (string)address["url"]!));
        answers["file"] = Convert.ToHexStringLower(SHA256.HashData(content));
        return answers;
    }

    /// <summary>Ends the open message, which must keep its text, and returns to the webinar, whose audience must not send.</summary>
    public static async Task<JsonObject> ReturnAsync(Uri node)
    {
        var answers = await RawUser.RunAsync(
            node,
            [
                ("ida", $"'cmd':'join',{Webinar}"),
                ("jon", $"'cmd':'join',{Webinar}"),
                ("ida", $"'cmd':'do',{Webinar},'act':'stage','whom':'jon'"),
            ]
        );
        using var ole = await RawUser.ConnectAsync(node, "ole");
        await ole.DoAsync($"'cmd':'stopMessage',{Draft},'seq':2");
        answers["draft"] = (string?)
            (await ole.DoAsync($"'cmd':'history',{Draft},'after':1,'limit':1"))["items"]![0]!["text"];
        return answers;
    }
}
