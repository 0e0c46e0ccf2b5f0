using System.Globalization;
using ActorCluster.Bench.Chat;

namespace ActorCluster.Bench;

/// <summary>What the command line asks for.</summary>
/// <param name="Name">Row to measure, or <c>all</c>.</param>
/// <param name="Rooms">How many rooms the callers speak in.</param>
/// <param name="Callers">Each says one message after the other.</param>
/// <param name="Seconds">Length of one window.</param>
/// <param name="Runs">Windows of ours and of the yardstick, taken in turns, of which the medians are reported.</param>
/// <param name="Nodes">Server processes, where a row starts them.</param>
/// <param name="Kill">Which of them an outage hits, 1 the oldest; 0: another one each run.</param>
/// <param name="Peer">Measures plain Akka.NET beside it, where that takes long.</param>
/// <param name="Postgres">On PostgreSQL, where a row has no second name for that.</param>
/// <param name="Input">File of meetings, where a row takes one; null: the one that comes with the bench.</param>
/// <param name="Json">Nothing but lines of JSON on standard output.</param>
internal sealed record BenchOptions(
    string Name,
    int Rooms,
    int Callers,
    double Seconds,
    int Runs,
    int Nodes,
    int Kill,
    bool Peer,
    bool Postgres,
    string? Input,
    bool Json
)
{
    public const string Usage =
        "dotnet run -c Release --project bench/Cluster.Bench -- NAME [--rooms N=512] [--callers N=512] [--seconds S=3] "
        + "[--runs R=5] [--warm-up S] [--nodes 3] [--kill K] [--awake N] [--shape small|medium|large] [--connections N=100000] "
        + "[--megabytes N=2048] [--messages N] [--users N] [--unread N] [--inbox] [--statements] "
        + "[--server FILE] [--no-index] [--peer] [--alone] [--postgres] [--input FILE] [--json]";

    /// <summary>The rooms of a row that has WebSocket clients.</summary>
    public Shape Shape { get; init; } = Shape.Medium;

    /// <summary>Rooms that are active on the node that <c>failover</c> kills; null for a few.</summary>
    public int? Awake { get; init; }

    /// <summary>The smaller size of <c>backplane-groups</c>.</summary>
    public int Connections { get; init; } = 100_000;

    /// <summary>
    /// The size of the history in <c>rooms</c>, <c>journal</c>, <c>search</c> and <c>erasure</c>; null for their own.
    /// </summary>
    public int? Messages { get; init; }

    /// <summary>The size of the file in the rows <c>files*</c>.</summary>
    public int Megabytes { get; init; } = 2_048;

    /// <summary>The users of the rows <c>office*</c>; null for their own number.</summary>
    public int? Users { get; init; }

    /// <summary>The unread messages of each room there; null for their own number.</summary>
    public int? Unread { get; init; }

    /// <summary>The rows <c>chat*</c> and <c>backplane</c> leave out the other system.</summary>
    public bool Alone { get; init; }

    /// <summary>The rows <c>office*</c> print PostgreSQL's costliest statements.</summary>
    public bool Statements { get; init; }

    /// <summary>Receipts and notices are on.</summary>
    public bool Inbox { get; init; }

    /// <summary>The <c>Cluster.Sample.dll</c> of another build, which they run in place of this one.</summary>
    public string? Server { get; init; }

    /// <summary>Whether <see cref="Server"/> is an application that was made from the template.</summary>
    public bool IsTemplate => Path.GetFileName(Server) == "Server.dll";

    /// <summary>For the nodes of the rows <c>persist-*</c>, <c>chat*</c> and <c>overload</c>.</summary>
    public string[] Settings { get; init; } = [];

    /// <summary>The runtime compiles hot code anew for the first half minute; short runs do without that.</summary>
    public double WarmUpSeconds
    {
        get => field > 0 ? field : Math.Min(15, 2 * Seconds * Seconds);
        init;
    }

    /// <summary>Reads the command line.</summary>
    /// <exception cref="ArgumentException">One line that says what is wrong.</exception>
    public static BenchOptions Parse(IReadOnlyList<string> arguments)
    {
        var options = new BenchOptions("", 512, 512, 3, 5, 3, 0, false, false, null, false);
        for (var i = 0; i < arguments.Count; i++)
        {
            var argument = arguments[i];
            string Value() =>
                ++i < arguments.Count ? arguments[i] : throw new ArgumentException($"{argument} needs a value.");
            options = argument switch
            {
                "--json" => options with { Json = true },
                "--postgres" => options with { Postgres = true },
                "--shape" => options with { Shape = Shape.Named(Value()) },
                "--warm-up" => options with { WarmUpSeconds = Number(argument, Value(), 1, 600) },
                "--awake" => options with { Awake = Number(argument, Value(), 1, 100_000) },
                "--connections" => options with { Connections = Number(argument, Value(), 10, 1_000_000) },
                "--messages" => options with { Messages = Number(argument, Value(), 10_000, 100_000_000) },
                "--megabytes" => options with { Megabytes = Number(argument, Value(), 1, 65_536) },
                "--users" => options with { Users = Number(argument, Value(), 20, 100_000) },
                "--unread" => options with { Unread = Number(argument, Value(), 0, 10_000) },
                "--alone" => options with { Alone = true },
                "--statements" => options with { Statements = true },
                "--inbox" => options with { Inbox = true },
                "--server" => options with { Server = Existing(Value()) },
                "--no-index" => options with { Settings = ["--Cluster:Search:Index=false"] },
                "--peer" => options with { Peer = true },
                "--input" => options with { Input = Existing(Value()) },
                "--rooms" => options with { Rooms = Number(argument, Value(), 1, 1_000_000) },
                "--callers" => options with { Callers = Number(argument, Value(), 1, 10_000) },
                "--runs" => options with { Runs = Number(argument, Value(), 1, 1_000) },
                "--nodes" => options with { Nodes = Number(argument, Value(), 2, 30) },
                "--kill" => options with { Kill = Number(argument, Value(), 0, 30) },
                "--seconds" => options with
                {
                    Seconds =
                        double.TryParse(Value(), CultureInfo.InvariantCulture, out var s) && s is >= 0.1 and <= 600
                            ? s
                            : throw new ArgumentException("--seconds takes 0.1 to 600."),
                },
                _ when argument.StartsWith("--", StringComparison.Ordinal) || options.Name.Length > 0 =>
                    throw new ArgumentException($"'{argument}' is not known."),
                _ => options with { Name = argument },
            };
        }
        return options.Name.Length > 0 ? options : throw new ArgumentException("Name a bench.");
    }

    private static string Existing(string file) =>
        File.Exists(file) ? file : throw new ArgumentException($"There is no file '{file}'.");

    private static int Number(string name, string text, int least, int most) =>
        int.TryParse(text, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most
            ? number
            : throw new ArgumentException($"{name} takes {least} to {most}, not '{text}'.");
}
