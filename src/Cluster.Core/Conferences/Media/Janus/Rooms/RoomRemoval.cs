using System.Collections.Immutable;
using System.Security.Cryptography;

namespace ActorCluster.Media.Janus;

/// <summary>
/// Destroys a room in Janus safely: it locks the room, removes all participants, waits until they are gone, and only
/// then destroys it. Janus 1.1 sometimes crashes, with all its rooms, if a room is destroyed while participants leave
/// it.
/// </summary>
internal static class RoomRemoval
{
    private static readonly TimeSpan s_delayBeforeDestroy = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_poll = TimeSpan.FromMilliseconds(20);

    /// <param name="janus">The Janus that has the room.</param>
    /// <param name="room">The room.</param>
    /// <param name="session">
    /// The session of the room's connections; 0 if an earlier incarnation of this node created the room.
    /// </param>
    /// <param name="cancel">Aborts the removal, which may leave the room with some or none of its participants.</param>
    /// <exception cref="MediaException">The room may still exist, with some or none of its participants.</exception>
    public static async Task RunAsync(JanusInstance janus, VideoRoom room, long session, CancellationToken cancel)
    {
        var pin = RandomNumberGenerator.GetHexString(32);
        var locked = await janus.AdministerAsync(room.Lock(pin), cancel).ConfigureAwait(false);
        if (locked.Error == JanusErrors.NoSuchRoom)
            return;
        var feeds = await ListAsync(janus, room, cancel).ConfigureAwait(false);
        foreach (var feed in feeds.Where(name => !RemotePublisher.IsRemoteFeed(name)))
            await janus.AdministerAsync(room.Kick(feed), cancel).ConfigureAwait(false);
        if (session != 0)
        {
            // Janus does not list participants who only receive. Destroying the session removes them.
            try
            {
                await janus.AskAsync(JanusRequest.DestroySession(session), cancel).ConfigureAwait(false);
            }
            catch (MediaException cause) when (cause.Kind == MediaFailure.NotThere)
            {
                // An earlier attempt has destroyed the session.
            }
        }
        foreach (var feed in feeds.Where(RemotePublisher.IsRemoteFeed))
            await janus.AdministerAsync(room.RemoveRemote(feed), cancel).ConfigureAwait(false);
        while ((await ListAsync(janus, room, cancel).ConfigureAwait(false)).Length > 0)
            await Task.Delay(s_poll, cancel).ConfigureAwait(false);
        await Task.Delay(s_delayBeforeDestroy, cancel).ConfigureAwait(false);
        var destroyed = await janus.AdministerAsync(room.Destroy(), cancel).ConfigureAwait(false);
        if (destroyed.Error != JanusErrors.NoSuchRoom)
            destroyed.OrThrow();
    }

    /// <summary>Returns the feeds that Janus has in a room.</summary>
    public static async Task<ImmutableArray<string>> ListAsync(
        JanusInstance janus,
        VideoRoom room,
        CancellationToken cancel
    )
    {
        var listed = (await janus.AdministerAsync(room.ListParticipants(), cancel).ConfigureAwait(false)).OrThrow();
        return [.. listed.Data.Items("participants").Select(p => p.Text("id")).OfType<string>()];
    }
}
