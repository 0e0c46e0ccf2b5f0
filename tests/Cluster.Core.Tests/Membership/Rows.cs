using ActorCluster.Membership;

namespace ActorCluster.Tests.Membership;

/// <summary>Rows of the store, written as <c>"ann:in bob:in carl:starting"</c>, the oldest first.</summary>
internal static class Rows
{
    public static Roster Of(string lives, long pulse = 0) => new("c1", "", "mark", [.. lives.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select((life, i) => Life(life, i + 1, pulse))]);

    public static Life Find(this Roster roster, string name) => roster.Lives.Single(l => l.Name == name);

    /// <summary>The same rows with new pulses for those that are named.</summary>
    public static Roster Pulsing(this Roster roster, long pulse, Func<Life, bool> isAlive) =>
        roster with { Lives = [.. roster.Lives.Select(l => isAlive(l) ? l with { Pulse = pulse } : l)] };

    private static Life Life(string text, int place, long pulse)
    {
        var (name, state) = text.Split(':') is [var n, var s] ? (n, Enum.Parse<LifeState>(s, ignoreCase: true)) : (text, LifeState.In);
        return new Life
        {
            Id = place,
            Name = name,
            Address = $"akka.ssl.tcp://collab@{name}:8091",
            Uid = place,
            State = state,
            Place = state == LifeState.Starting ? 0 : place,
            Cluster = state == LifeState.Starting ? "" : "c1",
            Pulse = pulse,
        };
    }
}
