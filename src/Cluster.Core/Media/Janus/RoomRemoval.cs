using System.Collections.Immutable;
using System.Security.Cryptography;

namespace ActorCluster.Media.Janus;

/// <summary>
/// Ends a room: lets nobody in, sends everybody out, waits until they are, and only then destroys it. Janus 1.1 dies at times, with all its rooms, when one is destroyed while people leave it.
/// </summary>
internal static class RoomRemoval
{
    private static readonly TimeSpan s_afterLast = TimeSpan.FromMilliseconds(50),
        s_poll = TimeSpan.FromMilliseconds(20);

    /// <param name="life">Where it is.</param>
    /// <param name="room">Which.</param>
    /// <param name="session">By which our people are in it; 0 where it is of an earlier life of this node.</param>
    /// <param name="cancel">Leaves it without people, or with some of them.</param>
    /// <exception cref="MediaException">The same.</exception>
    public static async Task RunAsync(JanusLife life, VideoRoom room, long session, CancellationToken cancel)
    {
        if (
            (
                await life.AdministerAsync(room.Lock(RandomNumberGenerator.GetHexString(32)), cancel)
                    .ConfigureAwait(false)
            ).Error == JanusErrors.NoSuchRoom
        )
            return;
        var feeds = (await ListAsync(life, room, cancel).ConfigureAwait(false)).ToLookup(RemotePublisher.Is);
        foreach (var feed in feeds[false])
            await life.AdministerAsync(room.Kick(feed), cancel).ConfigureAwait(false);
        if (session != 0)
        {
            // Those who only receive are on no list; with the session they are out too.
            try
            {
                await life.AskAsync(JanusRequest.DestroySession(session), cancel).ConfigureAwait(false);
            }
            catch (MediaException cause) when (cause.Kind == MediaFailure.NotThere)
            { /* An earlier try did it. */
            }
        }
        foreach (var feed in feeds[true])
            await life.AdministerAsync(room.RemoveRemote(feed), cancel).ConfigureAwait(false);
        while ((await ListAsync(life, room, cancel).ConfigureAwait(false)).Length > 0)
            await Task.Delay(s_poll, cancel).ConfigureAwait(false);
        await Task.Delay(s_afterLast, cancel).ConfigureAwait(false);
        var destroyed = await life.AdministerAsync(room.Destroy(), cancel).ConfigureAwait(false);
        if (destroyed.Error != JanusErrors.NoSuchRoom)
            destroyed.OrThrow();
    }

    /// <summary>The feeds that Janus has in a room.</summary>
    public static async Task<ImmutableArray<string>> ListAsync(JanusLife life, VideoRoom room, CancellationToken cancel)
    {
        var listed = (await life.AdministerAsync(room.ListParticipants(), cancel).ConfigureAwait(false)).OrThrow();
        return [.. listed.Data.Items("participants").Select(p => p.Text("id")).OfType<string>()];
    }
}
