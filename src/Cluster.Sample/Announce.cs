using ActorCluster.ChatRooms;
using ActorCluster.Jobs;

namespace ActorCluster.Sample;

/// <summary>A job that says something in a room; its input is <c>ROOM: TEXT</c>. By the job's id it is said once, however often the job runs.</summary>
internal sealed class Announce(IChatRooms rooms) : IJob
{
    /// <summary>No account can have this name.</summary>
    private const string Speaker = "announce@server";

    public async Task<string> RunAsync(JobRun run, CancellationToken stop)
    {
        if (run.Input.Split(':', 2, StringSplitOptions.TrimEntries) is not [var room, var text])
            throw new FormatException("Give ROOM: TEXT as input.");
        await rooms.JoinAsync(room, Speaker, stop);
        var said = await rooms.SayAsync(room, Speaker, text, once: run.Id, stop);
        return said.Refusal == RoomRefusal.None
            ? $"message {said.Seq}"
            : throw new InvalidOperationException($"The room refuses: {said.Refusal}.");
    }
}
