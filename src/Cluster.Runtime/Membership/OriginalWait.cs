namespace ActorCluster.Membership;

/// <summary>How long a node on a database that has moved waits for the former members to say that it is a copy of theirs.</summary>
/// <param name="listens">Whether an address accepts connections. The kernel does that, however busy its node or this one is.</param>
/// <remarks>Not thread-safe.</remarks>
internal sealed class OriginalWait(Func<string, Task<bool>> listens)
{
    private static readonly TimeSpan Shortest = TimeSpan.FromSeconds(8);

    /// <summary>What listens may be no node at all, or one of 54aa57a, which never answers.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);

    private readonly Dictionary<long, Task<bool>> _knocks = [];
    private TimeSpan? _beganAt;

    /// <summary>True while a member that is silent in this database may still answer.</summary>
    public bool Lasts(Roster roster, LifeWatch watch, TimeSpan now)
    {
        var waited = now - (_beganAt ??= now);
        if (waited >= Longest) return false;

        // A second row with the address is of a node that has moved with the database.
        var silent = roster.In.Where(member => !watch.HasMoved(member) && roster.Lives.Count(life => life.Address == member.Address
            && life.State != LifeState.Out) == 1).ToList();
        foreach (var member in silent.Where(member => !_knocks.ContainsKey(member.Id))) _knocks[member.Id] = listens(member.Address);
        return waited < Shortest || silent.Exists(member => _knocks[member.Id] is not { IsCompletedSuccessfully: true, Result: false });
    }
}
