namespace ActorCluster.Rooms;

/// <summary>Reads a state that comes in pages.</summary>
internal static class RoomStates
{
    /// <summary>The first page's answer with the whole state. If the user loses access in between, it is the answer that says so.</summary>
    public static async Task<MembershipStatus> ReadAsync(Func<StatePart, Task<MembershipStatus>> ask)
    {
        var whole = await ask(new StatePart(After: "")).ConfigureAwait(false);
        while (whole.State is IPagedState { Next.Length: > 0 } known)
        {
            var next = await ask(new StatePart(After: known.Next)).ConfigureAwait(false);
            whole = next.State is IPagedState page ? whole with { State = known.With(page) } : next;
        }
        return whole;
    }
}
