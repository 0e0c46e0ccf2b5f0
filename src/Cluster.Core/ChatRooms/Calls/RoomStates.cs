namespace ActorCluster.ChatRooms;

/// <summary>Reads a room's state that is sent in pages (see <see cref="IPagedState"/>).</summary>
internal static class RoomStates
{
    /// <summary>
    /// Requests all pages, and returns the first page's reply with the combined state. If a later reply has no state,
    /// because the user has lost access in between, that reply is returned instead.
    /// </summary>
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
