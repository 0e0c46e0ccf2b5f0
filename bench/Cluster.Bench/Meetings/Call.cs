namespace ActorCluster.Bench.Meetings;

/// <summary>A conference in virtual time. Its people come one after the other, and stay until it ends.</summary>
/// <param name="Name">That of its series and a number.</param>
/// <param name="Begins">When the first comes.</param>
/// <param name="Ends">When all go.</param>
/// <param name="People">How many come.</param>
/// <param name="IsAnnounced">Whoever made it said how many will come.</param>
internal sealed record Call(string Name, DateTimeOffset Begins, DateTimeOffset Ends, int People, bool IsAnnounced)
{
    /// <summary>
    /// From the first to the last: nobody noted it, and five minutes are what one knows from meetings.
    /// </summary>
    public static readonly TimeSpan Coming = TimeSpan.FromMinutes(5);

    public int PresentAt(DateTimeOffset now) =>
        now < Begins || now >= Ends ? 0 : Math.Min(People, 1 + (int)((now - Begins) / Coming * People));
}
