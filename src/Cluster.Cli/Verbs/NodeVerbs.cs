using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.Diagnostics;

namespace ActorCluster.Cli.Verbs;

/// <summary>Verbs that a running node carries out. Their arguments go to it by name, and it says what is wrong with them.</summary>
internal static class NodeVerbs
{
    public static IEnumerable<Command> Make() =>
        new[]
        {
            View("nodes", "Shows nodes with mode, health and load; controllers; moves."),
            View(
                "usage",
                "Shows each node's version, clients, messages, latency, CPU, memory and disk; the databases; the last backup."
            ),
            Tasks(),
            View("rooms", "Shows where rooms are, since when, where they were, and why.", Paged()),
            View(
                "conferences",
                "Shows the same for the audio and video of conferences, with their servers, relays and links.",
                Paged()
            ),
            View("events", "Shows cluster events, and the evidence on which nodes were downed.", Limit()),
            View("audit", "Shows what operators did.", Limit()),
            DrainVerb.Make(),
            Act("undrain", "Lets it take its share again.", Word("node")),
            Act("forget", "Removes a retired node from the lists, with its mode and pins.", Word("node")),
            Act("mode", "Makes a node a worker, controller, frontend or backend.", Word("node"), Word("mode")),
            Act(
                "switch",
                "Moves a controller.",
                Word("controller", isNeeded: false),
                To(),
                Flag("--term", "The term that is to end; else the present one.")
            ),
            Act(
                "move",
                "Moves a room with its shard, or a conference. With --from STORE --to STORE: a database of the classic engine.",
                Word("room", isNeeded: false),
                Flag("--shard", "In place of a room."),
                Flag("--conference", "In place of a room."),
                To()
            ),
            Jobs(),
            Feed(),
            UserVerb.Make(View("erasures", "Shows the newest erasures, and how far they are.", Limit())),
            Bundle(),
        }.Select(NodeCall.WithOptions);

    private static Command Tasks() =>
        Verb(
            "tasks",
            "Shows each background task with its node, its last success and its last error; exits with 1 if one fails.",
            [],
            async (given, asked) =>
            {
                var view = await new NodeCall(given).ViewAsync("tasks", asked).ConfigureAwait(false);
                Output.Of(given).ShowTables(view);
                return
                    view["tasks"] is JsonArray tasks && tasks.Any(task => (string?)task?["state"] == TaskTable.Failing)
                    ? 1
                    : 0;
            }
        );

    private static Command Jobs()
    {
        var verb = View(
            "jobs",
            "Shows the newest jobs.",
            Flag("--state", "Queued, running, done, failed or cancelled."),
            Flag("--id", "One job, with its whole result."),
            Limit()
        );
        verb.Add(
            Act(
                "submit",
                "Queues one, and prints its id.",
                Word("kind"),
                Word("input", isNeeded: false),
                Flag("--id", "A UUID; a repeat with it queues nothing.")
            )
        );
        verb.Add(
            Act(
                "cancel",
                "Cancels one.",
                Word("id", isNeeded: false),
                Flag("--kind", "All of this kind that wait, in place of one.")
            )
        );
        verb.Add(Act("retry", "Queues one again that has failed or was cancelled.", Word("id")));
        return verb;
    }

    private static Command Feed()
    {
        var verb = View("feed", "Shows feed handlers and webhooks, and the events at which they are stuck.", Limit());
        verb.Add(ForStuck("retry", "Tries a stuck event again now."));
        verb.Add(ForStuck("skip", "Gives up a stuck event: the handler does not get it, and its room goes on."));
        return verb;

        static Command ForStuck(string name, string does) =>
            Verb(name, does, [Word("handler"), Word("event")], (given, asked) =>
                new NodeCall(given).ActAsync($"feed-{name}", asked)
            );
    }

    private static Command Bundle()
    {
        var file = Word("file", isNeeded: false);
        var verb = new Command("bundle", "Writes what support needs into one file, without secrets and messages.")
        {
            file,
        };
        verb.SetAction(
            async (given, cancel) =>
            {
                var bundle = await new NodeCall(given)
                    .ViewAsync("bundle", [new("limit", "1000")])
                    .ConfigureAwait(false);
                var path = given.GetValue(file)
                    ?? $"actorcluster-{TimeProvider.System.GetUtcNow():yyyyMMdd-HHmmss}.json";
                try
                {
                    await using var stream = new FileStream(path, FileMode.CreateNew);
                    await using var writer = new Utf8JsonWriter(stream, new() { Indented = true });
                    bundle.WriteTo(writer);
                }
                catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or ArgumentException)
                {
                    throw new RefusalException($"the bundle cannot be written: {cause.Message}");
                }
                Output.Of(given).Show(new JsonObject { ["file"] = path }, people => people.Line(path));
            }
        );
        return verb;
    }

    private static Command View(string name, string does, params Symbol[] parts) =>
        Verb(name, does, parts, async (given, asked) =>
        {
            Output.Of(given).ShowTables(await new NodeCall(given).ViewAsync(name, asked).ConfigureAwait(false));
            return 0;
        });

    private static Command Act(string name, string does, params Symbol[] parts) =>
        Verb(name, does, parts, (given, asked) => new NodeCall(given).ActAsync(name, asked));

    private static Command Verb(
        string name,
        string does,
        Symbol[] parts,
        Func<ParseResult, Dictionary<string, string?>, Task<int>> run
    )
    {
        var verb = new Command(name, does);
        foreach (var word in parts.OfType<Argument>())
            verb.Add(word);
        foreach (var flag in parts.OfType<Option>())
            verb.Add(flag);
        verb.SetAction(
            (given, _) =>
                run(
                    given,
                    parts.ToDictionary(
                        part => part.Name.TrimStart('-'),
                        part =>
                            part is Option<string> flag ? given.GetValue(flag) : given.GetValue((Argument<string>)part)
                    )
                )
        );
        return verb;
    }

    private static Symbol[] Paged() =>
        [
            Word("find", isNeeded: false),
            Flag("--node", "Only those on this node."),
            Flag("--after", "The 'next' of the page before."),
            Limit(),
        ];

    private static Option<string> Limit() => Flag("--limit", "Rows, up to 1000; 50 by default.");

    private static Option<string> To() => new("--to") { Description = "Name of a node.", Required = true };

    private static Option<string> Flag(string name, string means) => new(name) { Description = means };

    private static Argument<string> Word(string name, bool isNeeded = true) =>
        new(name) { Arity = isNeeded ? ArgumentArity.ExactlyOne : ArgumentArity.ZeroOrOne };
}
