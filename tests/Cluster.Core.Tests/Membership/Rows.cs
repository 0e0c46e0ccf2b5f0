using ActorCluster.Membership;

namespace ActorCluster.Tests.Membership;

/// <summary>Rows of the membership table, written as <c>"ann:up bob:up carl:starting"</c>, the oldest first.</summary>
internal static class Rows
{
    public static MembershipSnapshot Of(string incarnations, long heartbeat = 0) =>
        new(
            "c1",
            "",
            "mark",
            [
                .. incarnations
                    .Split(' ', StringSplitOptions.RemoveEmptyEntries)
                    .Select((life, i) => IncarnationOf(life, i + 1, heartbeat)),
            ]
        );

    public static Incarnation Find(this MembershipSnapshot snapshot, string name) =>
        snapshot.Incarnations.Single(row => row.Name == name);

    /// <summary>The same rows, with a new heartbeat for those that are alive.</summary>
    public static MembershipSnapshot WithHeartbeat(
        this MembershipSnapshot snapshot,
        long heartbeat,
        Func<Incarnation, bool> isAlive
    ) =>
        snapshot with
        {
            Incarnations =
            [
                .. snapshot.Incarnations.Select(row => isAlive(row) ? row with { Heartbeat = heartbeat } : row),
            ],
        };

    private static Incarnation IncarnationOf(string text, int place, long heartbeat)
    {
        var (name, state) = text.Split(':') is [var n, var s]
            ? (n, Enum.Parse<IncarnationState>(s, ignoreCase: true))
            : (text, IncarnationState.Up);
        return new Incarnation
        {
            Id = place,
            Name = name,
            Address = $"akka.ssl.tcp://collab@{name}:8091",
            Uid = place,
            State = state,
            Ordinal = state == IncarnationState.Starting ? 0 : place,
            Cluster = state == IncarnationState.Starting ? "" : "c1",
            Heartbeat = heartbeat,
        };
    }
}
