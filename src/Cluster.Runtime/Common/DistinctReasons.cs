namespace ActorCluster.Common;

/// <summary>Chooses which reasons of one outage are logged. The first is often only a lost connection, and a later one the cause.</summary>
internal sealed class DistinctReasons
{
    private const int LoggedMax = 8;

    private readonly HashSet<string> _logged = [];

    /// <summary>True once for each reason, and for a few reasons only.</summary>
    public bool IsNew(string reason) => _logged.Count < LoggedMax && _logged.Add(reason);

    public void Clear() => _logged.Clear();
}
