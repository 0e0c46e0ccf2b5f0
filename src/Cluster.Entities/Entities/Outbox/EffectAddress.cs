namespace ActorCluster.Entities;

/// <summary>
/// The stored names of an effect's sender and receiver: <c>KIND/ID</c> for an entity, <c>job:KIND</c>,
/// <c>room:NAME</c> or <c>application</c>. A <i>lane</i> holds the effects from one sender to one receiver, in order.
/// </summary>
internal static class EffectAddress
{
    public const string Application = "application";
    public const string Jobs = "job:";
    public const string Rooms = "room:";

    /// <summary>
    /// Followed by a job's id, the lane in which its outcome waits. Each job has its own, as jobs end in any order.
    /// </summary>
    public const string JobLanePrefix = "job#";

    public static string ReceiverOf(Effect effect) =>
        effect switch
        {
            { NormalRoom: { } room } => Rooms + room,
            { Id: { } id } => $"{effect.NormalKind}/{id}",
            _ => Jobs + effect.NormalKind,
        };

    /// <summary>Returns an entity's kind, <see cref="Jobs"/>, <see cref="Rooms"/> or the application.</summary>
    public static string GroupOf(string address) =>
        address.AsSpan().IndexOfAny('/', ':') switch
        {
            < 0 => address,
            var end => address[..(address[end] == ':' ? end + 1 : end)],
        };

    /// <summary>Returns an entity's id, a job's kind or a room's name.</summary>
    public static string NameOf(string address) => address[(address.AsSpan().IndexOfAny('/', ':') + 1)..];

    public static string Lane(string sender, string receiver) => $"{sender}\n{receiver}";

    /// <summary>Returns the lane in the other direction, which outcomes take.</summary>
    public static string Reverse(string lane) =>
        Lane(ReceiverIn(lane), lane[..lane.IndexOf('\n', StringComparison.Ordinal)]);

    /// <summary>Returns a lane's receiver. The lane of a job's outcome stands for itself.</summary>
    public static string ReceiverIn(string lane) => lane[(lane.IndexOf('\n', StringComparison.Ordinal) + 1)..];
}
