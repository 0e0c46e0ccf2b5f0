using System.CommandLine;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.Diagnosis;

namespace ActorCluster.Cli.Verbs;

/// <summary>
/// The verbs that a running node carries out. Their arguments are passed to the node by name, and the node validates
/// them.
/// </summary>
internal static class NodeVerbs
{
    public const string NodeName = "The name of a node.";
    private const string JobId = "The job's id.";

    public static IEnumerable<Command> Create() =>
        new[]
        {
            ViewVerb("conditions", "Shows what needs attention: each problem with its severity, code and nodes."),
            Nodes(),
            ViewVerb(
                "usage",
                "Shows each node's version, clients, messages, latency, CPU, memory and disk; "
                    + "the databases; the last backup."
            ),
            Tasks(),
            ViewVerb(
                "rooms",
                "Shows on which node each room runs, since when, where it ran before, and why it moved.",
                PagingParameters()
            ),
            ViewVerb(
                "conferences",
                "Shows which nodes carry or carried each conference's audio and video, "
                    + "with their media servers, relays and links.",
                PagingParameters()
            ),
            ViewVerb("events", "Shows cluster events, and the evidence on which nodes were downed.", Limit()),
            ViewVerb("audit", "Shows what operators did.", Limit()),
            DrainVerb.Create(),
            ActionVerb("undrain", "Ends a drain, so that the node takes its share of the work again.", Node()),
            ActionVerb(
                "forget",
                "Removes what the cluster has recorded about a retired node, including its mode and the pins to it. "
                    + "Controllers that were waiting for it to return start on another node.",
                Node()
            ),
            ActionVerb(
                "mode",
                "Makes a node a worker, controller, frontend or backend.",
                Node(),
                Operand("mode", "worker, controller, frontend or backend.")
            ),
            ActionVerb(
                "switch",
                "Moves a controller, a service that runs on one node at a time, to another node.",
                Operand(
                    "controller",
                    "By default the cluster's only controller, or else node-controller.",
                    isRequired: false
                ),
                To(),
                Flag("--term", "Moves the controller only if its current run (term) has this number.")
            ),
            ActionVerb(
                "move",
                "Moves a room with its shard, or a conference, to another node.",
                Operand("room", "The room's name. The other rooms of its shard move with it.", isRequired: false),
                Flag("--shard", "The shard to move, instead of a room."),
                Flag("--conference", "The conference to move, instead of a room."),
                To()
            ),
            Jobs(),
            Feed(),
            Effects(),
            UserVerb.Create(ViewVerb("erasures", "Shows the newest erasures and their progress.", Limit())),
            Bundle(),
        }.Select(NodeClient.WithOptions);

    private static Command Nodes() =>
        Verb(
            "nodes",
            "Shows each node's mode, health and load, the controllers, and the moves between nodes. "
                + "Only --json has the replicas with generated names that have left gracefully.",
            [],
            async (parseResult, arguments) =>
            {
                if (!parseResult.GetValue(Output.Json))
                    arguments["retired"] = "omit";
                var view = await new NodeClient(parseResult).GetViewAsync("nodes", arguments).ConfigureAwait(false);
                Output.For(parseResult).ShowTables(view);
                return 0;
            }
        );

    private static Command Tasks() =>
        Verb(
            "tasks",
            "Shows each background task with its node, its last success and its last error; exits with 1 if one fails.",
            [],
            async (parseResult, arguments) =>
            {
                var view = await new NodeClient(parseResult).GetViewAsync("tasks", arguments).ConfigureAwait(false);
                Output.For(parseResult).ShowTables(view);
                var isFailing =
                    view["tasks"] is JsonArray tasks && tasks.Any(task => (string?)task?["state"] == TaskTable.Failing);
                return isFailing ? 1 : 0;
            }
        );

    private static Command Jobs()
    {
        var verb = ViewVerb(
            "jobs",
            "Shows the newest jobs.",
            Flag("--state", "Queued, running, done, failed or cancelled."),
            Flag("--kind", "Lists only the jobs of this kind."),
            Flag("--id", "One job, with its input and its whole result."),
            Limit()
        );
        verb.Add(
            Verb(
                "submit",
                "Queues a job, and prints its id.",
                [
                    Operand("kind", "A kind of job that a node has registered."),
                    Operand("input", "The text that the job gets.", isRequired: false),
                    Flag("--id", "A UUID as the job's id. Submitting the same id again queues nothing."),
                    Flag("--delay", "How long the job waits before it starts, such as 10m; up to 366 days."),
                ],
                (parseResult, arguments) => new NodeClient(parseResult).RunActionAsync("submit", arguments)
            )
        );
        verb.Add(
            ActionVerb(
                "cancel",
                "Cancels a job.",
                Operand("id", JobId, isRequired: false),
                Flag("--kind", "Cancels all waiting jobs of this kind, instead of one job.")
            )
        );
        verb.Add(
            ActionVerb(
                "retry",
                "Queues a failed or cancelled job again.",
                Operand("id", JobId, isRequired: false),
                Flag("--kind", "Retries all failed jobs of this kind, except those whose workflow has gone on.")
            )
        );
        verb.Add(
            ActionVerb(
                "dismiss",
                "Marks the failed jobs of a kind as cancelled, which ends the warning about them.",
                Operand("kind", "The kind of job.")
            )
        );
        return verb;
    }

