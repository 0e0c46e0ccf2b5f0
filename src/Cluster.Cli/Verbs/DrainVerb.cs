using System.CommandLine;
using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Common;

namespace ActorCluster.Cli.Verbs;

/// <summary>
/// The verb <c>drain</c>. It asks a node to move its work to other nodes, and optionally waits until the node is empty.
/// </summary>
internal static class DrainVerb
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    // How long --wait keeps waiting after the time in --within has passed.
    private static readonly TimeSpan ExtraWaitTime = TimeSpan.FromMinutes(10);

    public static Command Create()
    {
        var node = new Argument<string>("node") { Description = NodeVerbs.NodeName };
        var within = new Option<string>("--within")
        {
            Description = "The time over which the moves are spread, such as 10m; a plain number is seconds.",
        };
        var wait = new Option<bool>("--wait")
        {
            Description =
                "Waits until the node is empty; exits with 1 if it still has work 10 minutes after --within ends.",
        };
        var verb = new Command("drain", "Moves a node's work to the other nodes.") { node, within, wait };
        verb.SetAction(
            (parseResult, _) =>
            {
                var client = new NodeClient(parseResult);
                var name = parseResult.GetRequiredValue(node);
                var withinText = parseResult.GetValue(within)?.Trim();
                // The duration is sent in seconds, which nodes of every release can parse.
                var time = ParseDuration(withinText ?? "");
                return client.RunActionAsync(
                    "drain",
                    [
                        new("node", name),
                        new("within", time is { } parsed ? $"{(long)parsed.TotalSeconds}" : withinText),
                    ],
                    parseResult.GetValue(wait)
                        ? () => WaitUntilEmptyAsync(client, name, (time ?? TimeSpan.Zero) + ExtraWaitTime)
                        : null
                );
            }
        );
        return verb;
    }

    /// <summary>
    /// Parses a duration such as <c>10m</c>, or a plain number of seconds. Returns null if the text is neither.
    /// </summary>
    private static TimeSpan? ParseDuration(string text)
    {
        if (TypedValues.ParseDuration(text) is { } duration)
            return duration;
        return TypedValues.Read(typeof(int), text) is int seconds ? TimeSpan.FromSeconds(seconds) : null;
    }

    private static async Task<JsonObject> WaitUntilEmptyAsync(NodeClient client, string name, TimeSpan limit)
    {
        for (var startedAt = Stopwatch.GetTimestamp(); ; await Task.Delay(PollInterval).ConfigureAwait(false))
        {
            var load = await client.GetViewAsync("load", [new("node", name)]).ConfigureAwait(false);
            var remaining = $"{load["shards"]} shards, {load["conferences"]} conferences and {load["jobs"]} jobs";
            if ((bool?)load["empty"] == true)
                return Outcome(true, $"{name} is empty.");
            if ((bool?)load["drains"] != true)
                return Outcome(false, $"{name} is not being drained any more, and has {remaining}.");
            if (Stopwatch.GetElapsedTime(startedAt) > limit)
                return Outcome(false, $"{name} still has {remaining}; the drain continues.");
        }
    }

    private static JsonObject Outcome(bool isDone, string reason) => new() { ["done"] = isDone, ["reason"] = reason };
}
