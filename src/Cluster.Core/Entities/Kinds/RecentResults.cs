namespace ActorCluster.Entities;

/// <summary>
/// The latest results without events. A call is resent while its answer is under way, and that copy must not be decided anew.
/// </summary>
/// <remarks>Not thread-safe. A caller's own retry has another number, and is decided again.</remarks>
internal sealed class RecentResults
{
    private const int Max = 1_024;

    private readonly Dictionary<(CommandId Id, long Number), JsonResult> _results = [];
    private readonly Queue<(CommandId Id, long Number)> _order = new();

    public JsonResult? Find(EntityCall call) => _results.GetValueOrDefault((call.Id, call.Number));

    public void Add(EntityCall call, JsonResult result)
    {
        if (_order.Count == Max) _results.Remove(_order.Dequeue());
        _results.Add((call.Id, call.Number), result);
        _order.Enqueue((call.Id, call.Number));
    }
}
