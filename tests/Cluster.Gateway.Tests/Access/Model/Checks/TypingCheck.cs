namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// Who must see a user typing, and how often anybody may have. A notification may be overtaken by later steps.
/// </summary>
internal sealed class TypingCheck(World world)
{
    private readonly List<(RoomModel Room, string Typist, HashSet<string> Viewers)> _typed = [];

    /// <summary>A connection's repeats are dropped for a while.</summary>
    private readonly HashSet<(ITransport Via, RoomModel Room)> _sources = [];

    public void Add(Call typing, ITransport via, IEnumerable<Subscription> open)
    {
        var room = typing.Room!;
        _typed.Add((room, typing.User, []));
        if (!_sources.Add((via, room)))
            return;
        var viewers = Viewers(room, typing.User).ToList();
        foreach (
            var stream in open.Where(stream =>
                stream is { Via: SocketTransport, HasBegun: true } && stream.Room == room
            )
        )
        {
            if (viewers.Contains(stream.User))
                stream.AwaitedTypist = typing.User;
        }
    }

    public void AfterStep()
    {
        foreach (var (room, typist, viewers) in _typed)
            viewers.UnionWith(Viewers(room, typist));
    }

    public int Allowed(RoomModel room, string typist, string viewer) =>
        _typed.Count(typed => typed.Room == room && typed.Typist == typist && typed.Viewers.Contains(viewer));

    private IEnumerable<string> Viewers(RoomModel room, string typist) =>
        room.Stays.Keys.Where(viewer =>
            viewer != typist
            && room.Stays.ContainsKey(typist)
            && (room is not ConversationModel || !world.HasBlocked(viewer, typist))
        );
}
