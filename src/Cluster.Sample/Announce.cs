using ActorCluster.ChatRooms;
using ActorCluster.Jobs;

namespace ActorCluster.Sample;

/// <summary>
/// A sample job that posts a message to a room. Its input is <c>ROOM: TEXT</c>. The job's id is the idempotency key, so
/// the message is posted once even if the job is retried.
/// </summary>
internal sealed class Announce(IChatRooms rooms) : IJob
{
    /// <summary>The user who posts the message. No user can register this name, because it contains '@'.</summary>
    private const string Author = "announce@server";

    public async Task<string> RunAsync(JobRun run, CancellationToken stop)
    {
        if (run.Input.Split(':', 2, StringSplitOptions.TrimEntries) is not [var room, var text])
            throw new PermanentJobException("Give ROOM: TEXT as input.");
        await rooms.JoinAsync(room, Author, stop);
        var result = await rooms.SayAsync(room, Author, text, once: run.Id, stop);
        return result.Refusal == RoomRefusal.None
            ? $"message {result.Seq}"
            : throw new PermanentJobException($"The room rejected the message: {result.Refusal}.");
    }
}
