using System.Collections.Immutable;
using System.CommandLine;
using System.Net;
using System.Text.Json.Nodes;
using ActorCluster.Common;
using ActorCluster.Downing;
using ActorCluster.Hosting;
using ActorCluster.Membership;

namespace ActorCluster.Cli.Verbs;

/// <summary>
/// The verb <c>explain</c>. It shows the outcome of every possible network partition under a split-brain resolver, as
/// computed by <see cref="CutWalk"/>. A witness is an external resource, such as a URL, that a resolver can use to
/// decide which side survives.
/// </summary>
internal static class ExplainVerb
{
    /// <summary>
    /// The maximum number of nodes with <c>--stores</c> or <c>--witness</c>. These options multiply the number of
    /// cases, by also varying which nodes can reach the database or a witness.
    /// </summary>
    private const int VariedNodesMax = 6;

    private static readonly Option<int> Nodes = new("--nodes")
    {
        Description = $"The number of nodes, 2 to {CutWalk.NodesMax}; n1 is the oldest.",
        DefaultValueFactory = _ => 3,
    };
    private static readonly Option<string> Resolver = new("--resolver", "--strategy")
    {
        Description = "The split-brain resolver, as in Cluster:Downing:Strategy.",
        DefaultValueFactory = _ => new DowningOptions().Strategy,
    };
    private static readonly Option<string> Minority = new("--minority")
    {
        Description =
            "For keep-majority: 'late' lets the smaller side continue if no other side does; 'stop' always stops it.",
        DefaultValueFactory = _ => new DowningOptions().Minority,
    };
    private static readonly Option<int?> Quorum = new("--quorum")
    {
        Description =
            "The number of nodes that a side needs, as in Cluster:Downing:QuorumSize; more than half by default.",
    };
    private static readonly Option<string> Referee = new("--referee")
    {
        Description = "The node whose side survives, as in Cluster:Downing:Referee; n1 by default.",
    };
    private static readonly Option<string> Witness = new("--witness")
    {
        Description =
            "The witness: url, tcp, file, store, an address, or none. Also varies which nodes reach it. "
            + "No witness is contacted.",
    };
    private static readonly Option<bool> Strict = new("--strict")
    {
        Description = "The losing side stops even if no other side continues, as with Cluster:Downing:Strict.",
    };
    private static readonly Option<bool> Stores = new("--stores")
    {
        Description = "Also vary which nodes reach the database; by default, all do.",
    };
    private static readonly Option<string> Html = new("--html")
    {
        Description = "Write the result to this file as an HTML page, instead of printing it.",
    };

    public static Command Create()
    {
        var verb = new Command(
            "explain",
            "Shows which nodes survive each network partition, which stop, and how soon, and recommends a resolver. "
                + "It runs the nodes' own decision code, with default timeouts, no Downing:Role, and clean splits."
        )
        {
            Nodes,
            Resolver,
            Minority,
            Quorum,
            Referee,
            Witness,
            Strict,
            Stores,
            Html,
        };
        verb.SetAction(Run);
        return verb;
    }

    private static void Run(ParseResult parseResult)
    {
        var nodes = parseResult.GetValue(Nodes);
        var variesReachability = parseResult.GetValue(Stores) || parseResult.GetValue(Witness) is not null;
        var nodesMax = variesReachability ? VariedNodesMax : CutWalk.NodesMax;
        if (nodes < 2 || nodes > nodesMax)
            throw new RejectionException($"--nodes is {nodes}; give 2 to {nodesMax}.");
        if (parseResult.GetValue(Html) is not null && parseResult.GetValue(Output.Json))
            throw new RejectionException("give --json or --html, not both.");
        var options = BuildOptions(parseResult, nodes);
        var resolver = DowningRules.FindResolver(options)!;
        var partitions = CutWalk
            .All(
                resolver,
                nodes,
                parseResult.GetValue(Stores),
                resolver is KeepReferee ? options.WitnessList.Length : 0
            )
            .ToList();
        var scores = ResolverScore.RateAll(nodes);
        var title = $"{resolver.Name} on {nodes} nodes";
        var advice = $"recommended: {scores[0].Resolver}";
        if (parseResult.GetValue(Html) is { } file)
        {
            WritePage(
                file,
                title,
                advice,
                Output.List(partitions.Select(ToTableRow)),
                Output.List(scores.Select(s => s.ToJson()))
            );
            return;
        }
        var result = new JsonObject
        {
            ["cuts"] = Output.List(partitions.Select(ToJson)),
            ["resolvers"] = Output.List(scores.Select(s => s.ToJson())),
            ["recommendation"] = scores[0].Resolver,
        };
        Output
            .For(parseResult)
            .Show(result, printer =>
            {
                printer.Table(title, Output.List(partitions.Select(ToTableRow)));
                printer.Table(
                    "each resolver with its defaults, over the partitions in which all nodes reach the database",
                    result["resolvers"]
                );
                printer.Line(advice);
            });
    }

