using System.CommandLine;
using System.Diagnostics;
using System.IO.Compression;
using System.Text.Json.Nodes;
using ActorCluster.Diagnosis;
using ActorCluster.UserData;

namespace ActorCluster.Cli.Verbs;

/// <summary>The verbs <c>user export</c> and <c>user erase</c>, which export or erase one user's data.</summary>
internal static class UserVerb
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_progressInterval = TimeSpan.FromSeconds(5);

    public static Command Create(Command erasures) =>
        new("user", "Exports or erases a user's data.") { Export(), Erase(), erasures };

    private static Argument<string> User() => new("user") { Description = "The user's id, exactly as it is stored." };

    private static Command Export()
    {
        var user = User();
        var file = new Argument<string>("file") { Description = "A new ZIP file." };
        var verb = new Command("export", "Writes a user's profile, messages and files into a ZIP file.") { user, file };
        verb.SetAction(
            async (parseResult, _) =>
            {
                var path = parseResult.GetRequiredValue(file);
                await new NodeClient(parseResult)
                    .DownloadAsync($"export?of={Uri.EscapeDataString(parseResult.GetRequiredValue(user))}", path)
                    .ConfigureAwait(false);
                await using var zip = await ZipFile.OpenReadAsync(path, CancellationToken.None).ConfigureAwait(false);
                var missing = zip.Entries.Count(ExportJson.IsMissing);
                var incomplete = zip.Entries.Count(entry =>
                    entry.FullName.StartsWith(ExportJson.Entities, StringComparison.Ordinal)
                );
                var json = new JsonObject { ["file"] = path };
                if (incomplete > 0)
                    json["incompleteKinds"] = incomplete;
                if (missing > 0)
                    json["missing"] = missing;
                Output
                    .For(parseResult)
                    .Show(json, printer =>
                    {
                        printer.Line(path);
                        if (incomplete > 0)
                            printer.Line(
                                "The export may lack entities or their states. See the errors in its entities.json, "
                                    + "and run: actorcluster check"
                            );
                        if (missing == 0)
                            return;
                        printer.Line(
                            $"The export lacks {missing:N0} lost, damaged or unreadable files. "
                                + "To see why, run: actorcluster check --contents"
                        );
                        printer.Line("That check does not list the files that were given up with files give-up.");
                    });
                return missing + incomplete == 0 ? 0 : 1;
            }
        );
        return verb;
    }

    private static Command Erase()
    {
        var user = User();
        var yes = new Option<bool>("--yes") { Description = "Confirms the erasure." };
        var verb = new Command(
            "erase",
            "Permanently deletes a user's messages, files, reactions, status and entities, "
                + "and waits until that is done."
        )
        {
            user,
            yes,
        };
        verb.SetAction(
            (parseResult, _) =>
            {
                if (!parseResult.GetValue(yes))
                    throw new RejectionException("an erasure cannot be undone. Add --yes to go ahead.");
                var client = new NodeClient(parseResult);
                return client.RunActionAsync("erase", [new("user", parseResult.GetValue(user))], () =>
                    WaitAsync(client, parseResult.GetValue(user), parseResult.InvocationConfiguration.Error)
                );
            }
        );
        return verb;
    }

    /// <summary>
    /// Polls the node until the user's erasure is done, prints the progress, and returns the outcome.
    /// </summary>
    private static async Task<JsonObject> WaitAsync(NodeClient client, string? user, TextWriter progress)
    {
        var sinceProgress = Stopwatch.StartNew();
        while (true)
        {
            await Task.Delay(s_pollInterval).ConfigureAwait(false);
            var erasure = (await client.GetViewAsync("erasures", [new("of", user)]).ConfigureAwait(false))["erasures"]
                ?.AsArray()
                .FirstOrDefault()
                ?? throw new RejectionException("the database has lost the erasure request. Run this command again.");
            if ($"{erasure["state"]}" != "Done")
            {
                if (sinceProgress.Elapsed < s_progressInterval)
                    continue;
                var line = await DescribeProgressAsync(client, erasure).ConfigureAwait(false);
                await progress.WriteLineAsync(Output.Sanitize(line)).ConfigureAwait(false);
                sinceProgress.Restart();
                continue;
            }

            var deleted = $"{erasure["messages"]}" switch
            {
                "0" => "The user had no messages.",
                "1" => "1 message was deleted.",
                var count => $"{count} messages were deleted.",
            };
            var isComplete = !$"{erasure["remains"]}".Contains(EntityEraser.Incomplete, StringComparison.Ordinal);
            var verdict = isComplete ? "is erased" : "is erased only in part";
            var id = $"{erasure["user"]}";
            var shown = Output.Sanitize(id) == id ? id : JsonValue.Create(id).ToJsonString();
            return new JsonObject
            {
                ["done"] = isComplete,
                ["reason"] = $"User {shown} {verdict}. {deleted} {erasure["remains"]}".TrimEnd(),
            };
        }
    }

    private static async Task<string> DescribeProgressAsync(NodeClient client, JsonNode erasure)
    {
        var progress = $"erasing: {(double?)erasure["progress"] * 100:0} %. It continues if you stop this command.";
        try
        {
            var failing = (await client.GetViewAsync("tasks", []).ConfigureAwait(false))["tasks"]
                ?.AsArray()
                .FirstOrDefault(task =>
                    (string?)task?["task"] == "erasure" && (string?)task["state"] == TaskTable.Failing
                );
            return failing is null
                ? progress
                : $"{progress} An erasure is failing and being retried: {failing["lastError"]}";
        }
        catch (RejectionException cause)
        {
            return $"{progress} The node does not report whether it is failing: {cause.Message}";
        }
    }
}
