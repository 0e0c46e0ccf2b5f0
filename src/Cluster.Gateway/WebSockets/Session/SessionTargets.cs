using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>
/// Checks that the sequence number in a command still names the item that the client meant. After a rollback of the
/// database, another item may have that number. Thread-safe.
/// </summary>
internal sealed class SessionTargets(GatewaySession session)
{
    private const int ConfirmedMax = 32;

    private static readonly Rejection s_lost = new(
        nameof(RoomRefusal.NoSuchMessage),
        "That message no longer exists, because the server's database has returned to an earlier state."
    );

    private static readonly Rejection s_notHidden = s_lost with
    {
        Message = "The conversation was not hidden, because the server's database has returned to an earlier state.",
    };

    /// <summary>
    /// Commands with these positions pass at once, and so keep their order. A rollback ends the connection.
    /// </summary>
    private readonly HashSet<(string Key, StreamPosition AsOf)> _confirmed = [];

    /// <summary>Returns a rejection if the command's target was lost.</summary>
    /// <exception cref="CallFailedException">The room or the database did not reply.</exception>
    public async ValueTask<Rejection?> CheckAsync(string? key, ClientFrame.Command command)
    {
        var fields = command.Fields;
        var upTo = command.Number("upTo") ?? long.MaxValue;
        var hides = upTo < long.MaxValue;
        var lost = hides ? s_notHidden : s_lost;
        var target = hides ? upTo : Math.Max(fields.Seq, Math.Max(fields.Reply, fields.Answers));
        if (key is null || target == 0 || fields.AsOf is not { } asOf)
            return null;
        lock (_confirmed)
        {
            if (_confirmed.Contains((key, asOf)))
                return null;
        }

        if (await session.Subscriber.Fanouts.TimeOfCursorAsync(key, asOf.After).ConfigureAwait(false) != asOf.At)
        {
            // A user who may not read the room gets the command's usual reply, and learns nothing about its items.
            var (start, rejection) = await session.Subscriber.FindStartAsync(key, asOf).ConfigureAwait(false);
            if (rejection is not null)
                return rejection.RetryAfterMs is null ? null : rejection;
            if (start.Rewind is { } lastCommon)
                return target > lastCommon.After ? lost : null;
        }

        lock (_confirmed)
        {
            if (_confirmed.Count == ConfirmedMax)
                _confirmed.Clear();
            _confirmed.Add((key, asOf));
        }

        return null;
    }
}
