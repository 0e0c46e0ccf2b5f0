namespace ActorCluster.Gateway;

/// <summary>The names of the commands that sessions and parsers treat specially. Other commands need no entry.</summary>
internal static class CommandNames
{
    public const string Join = "join";
    public const string Create = "create";
    public const string Unsubscribe = "unsubscribe";
    public const string Say = "say";
    public const string Attach = "attach";
    public const string File = "file";
    public const string History = "history";
    public const string Search = "search";
    public const string Report = "report";
    public const string Decide = "decide";
    public const string Typing = "typing";
    public const string Focus = "focus";
    public const string Directory = "directory";
    public const string Do = "do";
    public const string Block = "block";
    public const string Users = "users";
    public const string Presence = "presence";
    public const string Watch = "watch";
    public const string Renew = "renew";
    public const string Ping = "ping";
    public const string Schedule = "schedule";
    public const string Reschedule = "reschedule";
    public const string Publish = "publish";
    public const string Subscribe = "subscribe";
    public const string Answer = "answer";
    public const string Candidates = "candidates";
    public const string Stop = "stop";
    public const string EntityCommand = "entityCommand";
    public const string EntityState = "entityState";
    public const string Follow = "follow";
    public const string Unfollow = "unfollow";
}
