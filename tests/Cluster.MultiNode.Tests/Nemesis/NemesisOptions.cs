using System.Globalization;
using ActorCluster.MultiNode.Tests.Nemesis.Auctions;
using ActorCluster.MultiNode.Tests.Nemesis.Mirror;
using ActorCluster.MultiNode.Tests.Nemesis.Orders;
using ActorCluster.MultiNode.Tests.Nemesis.Replicas;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>What a run of the nemesis was asked for.</summary>
internal sealed record NemesisOptions
{
    public const string Usage =
        "usage: ./test.sh --nemesis TIME (90s, 20m, 1h; at most 24h) [--nodes 2..30] [--seed S] [--users 2..64] [--pause MS] "
        + "[--only KIND[,KIND]] [--scenario NAME [--runs R]] [--before SERVER.dll] [--existing-cluster akka|store] [--set KEY=VALUE] [--keep] [--json]";

    private static readonly string[] s_ofGeneratedFiles =
    [
        MirrorRun.Scenario,
        MirrorRun.BalancedScenario,
        FarmRun.Scenario,
        ReplicasRun.Scenario,
    ];

    /// <summary>How long faults are injected, 10 s to 24 h; starting, healing and checking come on top.</summary>
    public TimeSpan Time { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Node processes, 2 to 30.</summary>
    public int Nodes { get; init; } = 3;

    /// <summary>Decides which faults come, in which order and how long they last.</summary>
    public int Seed { get; init; }

    /// <summary>Users who talk meanwhile, 2 to 64.</summary>
    public int Users { get; init; } = 8;

    /// <summary>Kinds of faults to choose from; empty: all that can be injected here.</summary>
    public IReadOnlyList<string> Only { get; init; } = [];

    /// <summary>Between two messages of a user.</summary>
    public TimeSpan Pause { get; init; } = TimeSpan.FromMilliseconds(60);

    /// <summary>
    /// One of <see cref="Scenarios"/> in place of mixed faults; <see cref="Time"/> is how long the store is away in it.
    /// </summary>
    public string? Scenario { get; init; }

    /// <summary>
    /// Auctions run beside the chat, under mixed faults, on <see cref="AuctionServer"/> in place of the sample.
    /// </summary>
    public bool HasAuctions { get; init; }

    /// <summary>Like <see cref="HasAuctions"/>, for orders on <see cref="OrderServer"/>.</summary>
    public bool HasOrders { get; init; }

    /// <summary>Of the scenario.</summary>
    public int Runs { get; init; } = 1;

    /// <summary>
    /// The sample server of another release: among mixed faults every second node begins with it, before a rolling
    /// restart all do.
    /// </summary>
    public string? Before { get; init; }

    /// <summary>
    /// Runs <see cref="Nodes.StockServer"/> with this downing in place of the sample; null for the sample.
    /// </summary>
    public string? ExistingCluster { get; init; }

    /// <summary>Whether the feed is checked. An earlier release does not know its settings.</summary>
    public bool HasFeed => Before is null;

    /// <summary>Further arguments of each node.</summary>
    public IReadOnlyList<string> Settings { get; init; } = [];

    /// <summary>Keep logs although all was clean.</summary>
    public bool Keep { get; init; }

    /// <summary>The last line on standard output is the result in JSON.</summary>
    public bool Json { get; init; }

    /// <summary>The run's folder, given to the process inside the namespaces.</summary>
    public string? Inside { get; init; }

    /// <exception cref="FormatException">An argument is unknown or out of range.</exception>
    public static NemesisOptions Parse(IReadOnlyList<string> arguments)
    {
        var options = new NemesisOptions { Seed = Random.Shared.Next(1, 1_000_000) };
        for (var i = 0; i < arguments.Count; i++)
        {
            options = arguments[i] switch
            {
                "--json" => options with { Json = true },
                "--keep" => options with { Keep = true },
                "--nodes" => options with { Nodes = Number(2, 30) },
                "--users" => options with { Users = Number(2, 64) },
                "--seed" => options with { Seed = Number(0, int.MaxValue) },
                "--only" => options with { Only = Next().Split(',', StringSplitOptions.RemoveEmptyEntries) },
                "--pause" => options with { Pause = TimeSpan.FromMilliseconds(Number(1, 5_000)) },
                "--runs" => options with { Runs = Number(1, 1_000) },
                "--set" => options with { Settings = [.. options.Settings, $"--{Next()}"] },
                "--before" => options with
                {
                    Before = File.Exists(Next())
                        ? Path.GetFullPath(arguments[i])
                        : throw new FormatException($"--before: there is no file '{arguments[i]}'."),
                },
                "--scenario" => Next() switch
                {
                    AuctionHouse.Scenario => options with { HasAuctions = true },
                    Shop.Scenario => options with { HasOrders = true },
                    var name when s_ofGeneratedFiles.Contains(name) || Scenarios.All.ContainsKey(name) => options with
                    {
                        Scenario = name,
                    },
                    var name => throw new FormatException(
                        $"--scenario is '{name}'; give one of {string.Join(", ", Scenarios.All.Keys)}, "
                            + $"{AuctionHouse.Scenario}, {Shop.Scenario}, {string.Join(", ", s_ofGeneratedFiles)}."
                    ),
                },
                "--existing-cluster" => options with
                {
                    ExistingCluster = Next() is "akka" or "store"
                        ? arguments[i]
                        : throw new FormatException("--existing-cluster takes akka or store."),

                    // Kills and partitions. Nothing in a stock cluster replaces a member that has lost only the
                    // database.
                    Only = options.Only.Count > 0 ? options.Only : ["kill", "isolate", "links-drop"],
                },
                "--inside" => options with { Inside = Next() },
                var time when time.Length > 1 && char.IsAsciiDigit(time[0]) => options with { Time = TimeOf(time) },
                var unknown => throw new FormatException($"'{unknown}' is no argument of the nemesis. {Usage}"),
            };

            string Next() =>
                ++i < arguments.Count
                    ? arguments[i]
                    : throw new FormatException($"{arguments[i - 1]} needs a value. {Usage}");

            int Number(int least, int most) =>
                int.TryParse(Next(), NumberStyles.None, CultureInfo.InvariantCulture, out var value)
                && value >= least
                && value <= most
                    ? value
                    : throw new FormatException($"{arguments[i - 1]} is '{arguments[i]}'; give {least} to {most}.");
        }
        if (options is { Scenario: Switchover.Name, ExistingCluster: not null })
            throw new FormatException("The scenario switchover needs the sample server.");
        if (
            s_ofGeneratedFiles.Contains(options.Scenario)
            && options is not { Nodes: 3, ExistingCluster: null, Settings: [] }
        )
            throw new FormatException(
                $"The scenario {options.Scenario} runs the generated files, so it takes no --nodes, --set or --existing-cluster."
            );
        if (options is ({ HasAuctions: true } or { HasOrders: true }) and not { Before: null, ExistingCluster: null })
            throw new FormatException(
                "This scenario has its own server, so it takes neither --before nor --existing-cluster."
            );
        return options is { Before: not null, Scenario: not null } and not { Scenario: "rolling", Runs: 1 }
            ? throw new FormatException("--before goes with mixed faults, or with one run of the scenario rolling.")
            : options;
    }

    private static TimeSpan TimeOf(string text)
    {
        var unit = text[^1] switch
        {
            's' => 1,
            'm' => 60,
            'h' => 3_600,
            _ => 0,
        };
        return
            int.TryParse(
                text.AsSpan(0, text.Length - 1),
                NumberStyles.None,
                CultureInfo.InvariantCulture,
                out var count
            ) && (long)count * unit is >= 10 and <= 86_400
            ? TimeSpan.FromSeconds((long)count * unit)
            : throw new FormatException($"The time is '{text}'; give 10s to 24h.");
    }
}
