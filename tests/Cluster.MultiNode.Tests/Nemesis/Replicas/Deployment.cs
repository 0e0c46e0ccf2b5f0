using System.Collections.Concurrent;
using System.Collections.Immutable;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;

namespace ActorCluster.MultiNode.Tests.Nemesis.Replicas;

/// <summary>Scales and replaces pods as Kubernetes would, behind a service that takes the ready ones in turn.</summary>
internal sealed class Deployment : IDisposable
{
    /// <summary>More than ever run at once, so that a new pod has a new address.</summary>
    public const int Places = 8;

    private readonly TcpRelay _service = new(target: 0);
    private readonly List<Task> _deletions = [];
    private readonly RenderedChart _chart;
    private readonly Queue<NodePlace> _free;
    private readonly string _folder;
    private volatile ImmutableList<Pod> _all = [];

    public Deployment(RenderedChart chart, NemesisNetwork network, string folder)
    {
        _chart = chart;
        _folder = folder;
        _free = new(Enumerable.Range(0, Places).Select(place => network[place]));
        var turn = 0;
        _service.Choose = () =>
            _all.Select(pod => pod.Endpoint).Where(endpoint => endpoint is not null).ToList() is [_, ..] endpoints
                ? endpoints[turn++ % endpoints.Count]
                : null;
    }

    public Uri Service => new($"http://127.0.0.1:{_service.Port}");

    /// <summary>Those that are not being deleted, the oldest first.</summary>
    public List<Pod> Pods { get; } = [];

    public ConcurrentQueue<string> Findings { get; } = [];

    /// <summary>Starts or deletes all pods at once. Kubernetes prefers to delete the newest.</summary>
    public Task ScaleAsync(int replicas)
    {
        while (Pods.Count < replicas)
            Add();
        while (Pods.Count > replicas)
            Delete(Pods[^1]);
        return SettleAsync();
    }

    /// <summary>A pod that is being deleted does not count, so the next one starts while it stops.</summary>
    public async Task RollAsync()
    {
        var (old, replicas) = (Pods.ToList(), Pods.Count);
        while (old.Count > 0)
        {
            while (Pods.Count < replicas + Math.Min(_chart.MaxSurge, old.Count))
                Add();
            await UntilAsync("a pod to spare", () => Pods.Count(pod => pod.IsReady) > replicas - _chart.MaxUnavailable);
            Delete(old[^1]);
            old.RemoveAt(old.Count - 1);
        }
        await ScaleAsync(replicas);
    }

    public async Task SettleAsync()
    {
        await Task.WhenAll(_deletions);
        await UntilAsync("all pods in the service", () =>
            Pods.All(pod => pod is { IsReady: true, Endpoint: not null })
        );
    }

    public void Dispose() => _service.Dispose();

    private Task<TimeSpan> UntilAsync(string expected, Func<bool> holds) =>
        Await.UntilAsync(
            expected,
            TimeSpan.FromSeconds(90),
            () => Task.FromResult(holds()),
            () => Task.FromResult($"not ready: {string.Join(", ", Pods.Where(p => !p.IsReady).Select(p => p.Name))}")
        );

    private void Add()
    {
        var pod = new Pod(
            _chart,
            _free.Dequeue(),
            Path.Combine(_folder, $"chat-{_all.Count + 1}"),
            Service,
            Findings.Enqueue
        );
        pod.Start();
        Pods.Add(pod);
        _all = _all.Add(pod);
    }

    private void Delete(Pod pod)
    {
        Pods.Remove(pod);
        _deletions.Add(pod.DeleteAsync());
        _free.Enqueue(pod.Place);
    }
}
