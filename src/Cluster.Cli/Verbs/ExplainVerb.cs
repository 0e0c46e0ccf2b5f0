using System.Collections.Immutable;
using System.CommandLine;
using System.Net;
using System.Text.Json.Nodes;
using ActorCluster.Common;
using ActorCluster.Downing;
using ActorCluster.Hosting;
using ActorCluster.Membership;

namespace ActorCluster.Cli.Verbs;

/// <summary>Shows what <see cref="CutWalk"/> finds.</summary>
internal static class ExplainVerb
{
    private const int VariedNodesMax = 6;

    private static readonly Option<int> Nodes = new("--nodes")
    {
        Description = $"2 to {CutWalk.NodesMax}; n1 is the oldest.",
        DefaultValueFactory = _ => 3,
    };
    private static readonly Option<string> Resolver = new("--resolver", "--strategy")
    {
        Description = "As Cluster:Downing:Strategy.",
        DefaultValueFactory = _ => new DowningOptions().Strategy,
    };
    private static readonly Option<string> Minority = new("--minority")
    {
        Description = "late or stop.",
        DefaultValueFactory = _ => new DowningOptions().Minority,
    };
    private static readonly Option<int?> Quorum = new("--quorum")
    {
        Description = "As Cluster:Downing:QuorumSize; more than half by default.",
    };
    private static readonly Option<string> Referee = new("--referee")
    {
        Description = "As Cluster:Downing:Referee; n1 by default.",
    };
    private static readonly Option<string> Witness = new("--witness")
    {
        Description =
            "url, tcp, file, store, an address, or none: also varies which nodes reach it. No witness is contacted.",
    };
    private static readonly Option<bool> Strict = new("--strict") { Description = "As Cluster:Downing:Strict." };
    private static readonly Option<bool> Stores = new("--stores")
    {
        Description = "Also vary which nodes reach the database; by default, all do.",
    };
    private static readonly Option<string> Html = new("--html") { Description = "Write a page to this file instead." };

    public static Command Make()
    {
        var verb = new Command("explain", "Shows which nodes survive each network partition, which stop, and how soon.")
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

    private static void Run(ParseResult given)
    {
        var (nodes, most) = (
            given.GetValue(Nodes),
            given.GetValue(Stores) || given.GetValue(Witness) is not null ? VariedNodesMax : CutWalk.NodesMax
        );
        if (nodes < 2 || nodes > most)
            throw new RefusalException($"--nodes is {nodes}; give 2 to {most}.");
        if (given.GetValue(Html) is not null && given.GetValue(Output.Json))
            throw new RefusalException("give --json or --html, not both.");
        var options = OptionsOf(given, nodes);
        var resolver = DowningRules.Named(options)!;
        var cuts = CutWalk
            .All(resolver, nodes, given.GetValue(Stores), resolver is KeepReferee ? options.WitnessList.Length : 0)
            .ToList();
        var scores = Score.OfAll(nodes);
        var (title, advice) = ($"{resolver.Name} on {nodes} nodes", $"recommended: {scores[0].Resolver}");
        if (given.GetValue(Html) is { } file)
        {
            WritePage(
                file,
                title,
                advice,
                Output.List(cuts.Select(ForPeople)),
                Output.List(scores.Select(s => s.ToJson()))
            );
            return;
        }
        var found = new JsonObject
        {
            ["cuts"] = Output.List(cuts.Select(ForPrograms)),
            ["resolvers"] = Output.List(scores.Select(s => s.ToJson())),
            ["recommendation"] = scores[0].Resolver,
        };
        Output
            .Of(given)
            .Show(found, people =>
            {
                people.Table(title, Output.List(cuts.Select(ForPeople)));
                people.Table(
                    "each resolver with its defaults, over the partitions in which all nodes reach the database",
                    found["resolvers"]
                );
                people.Line(advice);
            });
    }

    private static DowningOptions OptionsOf(ParseResult given, int nodes)
    {
        var witnesses = CommaList
            .Split(given.GetValue(Witness) ?? "")
            .Where(w => w != "none")
            .Select(w => w is "url" or "tcp" or "file" ? $"http://{w}/" : w)
            .ToList();
        var options = new DowningOptions
        {
            Strategy = given.GetValue(Resolver)!,
            Minority = given.GetValue(Minority)!,
            QuorumSize = given.GetValue(Quorum) ?? nodes / 2 + 1,
            Referee = given.GetValue(Referee) ?? (witnesses.Count > 0 ? "" : "n1"),
            Witnesses = string.Join(',', witnesses),
            Strict = given.GetValue(Strict),
        };
        return
            DowningOptionsValidator.Faults(options, [.. Enumerable.Range(1, nodes).Select(i => $"n{i}")])
                is [var fault, ..]
            ? throw new RefusalException(fault)
            : options;
    }

    private static string FlagOf(CutOutcome cut) =>
        cut.Store.IsEmpty ? "all wait for the store"
        : cut.StopsEverybody ? "stops everybody"
        : cut.KeepsFewer ? "a larger group stops"
        : cut.IsRace ? "or another group: the first at the store"
        : "";

    private static JsonObject ForPrograms(CutOutcome cut) =>
        new()
        {
            ["groups"] = Output.List(cut.Groups),
            ["store"] = Output.List(cut.Store),
            ["witness"] = Output.List(cut.Witness),
            ["lives"] = Output.List(cut.Lives),
            ["stops"] = Output.List(cut.Stops),
            ["seconds"] = cut.Seconds,
            ["flag"] = FlagOf(cut),
        };

    private static JsonObject ForPeople(CutOutcome cut)
    {
        return new()
        {
            ["cut"] = string.Join(" | ", cut.Groups),
            ["store"] = Some(cut.Store),
            ["witness"] = Some(cut.Witness),
            ["lives"] = cut.Lives.IsEmpty ? "nobody" : string.Join(' ', cut.Lives),
            ["stops"] = cut.Stops.IsEmpty ? "nobody" : string.Join(' ', cut.Stops),
            ["after"] = cut.Stops.IsEmpty ? "" : $"{cut.Seconds:0.0} s",
            ["note"] = FlagOf(cut),
        };

        string Some(ImmutableArray<string> groups) =>
            groups.Length == cut.Groups.Length ? "all" : string.Join(", ", groups);
    }

    private static void WritePage(string file, string title, string advice, params JsonArray[] tables)
    {
        try
        {
            File.WriteAllText(
                file,
                $$"""
                <!DOCTYPE html>
                <html lang="en"><meta charset="utf-8"><meta name="color-scheme" content="light dark"><title>{{title}}</title>
                <style>body{font-family:system-ui}table{border-collapse:collapse;margin:2em 0}td,th{border-bottom:1px solid gray;padding:.3em 1em;text-align:left}</style>
                <h1>{{title}}</h1><p>{{advice}}</p>
                {{string.Concat(
                    tables.Select(rows =>
                        $"<table>{Row("th", rows[0]!, f => f.Key)}{string.Concat(rows.Select(row => Row("td", row!, f => $"{f.Value}")))}</table>"
                    )
                )}}
                </html>
                """
            );
        }
        catch (Exception cause) when (cause is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new RefusalException($"--html is '{file}', which cannot be written: {cause.Message}");
        }

        static string Row(string cell, JsonNode row, Func<KeyValuePair<string, JsonNode?>, string> text) =>
            $"<tr>{string.Concat(row.AsObject().Select(field => $"<{cell}>{WebUtility.HtmlEncode(text(field))}"))}\n";
    }
}
