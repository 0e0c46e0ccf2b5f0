using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>Keeps a hub client in the conferences that it has joined, whether or not it listens to them. Thread-safe.</summary>
/// <remarks>Each has a subscription whose events are dropped, so attendance, rechecks and sign-outs work as for any other.</remarks>
/// <param name="subscriber">The connection.</param>
/// <param name="ended">Cancelled with the connection.</param>
internal sealed class HubAttendance(Subscriber subscriber, CancellationToken ended)
{
    private static readonly TimeSpan s_unreadablePause = TimeSpan.FromSeconds(1);

    /// <summary>Each conference, with the sequence number of the join.</summary>
    private readonly HashSet<(string Conference, long Since)> _memberships = [];

    /// <summary>Call it before a join is dispatched.</summary>
    /// <exception cref="ApiProblem">The connection attends too many conferences.</exception>
    public void EnsureRoom()
    {
        lock (_memberships)
        {
            if (_memberships.Count < GatewayLimits.RoomsPerSession)
                return;
        }

        throw new ApiProblem(
            "TooManyRooms",
            $"A connection is in at most {GatewayLimits.RoomsPerSession} conferences; leave one first."
        );
    }

    /// <summary>A join has succeeded. It is attended until the membership or the connection ends.</summary>
    public void Attend(string conference, StreamStart start)
    {
        lock (_memberships)
        {
            if (!start.Access.IsMember || !_memberships.Add((conference, start.Access.Since)))
                return;
        }

        _ = AttendAsync(new EventSubscription(subscriber, conference, conference, start));
    }

    private async Task AttendAsync(EventSubscription subscription)
    {
        subscription.Open();
        try
        {
            while (!await TryDrainAsync(subscription).ConfigureAwait(false))
                await Task.Delay(s_unreadablePause, ended).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // The conference drops the user unless they connect again.
        }
        finally
        {
            subscription.Close();
            lock (_memberships)
                _memberships.Remove((subscription.Key, subscription.Access.Since));
        }
    }

    private async Task<bool> TryDrainAsync(EventSubscription subscription)
    {
        try
        {
            await foreach (var _ in subscription.EventsAsync(ended).ConfigureAwait(false))
            {
                // Only the end matters.
            }

            return true;
        }
        catch (Exception cause) when (cause is InvalidDataException or HostException)
        {
            return false;
        }
    }
}