    private static DowningOptions BuildOptions(ParseResult parseResult, int nodes)
    {
        // No witness is contacted, so a kind of witness is replaced by a dummy URL that passes the validation.
        var witnesses = CommaList
            .Split(parseResult.GetValue(Witness) ?? "")
            .Where(w => w != "none")
            .Select(w => w is "url" or "tcp" or "file" ? $"http://{w}/" : w)
            .ToList();
        var options = new DowningOptions
        {
            Strategy = parseResult.GetValue(Resolver)!,
            Minority = parseResult.GetValue(Minority)!,
            QuorumSize = parseResult.GetValue(Quorum) ?? nodes / 2 + 1,
            Referee = parseResult.GetValue(Referee) ?? (witnesses.Count > 0 ? "" : "n1"),
            Witnesses = string.Join(',', witnesses),
            Strict = parseResult.GetValue(Strict),
        };
        var errors = DowningOptionsValidator.Validate(options, [.. Enumerable.Range(1, nodes).Select(i => $"n{i}")]);
        if (errors is [var error, ..])
            throw new RejectionException(error);
        return options;
    }

    /// <summary>
    /// Returns the note on a noteworthy outcome, or an empty string. These texts are part of the JSON output, in which
    /// "store" means the database. The last text means that the outcome is a race: the group that writes to the
    /// database first survives.
    /// </summary>
    private static string DescribeOutcome(CutOutcome partition)
    {
        if (partition.Store.IsEmpty)
            return "all wait for the store";
        if (partition.StopsEverybody)
            return "stops everybody";
        if (partition.KeepsFewer)
            return "a larger group stops";
        return partition.IsRace ? "or another group: the first at the store" : "";
    }

    /// <summary>
    /// Returns one partition for the JSON output. <c>store</c> lists the groups of nodes that reach the database,
    /// <c>witness</c> the groups that reach the witness, and <c>lives</c> the surviving nodes.
    /// </summary>
    private static JsonObject ToJson(CutOutcome partition) =>
        new()
        {
            ["groups"] = Output.List(partition.Groups),
            ["store"] = Output.List(partition.Store),
            ["witness"] = Output.List(partition.Witness),
            ["lives"] = Output.List(partition.Lives),
            ["stops"] = Output.List(partition.Stops),
            ["seconds"] = partition.Seconds,
            ["flag"] = DescribeOutcome(partition),
        };

    private static JsonObject ToTableRow(CutOutcome partition)
    {
        return new()
        {
            ["cut"] = string.Join(" | ", partition.Groups),
            ["store"] = DescribeGroups(partition.Store),
            ["witness"] = DescribeGroups(partition.Witness),
            ["lives"] = partition.Lives.IsEmpty ? "nobody" : string.Join(' ', partition.Lives),
            ["stops"] = partition.Stops.IsEmpty ? "nobody" : string.Join(' ', partition.Stops),
            ["after"] = partition.Stops.IsEmpty ? "" : $"{partition.Seconds:0.0} s",
            ["note"] = DescribeOutcome(partition),
        };

        string DescribeGroups(ImmutableArray<string> groups) =>
            groups.Length == partition.Groups.Length ? "all" : string.Join(", ", groups);
    }

    private static void WritePage(string file, string title, string advice, params JsonArray[] tables)
    {
        const string Style =
            "body{font-family:system-ui}table{border-collapse:collapse;margin:2em 0}"
            + "td,th{border-bottom:1px solid gray;padding:.3em 1em;text-align:left}";
        const string Meta = """<meta charset="utf-8"><meta name="color-scheme" content="light dark">""";
        try
        {
            File.WriteAllText(
                file,
                $"""
                <!DOCTYPE html>
                <html lang="en">{Meta}<title>{title}</title>
                <style>{Style}</style>
                <h1>{title}</h1><p>{advice}</p>
                {string.Concat(tables.Select(Table))}
                </html>
                """
            );
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new RejectionException($"--html is '{file}', which cannot be written: {cause.Message}");
        }

        static string Table(JsonArray rows)
        {
            var header = Row("th", rows[0]!, field => field.Key);
            var body = string.Concat(rows.Select(row => Row("td", row!, field => $"{field.Value}")));
            return $"<table>{header}{body}</table>";
        }

        static string Row(string cell, JsonNode row, Func<KeyValuePair<string, JsonNode?>, string> text) =>
            $"<tr>{string.Concat(row.AsObject().Select(field => $"<{cell}>{WebUtility.HtmlEncode(text(field))}"))}\n";
    }
}
