using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>
/// Keeps a hub client's user in the conferences that the client has joined, even if the client has not called the hub
/// method <c>Listen</c> to receive their events. Thread-safe.
/// </summary>
/// <remarks>
/// A conference removes a participant who has no subscription to it. So this class opens a subscription for each joined
/// conference, and discards its events. Like any other subscription, it ends when the user is signed out, or when the
/// application's policy is asked again and denies access.
/// </remarks>
/// <param name="subscriber">The owner of the connection's subscriptions.</param>
/// <param name="ended">Cancelled when the connection ends.</param>
internal sealed class HubAttendance(Subscriber subscriber, CancellationToken ended)
{
    private static readonly TimeSpan s_retryDelay = TimeSpan.FromSeconds(1);

    /// <summary>The attended conferences, each with the sequence number of the join.</summary>
    private readonly HashSet<(string Conference, long Since)> _memberships = [];

    /// <summary>
    /// Checks that the connection may attend one more conference. Call it before a join is dispatched.
    /// </summary>
    /// <exception cref="ApiProblem">The connection attends too many conferences.</exception>
    public void EnsureCapacity()
    {
        lock (_memberships)
        {
            if (_memberships.Count < GatewayLimits.RoomsPerSession)
                return;
        }

        throw new ApiProblem(
            "TooManyRooms",
            $"A connection can be in at most {GatewayLimits.RoomsPerSession} conferences; leave one first."
        );
    }

    /// <summary>
    /// Starts attending a conference after a successful join, until the membership or the connection ends.
    /// </summary>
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
            while (!await TryDiscardEventsAsync(subscription).ConfigureAwait(false))
                await Task.Delay(s_retryDelay, ended).ConfigureAwait(false);
        }
        catch (OperationCanceledException)
        {
            // The connection has ended. The conference removes the user unless they connect again.
        }
        finally
        {
            subscription.Close();
            lock (_memberships)
                _memberships.Remove((subscription.Key, subscription.Access.Since));
        }
    }

    /// <summary>
    /// Discards events until the subscription ends. Returns false if reading fails and must be retried.
    /// </summary>
    private async Task<bool> TryDiscardEventsAsync(EventSubscription subscription)
    {
        try
        {
            await foreach (var _ in subscription.EventsAsync(ended).ConfigureAwait(false))
            {
                // Discard the event. Only the end of the subscription matters.
            }

            return true;
        }
        catch (Exception cause) when (cause is InvalidDataException or CallFailedException)
        {
            return false;
        }
    }
}
