namespace ActorCluster.Entities;

/// <summary>
/// Caches the recent results of commands whose ids are not stored. A call may be resent while its reply is in flight,
/// and that duplicate must not be run through the entity's rules again.
/// </summary>
/// <remarks>
/// Not thread-safe. A retry by the application has a different call number, and is run through the rules again.
/// </remarks>
internal sealed class RecentResults<TResult>
    where TResult : class
{
    /// <summary>
    /// How long a result is kept. It exceeds the default timeout of calls, during which a call is resent.
    /// </summary>
    private const int KeptMs = 15_000;

    private readonly Dictionary<(CommandId Id, long Number), TResult> _results = [];
    private readonly Queue<(CommandId Id, long Number, long AtMs)> _order = new();

    public TResult? Find(CommandId id, long number) => _results.GetValueOrDefault((id, number));

    /// <summary>Keeps the result, unless the call has one already.</summary>
    public void Add(CommandId id, long number, TResult result, long nowMs)
    {
        while (
            _order.TryPeek(out var oldest) && (_order.Count == EntityActor.PendingMax || nowMs - oldest.AtMs > KeptMs)
        )
        {
            _order.Dequeue();
            _results.Remove((oldest.Id, oldest.Number));
        }

        if (_results.TryAdd((id, number), result))
            _order.Enqueue((id, number, nowMs));
    }
}
