using ActorCluster.Demo.Checking;
using ActorCluster.Demo.Nodes;
using Npgsql;

namespace ActorCluster.Bench;

/// <summary>Processes of the sample server, and users who talk on them.</summary>
internal sealed class Servers : IAsyncDisposable
{
    public const int SpokenRooms = 48;
    private const int AnswersAfterwards = 20;
    private static readonly TimeSpan s_limit = TimeSpan.FromSeconds(60);
    private readonly string? _postgres;

    private Servers(NodeSet nodes, Speakers speakers, string? postgres) =>
        (Nodes, Speakers, _postgres) = (nodes, speakers, postgres);

    /// <summary>The server that the rows start.</summary>
    public static string Sample { get; set; } = Path.Combine(AppContext.BaseDirectory, "Cluster.Sample.dll");

    public NodeSet Nodes { get; }

    public Speakers Speakers { get; }

    /// <summary>All are members and are talked to when this returns.</summary>
    public static async Task<Servers> StartAsync(int count, string folder, string? postgres)
    {
        var nodes = new NodeSet(count, Sample, folder, postgres);
        try
        {
            await nodes.StartAllAsync(default).ConfigureAwait(false);
            return new Servers(
                nodes,
                await Speakers
                    .BeginAsync([.. Enumerable.Range(0, count).Select(i => nodes[i].Clients)], SpokenRooms)
                    .ConfigureAwait(false),
                postgres
            );
        }
        catch
        {
            await nodes.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>
    /// Waits until all nodes have their share of the rooms and everybody is answered; returns the nodes' indices, the
    /// oldest first.
    /// </summary>
    public async Task<IReadOnlyList<int>> ReadyAsync()
    {
        await Nodes.WaitForSpreadAsync(default).ConfigureAwait(false);
        Speakers.Mark();
        await WaitsAsync().ConfigureAwait(false);
        return await Nodes.ByAgeAsync(default).ConfigureAwait(false);
    }

    /// <summary>
    /// The longest wait in each room since the speakers were marked, in milliseconds, ascending; once everybody was
    /// answered for a while.
    /// </summary>
    public async Task<IReadOnlyList<double>> WaitsAsync()
    {
        await Speakers.AnsweredAsync(AnswersAfterwards, s_limit).ConfigureAwait(false);
        return Speakers.LongestMs();
    }

    /// <summary>Stops all, and compares what was acknowledged with what the store has.</summary>
    public async Task<(long Lost, int Errors)> EndAsync()
    {
        await Speakers.EndAsync().ConfigureAwait(false);
        await Nodes.StopAllAsync().ConfigureAwait(false);
        if (_postgres is null)
            return (Speakers.Lost(JournalReader.Read(Nodes.StoreFile)), Speakers.Errors);
        await using var store = new NpgsqlConnection($"{_postgres};Search Path=actorcluster;Pooling=false");
        await store.OpenAsync().ConfigureAwait(false);
        return (Speakers.Lost(JournalReader.Read(store)), Speakers.Errors);
    }

    public async ValueTask DisposeAsync()
    {
        await Speakers.DisposeAsync().ConfigureAwait(false);
        await Nodes.DisposeAsync().ConfigureAwait(false);
    }
}
