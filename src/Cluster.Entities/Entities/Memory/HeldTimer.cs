namespace ActorCluster.Entities;

/// <summary>One entity's current timer, and whether it has fired.</summary>
internal sealed class HeldTimer<TCommand>(JsonCodec<TCommand> commands)
    where TCommand : class
{
    public EntityTimer<TCommand>? Value { get; set; }

    /// <summary>The <see cref="Time"/> of the current timer if it has fired; otherwise 0.</summary>
    public long Fired { get; private set; }

    /// <inheritdoc cref="JsonEvent.TimerRejected" />
    public uint Rejected { get; private set; }

    /// <summary>When the timer must fire, in milliseconds since 1970; 0 if there is none, or it has fired.</summary>
    public long Due =>
        Value is null || Time == Fired ? 0 : Time + Math.Sign(Value.At.UtcTicks % TimeSpan.TicksPerMillisecond);

    /// <summary>The stored time by which the timer is recognized. Unlike <see cref="Due"/>, it is rounded down.</summary>
    private long Time => Value is null ? 0 : Math.Max(1, Value.At.ToUnixTimeMilliseconds());

    /// <summary>Takes over what an event or a snapshot says about the timer.</summary>
    public void Record(long fired, uint rejected)
    {
        Fired = fired;
        Rejected = rejected;
    }

    public void RecordFiringWithoutEvent() => Record(Time, commands.MeaningOfTimer(Value!.Command));

    /// <summary>Lets a rejected timer fire again if new rules have changed its command.</summary>
    public void ResetIfChanged()
    {
        if (Rejected != 0 && Value is not null && Rejected != commands.MeaningOfTimer(Value.Command))
            Record(fired: 0, rejected: 0);
    }

    /// <summary>Notes in a command's last event that the next state still has the timer which has fired.</summary>
    /// <param name="last">The event.</param>
    /// <param name="next">The next state's timer.</param>
    /// <param name="isFiring">Whether the command is the timer's own.</param>
    public JsonEvent Mark(JsonEvent last, EntityTimer<TCommand>? next, bool isFiring) =>
        (isFiring || Fired == Time) && IsCurrent(next)
            ? last with
            {
                TimerFired = Time,
                TimerRejected = isFiring ? 0 : Rejected,
            }
            : last;

    /// <summary>Different timers may be due at the same time, so their commands are compared too.</summary>
    private bool IsCurrent(EntityTimer<TCommand>? timer) =>
        timer is not null && timer.At == Value?.At && commands.AreSame(timer.Command, Value.Command);
}
