namespace ActorCluster.Entities;

/// <summary>
/// The latest results without events. A call is resent while its answer is under way, and that copy must not be decided anew.
/// </summary>
/// <remarks>Not thread-safe. A caller's own retry has another number, and is decided again.</remarks>
internal sealed class RecentResults
{
    /// <summary>Longer than a call is resent with the default time limit.</summary>
    private const int KeptMs = 15_000;

    private readonly Dictionary<(CommandId Id, long Number), JsonResult> _results = [];
    private readonly Queue<(CommandId Id, long Number, long AtMs)> _order = new();

    public JsonResult? Find(EntityCall call) => _results.GetValueOrDefault((call.Id, call.Number));

    public void Add(EntityCall call, JsonResult result, long nowMs)
    {
        while (
            _order.TryPeek(out var oldest) && (_order.Count == EntityActor.PendingMax || nowMs - oldest.AtMs > KeptMs)
        )
        {
            _order.Dequeue();
            _results.Remove((oldest.Id, oldest.Number));
        }

        _results.Add((call.Id, call.Number), result);
        _order.Enqueue((call.Id, call.Number, nowMs));
    }
}
