using System.CommandLine;
using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Common;

namespace ActorCluster.Cli.Verbs;

/// <summary>Orders a node to drain, and on demand waits until it is empty.</summary>
internal static class DrainVerb
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(10);

    public static Command Make()
    {
        var node = new Argument<string>("node");
        var within = new Option<string>("--within")
        {
            Description = "The time over which the moves are spread, such as 10m; a plain number is seconds.",
        };
        var wait = new Option<bool>("--wait")
        {
            Description = "Returns when the node is empty; exits with 1 if it is not, 10 minutes after --within.",
        };
        var verb = new Command("drain", "Empties a node.") { node, within, wait };
        verb.SetAction(
            (given, _) =>
            {
                var call = new NodeCall(given);
                var name = given.GetRequiredValue(node);
                var typed = given.GetValue(within)?.Trim();
                // As seconds, which nodes of every release read.
                var time = TypedValues.Duration(typed ?? "")
                    ?? (
                        TypedValues.Read(typeof(int), typed ?? "") is int seconds ? TimeSpan.FromSeconds(seconds) : null
                    );
                return call.ActAsync(
                    "drain",
                    [new("node", name), new("within", time is { } read ? $"{(long)read.TotalSeconds}" : typed)],
                    given.GetValue(wait) ? () => UntilEmptyAsync(call, name, (time ?? TimeSpan.Zero) + Patience) : null
                );
            }
        );
        return verb;
    }

    private static async Task<JsonObject> UntilEmptyAsync(NodeCall call, string name, TimeSpan limit)
    {
        for (var since = Stopwatch.GetTimestamp(); ; await Task.Delay(LookEvery).ConfigureAwait(false))
        {
            var load = await call.ViewAsync("load", [new("node", name)]).ConfigureAwait(false);
            var left = $"{load["shards"]} shards, {load["conferences"]} conferences and {load["jobs"]} jobs";
            if ((bool?)load["empty"] == true)
                return Outcome(true, $"{name} is empty.");
            if ((bool?)load["drains"] != true)
                return Outcome(false, $"{name} is not being drained any more, and has {left}.");
            if (Stopwatch.GetElapsedTime(since) > limit)
                return Outcome(false, $"{name} still has {left}; the drain goes on.");
        }
    }

    private static JsonObject Outcome(bool isDone, string reason) => new() { ["done"] = isDone, ["reason"] = reason };
}
