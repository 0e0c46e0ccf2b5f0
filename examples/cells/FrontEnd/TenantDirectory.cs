using System.Collections.Concurrent;
using System.Globalization;

namespace FrontEnd;

/// <summary>
/// Knows each tenant's cell, by asking all cells twice a second. It stores nothing. If it is outdated, a cell rejects
/// the request, and the client tries again.
/// </summary>
internal sealed class TenantDirectory(IConfiguration settings, ILogger<TenantDirectory> log) : BackgroundService
{
    private readonly HttpClient _http = new() { Timeout = TimeSpan.FromSeconds(3) };

    /// <summary>What each node has last said, by its URL.</summary>
    private readonly ConcurrentDictionary<string, Node> _nodes = new();

    /// <summary>Whether all cells have answered, and none has the tenant.</summary>
    public bool IsUnknown(string tenant) =>
        _nodes.Values.GroupBy(node => node.Cell).All(cell => cell.Any(node => node.IsReady))
        && !_nodes.Values.Any(node => node.Tenants.ContainsKey(tenant));

    /// <summary>Returns the URL of a node of the tenant's cell; null if no cell is known to serve it.</summary>
    /// <remarks>
    /// A restored backup can bring back a tenant that has moved away, so the cell of its last move wins.
    /// </remarks>
    public string? NodeOf(string tenant)
    {
        var last = _nodes.Values.Max(node => node.Tenants.GetValueOrDefault(tenant)?.Arrival);
        return Choose(node =>
            node.Tenants.GetValueOrDefault(tenant) is { IsServed: true } entry && entry.Arrival == last
        );
    }

    public string? AnyNode() => Choose(_ => true);

    /// <summary>Requests are accepted only after the first round, so that no tenant seems unknown.</summary>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await Task.WhenAll(Listed().Select(node => AskAsync(node.Cell, node.Url, cancellationToken)));
        await base.StartAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // A cell that hangs must not delay the news from the others.
        Dictionary<string, Task> asking = [];
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(500));
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            var listed = Listed();
            foreach (var (cell, url) in listed.Where(node => asking.GetValueOrDefault(node.Url)?.IsCompleted != false))
                asking[url] = AskAsync(cell, url, stoppingToken);
            foreach (var gone in listed is [] ? [] : _nodes.Keys.Except(listed.Select(node => node.Url)))
                _nodes.TryRemove(gone, out _);
        }
    }

    private static Entry EntryOf(string[] words) =>
        new(
            words[1] is "Home" or "Copying",
            words[1] == "Arriving" ? 0 : long.Parse(words[2], CultureInfo.InvariantCulture)
        );

    private List<(string Cell, string Url)> Listed() =>
        [
            .. from cell in settings.GetSection("Cells").GetChildren()
            from url in $"{cell.Value}".Split(' ', StringSplitOptions.RemoveEmptyEntries)
            select (cell.Key, url),
        ];

    /// <summary>A node that is not ready is the last resort, because it may only have been slow to say so.</summary>
    private string? Choose(Predicate<Node> fits) =>
        _nodes
            .Where(node => fits(node.Value))
            .Shuffle()
            .OrderByDescending(node => node.Value.IsReady)
            .FirstOrDefault()
            .Key;

    private async Task AskAsync(string cell, string url, CancellationToken stop)
    {
        var known = _nodes.GetValueOrDefault(url);
        try
        {
            await _http.GetStringAsync($"{url}/health/ready", stop);
            var lines = (await _http.GetStringAsync($"{url}/directory", stop)).Split(
                '\n',
                StringSplitOptions.RemoveEmptyEntries
            );
            _nodes[url] = new(
                cell,
                IsReady: true,
                lines.Select(line => line.Split(' ')).ToDictionary(words => words[0], EntryOf)
            );
        }
        catch (Exception cause) when (cause is HttpRequestException or OperationCanceledException)
        {
            if (known?.IsReady != false && !stop.IsCancellationRequested)
                log.LogWarning("Node {Url} of cell {Cell} is not ready: {Cause}", url, cell, cause.Message);
            _nodes[url] = new(cell, IsReady: false, known?.Tenants ?? []);
        }
    }

    private sealed record Node(string Cell, bool IsReady, Dictionary<string, Entry> Tenants);

    /// <summary>Whether a cell serves a tenant, and when that tenant's last move began.</summary>
    private sealed record Entry(bool IsServed, long Arrival);
}
