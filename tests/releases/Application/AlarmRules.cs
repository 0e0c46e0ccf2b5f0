using System.Text.Json.Serialization;
using ActorCluster.Entities;

internal sealed record Alarm(DateTimeOffset? At = null, int Rings = 0, string? SetBy = null);

[JsonDerivedType(typeof(SetAlarm), "set"), JsonDerivedType(typeof(Ring), "ring")]
internal abstract record AlarmCommand;

internal sealed record SetAlarm(DateTimeOffset At) : AlarmCommand;

internal sealed record Ring : AlarmCommand;

[JsonDerivedType(typeof(AlarmSet), "set"), JsonDerivedType(typeof(Rang), "rang")]
internal abstract record AlarmEvent;

internal sealed record AlarmSet(DateTimeOffset At, string? By) : AlarmEvent;

internal sealed record Rang : AlarmEvent;

internal sealed class AlarmRules : IEntityRules<Alarm, AlarmCommand, AlarmEvent>
{
    public Alarm Initial => new();

    public Decision<AlarmEvent> Decide(Alarm alarm, AlarmCommand command, CommandContext context) =>
        command switch
        {
            SetAlarm set => new AlarmSet(set.At, context.User),
            _ => new Rang(),
        };

    public Alarm Apply(Alarm alarm, AlarmEvent happened) =>
        happened is AlarmSet set
            ? alarm with
            {
                At = set.At,
                SetBy = set.By,
            }
            : alarm with
            {
                At = null,
                Rings = alarm.Rings + 1,
            };

    public EntityTimer<AlarmCommand>? TimerOf(Alarm alarm) => alarm.At is { } at ? new(at, new Ring()) : null;
}
