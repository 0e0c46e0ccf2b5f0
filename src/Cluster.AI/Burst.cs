using ActorCluster.ChatRooms;

namespace ActorCluster.AI;

/// <summary>
/// The messages that one user sends in quick succession, in the room or in one thread
/// (<see cref="AssistantOptions.MergeWithin"/>). Pure.
/// </summary>
internal static class Burst
{
    public const int MessagesMax = 10;

    /// <summary>Returns a message, and those of the later ones that continue it.</summary>
    /// <param name="first">The message.</param>
    /// <param name="messages">Messages of its room, the oldest first.</param>
    /// <param name="within">The longest pause.</param>
    public static List<RoomEntry> From(RoomEntry first, IEnumerable<RoomEntry> messages, TimeSpan within)
    {
        List<RoomEntry> burst = [first];
        var later = messages.Where(message =>
            message is { IsOff: false, Stream: StreamState.None }
            && message.Seq > first.Seq
            && message.User == first.User
            && message.Of == first.Of
        );
        foreach (var message in later.Take(MessagesMax - 1))
        {
            if (within == TimeSpan.Zero || message.At - burst[^1].At > within)
                break;
            burst.Add(message);
        }

        return burst;
    }

    /// <summary>Returns the burst that each message belongs to, by its sequence number.</summary>
    public static Dictionary<long, List<RoomEntry>> OfEach(IReadOnlyList<RoomEntry> messages, TimeSpan within)
    {
        Dictionary<long, List<RoomEntry>> bursts = [];
        foreach (var first in messages.Where(message => !bursts.ContainsKey(message.Seq)))
        {
            var burst = within > TimeSpan.Zero ? From(first, messages, within) : [first];
            foreach (var part in burst)
                bursts.TryAdd(part.Seq, burst);
        }

        return bursts;
    }
}
