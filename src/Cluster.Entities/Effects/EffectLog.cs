using ActorCluster.Common;
using ActorCluster.Entities;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Effects;

/// <summary>The log messages about effects. Thread-safe.</summary>
internal sealed partial class EffectLog(ILogger log, IRoomEffects? rooms)
{
    private readonly LogPace _stuck = new();
    private readonly LogPace _missingRoom = new();

    /// <summary>
    /// Logs an effect that becomes stuck with this failure. The table has the causes of all failures.
    /// </summary>
    public void Failed(WaitingEffect effect, string reason, Exception? cause)
    {
        if (effect.Attempts + 1 == EffectTable.StuckAttempts && _stuck.IsDue())
            EffectStuck(log, cause, effect.Place.Id, Shown(effect.Sender), Shown(effect.Receiver), reason);
    }

    /// <summary>Logs a rejection of which no rule learns.</summary>
    public void Rejected(WaitingEffect effect, string reason)
    {
        var sender = Shown(effect.Sender);
        var receiver = Shown(effect.Receiver);
        var text = OneLine.Sanitize(reason);
        if (effect.OutcomeBytes is null)
            EffectRejected(log, sender, receiver, text);
        else
            OutcomeUnused(log, receiver, sender, text);
    }

    /// <summary>Warns if the work was a message to a room that does not exist.</summary>
    public void Dropped(LostWork lost)
    {
        var lacksRoom =
            EffectAddress.GroupOf(lost.Receiver) == EffectAddress.Rooms && lost.Reason == IRoomEffects.NoRoom.Rejection;
        if (lacksRoom && _missingRoom.IsDue())
            RoomMissing(log, Shown(lost.Sender), Shown(lost.Receiver));
    }

    private string Shown(string address) =>
        EffectAddress.GroupOf(address) == EffectAddress.Rooms ? rooms?.Show(address) ?? "a room" : address;

    [LoggerMessage(
        2380,
        LogLevel.Warning,
        "Effect {Id} from {Sender} to {Receiver} is stuck, and is retried: {Reason}"
    )]
    private static partial void EffectStuck(
        ILogger log,
        Exception? cause,
        Guid id,
        string sender,
        string receiver,
        string reason
    );

    [LoggerMessage(2381, LogLevel.Information, "An effect from {Sender} to {Receiver} was rejected: {Reason}")]
    private static partial void EffectRejected(ILogger log, string sender, string receiver, string reason);

    [LoggerMessage(
        2382,
        LogLevel.Information,
        "An effect from {Sender} to {Receiver}, or the command for its outcome, was rejected: {Reason}"
    )]
    private static partial void OutcomeUnused(ILogger log, string sender, string receiver, string reason);

    [LoggerMessage(
        2383,
        LogLevel.Warning,
        "A message from {Sender} to {Receiver} was dropped, because that room does not exist, "
            + "or a client has made it meanwhile. Join or create a room before an effect posts to it."
    )]
    private static partial void RoomMissing(ILogger log, string sender, string receiver);
}
