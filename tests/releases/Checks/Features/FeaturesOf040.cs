using System.Text.Json.Nodes;

namespace ActorCluster.Releases;

/// <summary>Uses what the sample server stores since 0.4.0, and reads it back. It has users and rooms of its own.</summary>
internal static class FeaturesOf040
{
    private const string Threads = "'room':'threads'";
    private const string Ticket = "'private':'ticket-0123456789abcdef'";

    private static readonly (string User, string Command)[] s_script =
    [
        ("pia", $"'cmd':'create',{Threads}"),
        ("rex", $"'cmd':'join',{Threads}"),
        ("pia", $"'cmd':'say',{Threads},'text':'a subject','outboxKey':'the first key','seenSeq':2"),
        ("rex", $"'cmd':'say',{Threads},'text':'a question','reply':3"),
        ("pia", $"'cmd':'say',{Threads},'text':'','streamed':true,'reply':3,'answers':4"),
        ("rex", $"'cmd':'read',{Threads},'seq':5"),
        ("pia", $"'cmd':'append',{Threads},'seq':5,'piece':1,'text':'ended after the reading','last':true"),
        ("rex", $"'cmd':'notify',{Threads},'level':'all'"),
        ("pia", $"'cmd':'notify',{Threads},'until':4070908800000"),
        ("pia", $"'cmd':'create',{Ticket},'sharedHistory':true"),
        ("pia", $"'cmd':'say',{Ticket},'text':'before the handover'"),
        .. Enumerable.Repeat(("pia", $"'cmd':'say',{Ticket},'text':'more'"), 70),
        ("pia", $"'cmd':'do',{Ticket},'act':'invite','whom':'rex'"),
        ("rex", $"'cmd':'join',{Ticket}"),
        ("pia", $"'cmd':'say',{Ticket},'text':'after the handover'"),
    ];

    private static readonly (string User, string Command)[] s_questions =
    [
        ("rex", $"'cmd':'history',{Threads},'after':0,'limit':9"),
        ("rex", $"'cmd':'search',{Threads},'reply':3,'limit':9"),
        ("rex", $"'cmd':'history',{Ticket},'after':0,'limit':3"),
        ("rex", "'cmd':'rooms','withLast':true"),
        ("pia", "'cmd':'rooms','withLast':true"),
    ];

    public static Task UseAsync(Uri node) => RawUser.RunAsync(node, s_script, mustSucceed: true);

    /// <summary>Reads what <see cref="UseAsync"/> has stored. Changes no room.</summary>
    public static Task<JsonObject> ReadAsync(Uri node) => RawUser.RunAsync(node, s_questions, mustSucceed: true);
}
