namespace ActorCluster.Entities;

/// <summary>
/// Caches the recent results of commands whose ids are not stored. A call may be resent while its reply is in flight,
/// and that duplicate must not be run through the entity's rules again.
/// </summary>
/// <remarks>
/// Not thread-safe. A retry by the application has a different call number, and is run through the rules again.
/// </remarks>
internal sealed class RecentResults
{
    /// <summary>
    /// How long a result is kept. It exceeds the default timeout of calls, during which a call is resent.
    /// </summary>
    private const int KeptMs = 15_000;

    private readonly Dictionary<(CommandId Id, long Number), JsonResult> _results = [];
    private readonly Queue<(CommandId Id, long Number, long AtMs)> _order = new();

    public JsonResult? Find(CommandId id, long number) => _results.GetValueOrDefault((id, number));

    public void Add(CommandId id, long number, JsonResult result, long nowMs)
    {
        while (
            _order.TryPeek(out var oldest) && (_order.Count == EntityActor.PendingMax || nowMs - oldest.AtMs > KeptMs)
        )
        {
            _order.Dequeue();
            _results.Remove((oldest.Id, oldest.Number));
        }

        _results.Add((id, number), result);
        _order.Enqueue((id, number, nowMs));
    }
}
