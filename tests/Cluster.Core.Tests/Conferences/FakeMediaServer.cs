using System.Collections.Concurrent;
using ActorCluster.Media;

namespace ActorCluster.Tests.Conferences;

/// <summary>Does what it is asked, and keeps it.</summary>
internal class FakeMediaServer : IMediaServer
{
    private readonly ConcurrentDictionary<string, Action<MediaEvent>> _rooms = new();

    public ConcurrentQueue<string> Calls { get; } = new();

    public MediaStatus Status => new(null, _rooms.Count, 0, 0, 1_000);

    /// <summary>It crashes, and is there again at once.</summary>
    public void Crash()
    {
        foreach (var (room, tell) in _rooms)
            if (_rooms.TryRemove(room, out _))
                tell(new MediaRoomLost(room, "it crashed"));
    }

    /// <summary>A person closes the connection by which he receives.</summary>
    public void Drop(string room, string person) =>
        _rooms.GetValueOrDefault(room)?.Invoke(new MediaDropped(room, person, MediaWay.Receiving, "closed"));

    public Task OpenRoomAsync(
        string room,
        MediaRoomOptions options,
        Action<MediaEvent> listener,
        CancellationToken cancel = default
    )
    {
        _rooms[room] = listener;
        return Done($"open {room}");
    }

    public Task EndRoomAsync(string room, CancellationToken cancel = default)
    {
        _rooms.TryRemove(room, out _);
        return Done($"end {room}");
    }

    public async Task<string> PublishAsync(
        string room,
        string person,
        string offer,
        IReadOnlyList<MediaKind> kinds,
        CancellationToken cancel = default
    )
    {
        CheckRoom(room);
        await Done($"publish {person}");
        return "answer";
    }

    public async Task<MediaOffer> SubscribeAsync(
        string room,
        string person,
        IReadOnlyCollection<MediaStream> streams,
        CancellationToken cancel = default
    )
    {
        CheckRoom(room);
        await Done($"subscribe {person}");
        return new MediaOffer("offer", IsNew: true, [.. streams.Select((s, i) => new MediaSection($"{i}", s))]);
    }

    public Task AnswerAsync(string room, string person, string answer, CancellationToken cancel = default) =>
        Done($"answer {person}");

    public Task AddCandidatesAsync(
        string room,
        string person,
        MediaWay way,
        IReadOnlyList<string> candidates,
        CancellationToken cancel = default
    ) => Done($"candidates {person}");

    public Task MuteAsync(string room, MediaStream stream, bool isMuted, CancellationToken cancel = default) =>
        Done($"{(isMuted ? "mute" : "unmute")} {stream.Person}");

    public Task StopAsync(string room, string person, CancellationToken cancel = default) => Done($"stop {person}");

    public Task RemoveAsync(string room, string person, CancellationToken cancel = default) => Done($"remove {person}");

    protected void CheckRoom(string room)
    {
        if (!_rooms.ContainsKey(room))
            throw new MediaException(MediaFailure.NotThere, $"There is no room {room}.");
    }

    private Task Done(string call)
    {
        Calls.Enqueue(call);
        return Task.CompletedTask;
    }
}
