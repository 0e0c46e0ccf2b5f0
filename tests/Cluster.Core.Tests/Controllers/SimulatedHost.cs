using ActorCluster.Controller;

namespace ActorCluster.Tests.Controllers;

/// <summary>One process after the other of a node, with a clock that runs at a pace of its own.</summary>
internal sealed class SimulatedHost(string name, long incarnationId, double pace, double clock)
{
    public string Name { get; } = name;

    public long IncarnationId { get; private set; } = incarnationId;

    /// <summary>How many processes there were.</summary>
    public int Starts { get; private set; }

    public ControllerTracker Memory { get; private set; } = null!;

    /// <summary>Of the term that runs here, or did last; 0 for none.</summary>
    public long Token { get; private set; }

    public TimeSpan OverAt { get; set; }

    /// <summary>When its work has ended; null while it is not to.</summary>
    public TimeSpan? EndsAt { get; set; }

    public TimeSpan RenewedAt { get; private set; }

    public TimeSpan HeldSince { get; private set; }

    /// <summary>By the simulation's time.</summary>
    public double FrozenUntil { get; set; }

    /// <summary>What its clock says.</summary>
    public TimeSpan Time(double now) => TimeSpan.FromSeconds(clock + (now * pace));

    public bool HasEnded(TimeSpan now) => Token > 0 && now >= EndsAt;

    public void Begin(ControllerTracker memory) => Memory = memory;

    public void Forget() => (Token, EndsAt) = (0, null);

    public void Die(int nextIncarnationId)
    {
        Forget();
        (IncarnationId, FrozenUntil) = (nextIncarnationId, 0);
        Starts++;
    }

    /// <summary>The store has said yes.</summary>
    public void Holds(bool isNew, ControllerRow seen, TimeSpan asked, TimeSpan lastsFor)
    {
        if (!isNew && asked >= OverAt)
            return;
        if (isNew)
        {
            if (seen.IncarnationId != IncarnationId)
                HeldSince = asked;
            (Token, EndsAt) = (seen.Token + 1, null);
        }
        (RenewedAt, OverAt) = (asked, asked + lastsFor);
    }
}
