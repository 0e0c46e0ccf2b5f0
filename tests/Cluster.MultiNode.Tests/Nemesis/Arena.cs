using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>
/// What faults act on. <c>Before</c> is the server of another release, if there is one. <c>OnCopy</c> runs on the
/// database "copy".
/// </summary>
internal sealed record Arena(
    NemesisNetwork Network,
    IReadOnlyList<SampleNode> Nodes,
    PostgresHost Store,
    WallClocks Clocks,
    string? Before,
    SampleNode OnCopy
)
{
    public Task KillAsync(int node) => Nodes[node].KillAsync();

    public Task StartAsync(int node) => Nodes[node].StartAsync();

    /// <exception cref="InvalidOperationException">It did not leave in good order.</exception>
    public async Task StopAsync(int node)
    {
        if (await Nodes[node].StopAsync() is var code && code != 0)
            throw new InvalidOperationException(
                $"{Nodes[node].Name} answered SIGTERM with {(object?)code ?? "nothing"}."
            );
    }
}
