using System.Runtime.CompilerServices;
using System.Text;
using ActorCluster.Commands;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>An event of a <see cref="ResumableStream"/>.</summary>
/// <param name="Name"><c>ready</c>, <c>rewind</c>, <c>item</c> or <c>left</c>.</param>
/// <param name="Seq">The sequence number after which the stream continues.</param>
/// <param name="At">The time of that item, by which a node notices that the database has gone back; 0 if unknown.</param>
/// <param name="Json">Has no line break: the writer escapes those in strings, and data is stored without white space.</param>
internal sealed record StreamEvent(string Name, long Seq, long At, byte[] Json)
{
    public const string Left = "left";

    public string Cursor => $"{Seq}-{At}";

    public static StreamEvent Mark(string name, long seq, long at) => new(name, seq, at, Encoding.UTF8.GetBytes($"{{\"after\":{seq}}}"));

    /// <param name="name">What the caller calls the cursor.</param>
    /// <param name="cursor">A value of <see cref="Cursor"/>, or only its sequence number.</param>
    public static (long? Seq, long At) Parse(string name, string cursor) => cursor.Split('-', 2) is [var seq, var at]
        ? (ApiInput.NumberOf(name, seq), ApiInput.NumberOf(name, at))
        : (ApiInput.NumberOf(name, cursor), 0);
}

/// <summary>What one user may read of a room, from a cursor that any node can continue after.</summary>
internal static class ResumableStream
{
    /// <summary>Ends after <c>left</c>, or when the caller must continue from its cursor because the database has gone back.</summary>
    /// <param name="call">Who reads.</param>
    /// <param name="room">The room's key.</param>
    /// <param name="from">Without a sequence number, the stream begins now.</param>
    /// <param name="stop">Ends it.</param>
    public static async IAsyncEnumerable<StreamEvent> ReadAsync(
        UserCall call, string room, (long? Seq, long At) from, [EnumeratorCancellation] CancellationToken stop)
    {
        var (gateway, user) = (call.Gateway, call.Caller.User);
        var standing = await gateway.Host.StandingAsync(room, user).ConfigureAwait(false);
        var (access, denied) = AccessRequest.Of(call.Caller, room, standing);
        if (denied is not null) throw new ApiProblem(denied);
        var shared = from.Seq is { } seq ? await gateway.Relays.SharedAsync(room, seq, from.At, standing).ConfigureAwait(false) : standing.Head;
        if (stop.IsCancellationRequested || !gateway.TakesClients) throw ApiProblem.Later("Unavailable", "This node cannot serve now; ask again.");

        var after = access.Clamp(shared);
        yield return StreamEvent.Mark(shared < from.Seq ? "rewind" : "ready", after, after == from.Seq ? from.At : standing.TimeOf(after));

        using var reader = new RoomReader();
        var relay = gateway.Relays.Follow(room, reader);
        try
        {
            await foreach (var item in reader.ReadAsync(relay, after, stop).ConfigureAwait(false))
            {
                yield return new StreamEvent("item", item.Seq, item.AtUnixMs, ServerFrames.Item(access.Shown(item)));
                if (!access.EndsWith(item, user)) continue;
                yield return StreamEvent.Mark(StreamEvent.Left, item.Seq, item.AtUnixMs);
                break;
            }
        }
        finally
        {
            relay.Remove(reader);
        }
    }
}
