namespace ActorCluster.Hooks;

/// <summary>Programs that this node runs, each a list: the full path, then its arguments. No shell reads them.</summary>
public sealed class HookOptions
{
    /// <summary>Before each life of the node joins. Where it fails, the start is refused.</summary>
    public IReadOnlyList<string> NodeStart { get; set; } = [];

    /// <summary>After that life has ended, unless its process was killed.</summary>
    public IReadOnlyList<string> NodeStop { get; set; } = [];

    /// <summary>When the controller begins here. Where it fails, <see cref="ControllerStop"/> follows; after three tries other nodes get the controller.</summary>
    public IReadOnlyList<string> ControllerStart { get; set; } = [];

    /// <summary>When it ends here. In a planned move no other node begins before this has ended.</summary>
    public IReadOnlyList<string> ControllerStop { get; set; } = [];

    /// <summary>After so long one is ended, and has failed; 1 s to 10 min.</summary>
    public TimeSpan Timeout { get; set; } = TimeSpan.FromSeconds(10);

    internal TimeSpan ControllerStopsWithin => ControllerStop.Count > 0 ? Timeout : TimeSpan.Zero;

    internal IEnumerable<string> Faults() => new[]
    {
        Script.Fault("Cluster:Hooks:NodeStart", NodeStart), Script.Fault("Cluster:Hooks:NodeStop", NodeStop),
        Script.Fault("Cluster:Hooks:ControllerStart", ControllerStart), Script.Fault("Cluster:Hooks:ControllerStop", ControllerStop),
        Timeout < TimeSpan.FromSeconds(1) || Timeout > TimeSpan.FromMinutes(10) ? $"Cluster:Hooks:Timeout is {Timeout}; give 00:00:01 to 00:10:00." : null,
    }.OfType<string>();
}
