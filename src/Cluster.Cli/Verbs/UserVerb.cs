using System.CommandLine;
using System.Diagnostics;
using System.IO.Compression;
using System.Text.Json.Nodes;
using ActorCluster.Diagnostics;
using ActorCluster.UserData;

namespace ActorCluster.Cli.Verbs;

/// <summary>Export and erasure of one user's data.</summary>
internal static class UserVerb
{
    private static readonly TimeSpan s_lookEvery = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan s_progressEvery = TimeSpan.FromSeconds(5);

    public static Command Make(Command erasures) =>
        new("user", "Exports or erases a user's data.") { Export(), Erase(), erasures };

    private static Argument<string> User() => new("user") { Description = "The user's id, exactly as it is stored." };

    private static Command Export()
    {
        var (user, file) = (User(), new Argument<string>("file") { Description = "A new ZIP file." });
        var verb = new Command("export", "Writes a user's profile, messages and files into a ZIP file.") { user, file };
        verb.SetAction(
            async (given, _) =>
            {
                var path = given.GetRequiredValue(file);
                await new NodeCall(given)
                    .DownloadAsync($"export?of={Uri.EscapeDataString(given.GetRequiredValue(user))}", path)
                    .ConfigureAwait(false);
                await using var zip = await ZipFile.OpenReadAsync(path, CancellationToken.None).ConfigureAwait(false);
                var missing = zip.Entries.Count(ExportJson.IsMissing);
                var json = new JsonObject { ["file"] = path };
                if (missing > 0)
                    json["missing"] = missing;
                Output
                    .Of(given)
                    .Show(json, people =>
                    {
                        people.Line(path);
                        if (missing == 0)
                            return;
                        people.Line(
                            $"It lacks {missing:N0} lost, damaged or unreadable files. To see why, run: actorcluster check --contents"
                        );
                        people.Line("That does not list the files that were given up.");
                    });
                return missing == 0 ? 0 : 1;
            }
        );
        return verb;
    }

    private static Command Erase()
    {
        var (user, yes) = (User(), new Option<bool>("--yes") { Description = "Confirms it." });
        var verb = new Command(
            "erase",
            "Deletes a user's messages, files, reactions and status for good, and waits until that is done."
        )
        {
            user,
            yes,
        };
        verb.SetAction(
            (given, _) =>
            {
                if (!given.GetValue(yes))
                    throw new RefusalException("an erasure cannot be undone. Add --yes to go ahead.");
                var call = new NodeCall(given);
                return call.ActAsync("erase", [new("user", given.GetValue(user))], () =>
                    WaitAsync(call, given.GetValue(user), given.InvocationConfiguration.Error)
                );
            }
        );
        return verb;
    }

    private static async Task<JsonObject> WaitAsync(NodeCall call, string? user, TextWriter progress)
    {
        var sinceProgress = Stopwatch.StartNew();
        while (true)
        {
            await Task.Delay(s_lookEvery).ConfigureAwait(false);
            var erasure = (await call.ViewAsync("erasures", [new("of", user)]).ConfigureAwait(false))["erasures"]
                ?.AsArray()
                .FirstOrDefault()
                ?? throw new RefusalException("the database has lost the request. Run this again.");
            if ($"{erasure["state"]}" != "Done")
            {
                if (sinceProgress.Elapsed < s_progressEvery)
                    continue;
                var line = await ProgressOfAsync(call, erasure).ConfigureAwait(false);
                await progress.WriteLineAsync(Output.Plain(line)).ConfigureAwait(false);
                sinceProgress.Restart();
                continue;
            }

            var deleted = $"{erasure["messages"]}" is var count and not "0"
                ? $"{count} messages were deleted."
                : "It had no messages.";
            return new JsonObject
            {
                ["done"] = true,
                ["reason"] = $"User {erasure["user"]} is erased. {deleted} {erasure["remains"]}".TrimEnd(),
            };
        }
    }

    private static async Task<string> ProgressOfAsync(NodeCall call, JsonNode erasure)
    {
        var done = $"erasing: {(double?)erasure["progress"] * 100:0} %. It goes on without this command.";
        try
        {
            var failing = (await call.ViewAsync("tasks", []).ConfigureAwait(false))["tasks"]
                ?.AsArray()
                .FirstOrDefault(task =>
                    (string?)task?["task"] == "erasure" && (string?)task["state"] == TaskTable.Failing
                );
            return failing is null ? done : $"{done} An erasure fails, and is retried: {failing["lastError"]}";
        }
        catch (RefusalException cause) // A node of 0.3.0 has no such view.
        {
            return $"{done} The node does not say whether it fails: {cause.Message}";
        }
    }
}
