namespace ActorCluster.Common;

/// <summary>
/// Selects which error messages of one outage are logged: each distinct one, up to a limit. Logging only the first
/// would not be enough, because it often reports just a lost connection, while a later one names the cause.
/// </summary>
internal sealed class DistinctReasons
{
    private const int LoggedMax = 8;

    private readonly HashSet<string> _logged = [];

    /// <summary>Returns true the first time that it sees a reason, until the limit is reached.</summary>
    public bool IsNew(string reason) => _logged.Count < LoggedMax && _logged.Add(reason);

    public void Clear() => _logged.Clear();
}
