using System.Security.Cryptography;
using ActorCluster.Client;

namespace Promise.Servers;

/// <summary>Nodes of a released sample server that share a store.</summary>
/// <param name="assembly">The sample's program.</param>
/// <param name="folder">Their data folder; their logs lie there too.</param>
/// <param name="store">The setting that names the store, and its value.</param>
internal sealed class SampleNodes(string assembly, string folder, (string Key, string Value) store) : IAsyncDisposable
{
    private readonly string _secret = Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(32));
    private readonly SortedDictionary<string, string> _urls =
        new(StringComparer.Ordinal) { ["node1"] = ReservedPorts.NewUrl(), ["node2"] = ReservedPorts.NewUrl() };
    private readonly List<ServerProcess> _started = [];

    /// <summary>Starts node1 or node2, which keep their addresses over all starts.</summary>
    public async Task<ServerProcess> StartAsync(string name)
    {
        Directory.CreateDirectory(folder);
        var node = await ServerProcess.StartAsync(
            assembly, Path.Combine(folder, $"{name}.log"), _urls[name], "--Cluster:Node:Name", name, "--Cluster:Node:Clients", _urls[name],
            "--Cluster:Hosts", string.Join(',', _urls.Keys), "--Cluster:Data", folder, $"--{store.Key}", store.Value, "--Cluster:Secret", _secret,
            "--Cluster:Retention:JournalAge", "0"); // Stores are kept for longer than a journal is.
        _started.Add(node);
        return node;
    }

    /// <summary>A connected client that knows both nodes.</summary>
    public async Task<ClusterClient> ConnectAsync(string user)
    {
        var client = new ClusterClient(new ClusterClientOptions { Hosts = [.. _urls.Values.Select(url => new Uri(url))], User = user });
        await client.ConnectAsync();
        return client;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _started) await node.DisposeAsync();
    }
}
