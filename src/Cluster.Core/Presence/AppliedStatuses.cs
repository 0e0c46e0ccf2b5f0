using ActorCluster.Entities;

namespace ActorCluster.Presence;

/// <summary>
/// Remembers the newest status command of recent clients, so that a retry does not undo a later change. Only a
/// node's memory records this, so a retry can set the status again if a node has stopped or started meanwhile.
/// </summary>
internal sealed class AppliedStatuses
{
    private const int ClientsMax = 256;

    private readonly OrderedDictionary<ClientId, long> _newest = [];

    /// <summary>Returns whether this command, or a later one of its client, has taken effect.</summary>
    public bool Covers(CommandId id) => _newest.TryGetValue(id.Client, out var newest) && newest >= id.Sequence;

    public void Add(CommandId id)
    {
        if (id == default)
            return;
        _newest.Remove(id.Client, out var newest);
        _newest.Add(id.Client, Math.Max(newest, id.Sequence));
        if (_newest.Count > ClientsMax)
            _newest.RemoveAt(0);
    }
}