    private static Command Feed()
    {
        var verb = ViewVerb(
            "feed",
            "Shows feed handlers and webhooks, and the events at which they are stuck.",
            Limit()
        );
        verb.Add(StuckEventVerb("retry", "Tries a stuck event again now."));
        verb.Add(
            StuckEventVerb(
                "skip",
                "Skips a stuck event: the handler does not get it, and continues with the room's next event."
            )
        );
        return verb;

        static Command StuckEventVerb(string name, string description) =>
            Verb(
                name,
                description,
                [
                    Operand("handler", "The handler's name, as 'feed' shows it."),
                    Operand("event", "The stuck event, as 'feed' shows it."),
                ],
                (parseResult, arguments) => new NodeClient(parseResult).RunActionAsync($"feed-{name}", arguments)
            );
    }

    private static Command Effects()
    {
        var verb = ViewVerb(
            "effects",
            "Shows the effects of entities and transactions that wait or are stuck.",
            Limit()
        );
        verb.Add(StuckEffectVerb("retry", "Tries a stuck effect again now."));
        verb.Add(StuckEffectVerb("skip", "Drops a stuck effect, so that the later effects of its sender follow."));
        return verb;

        static Option<string> Scope() =>
            Flag("--scope", "'pair' adds the effects that wait behind it, and 'cause' those that fail alike.");

        static Command StuckEffectVerb(string name, string description) =>
            Verb(
                name,
                description,
                [Operand("effect", "The stuck effect, as 'effects' shows it."), Scope()],
                (parseResult, arguments) => new NodeClient(parseResult).RunActionAsync($"effect-{name}", arguments)
            );
    }

    private static Command Bundle()
    {
        var file = Operand("file", "A new file; actorcluster-DATE-TIME.json by default.", isRequired: false);
        var verb = new Command(
            "bundle",
            "Writes a file for a support request: what the other commands show, except rooms and erasures, and the "
                + "node's configuration. It has no secrets, messages or logs."
        )
        {
            file,
        };
        verb.SetAction(
            async (parseResult, cancel) =>
            {
                var bundle = await new NodeClient(parseResult)
                    .GetViewAsync("bundle", [new("limit", "1000")])
                    .ConfigureAwait(false);
                var path = parseResult.GetValue(file)
                    ?? $"actorcluster-{TimeProvider.System.GetUtcNow():yyyyMMdd-HHmmss}.json";
                try
                {
                    await using var stream = new FileStream(path, FileMode.CreateNew);
                    await using var writer = new Utf8JsonWriter(stream, new() { Indented = true });
                    bundle.WriteTo(writer);
                }
                catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or ArgumentException)
                {
                    throw new RejectionException($"the bundle cannot be written: {cause.Message}");
                }
                Output.For(parseResult).Show(new JsonObject { ["file"] = path }, printer => printer.Line(path));
            }
        );
        return verb;
    }

    /// <summary>Creates a verb that prints the node's view of the same name.</summary>
    private static Command ViewVerb(string name, string description, params Symbol[] parameters) =>
        Verb(name, description, parameters, async (parseResult, arguments) =>
        {
            Output
                .For(parseResult)
                .ShowTables(await new NodeClient(parseResult).GetViewAsync(name, arguments).ConfigureAwait(false));
            return 0;
        });

    /// <summary>Creates a verb that runs the node's action of the same name.</summary>
    private static Command ActionVerb(string name, string description, params Symbol[] parameters) =>
        Verb(name, description, parameters, (parseResult, arguments) =>
            new NodeClient(parseResult).RunActionAsync(name, arguments)
        );

    /// <summary>Creates a verb whose action receives the values of its arguments and options by name.</summary>
    private static Command Verb(
        string name,
        string description,
        Symbol[] parameters,
        Func<ParseResult, Dictionary<string, string?>, Task<int>> run
    )
    {
        var verb = new Command(name, description);
        foreach (var operand in parameters.OfType<Argument>())
            verb.Add(operand);
        foreach (var flag in parameters.OfType<Option>())
            verb.Add(flag);
        verb.SetAction(
            (parseResult, _) =>
                run(
                    parseResult,
                    parameters.ToDictionary(
                        parameter => parameter.Name.TrimStart('-'),
                        parameter => GetValue(parseResult, parameter)
                    )
                )
        );
        return verb;
    }

    private static string? GetValue(ParseResult parseResult, Symbol parameter) =>
        parameter is Option<string> option
            ? parseResult.GetValue(option)
            : parseResult.GetValue((Argument<string>)parameter);

    private static Symbol[] PagingParameters() =>
        [
            Operand("find", "Shows only the names that contain this text.", isRequired: false),
            Flag("--node", "Shows only the entries on this node."),
            Flag("--after", "The 'next' value of the previous page."),
            Limit(),
        ];

    private static Option<string> Limit() => Flag("--limit", "The number of rows, up to 1000; 50 by default.");

    private static Argument<string> Node() => Operand("node", NodeName);

    private static Option<string> To() => new("--to") { Description = NodeName, Required = true };

    private static Option<string> Flag(string name, string description) => new(name) { Description = description };

    private static Argument<string> Operand(string name, string description, bool isRequired = true) =>
        new(name)
        {
            Description = description,
            Arity = isRequired ? ArgumentArity.ExactlyOne : ArgumentArity.ZeroOrOne,
        };
}
