using ActorCluster.Media;

namespace ActorCluster.Design.Tests;

/// <summary>A node's media server that carries no media. It is enough to place conferences.</summary>
internal sealed class IdleMediaServer : IMediaServer
{
    public MediaStatus Status => new(Trouble: null, Rooms: 0, Connections: 0, Load: 0, LoadMax: 1_000);

    public Task OpenRoomAsync(
        string room,
        MediaRoomOptions options,
        Action<MediaEvent> listener,
        CancellationToken cancel
    ) => Task.CompletedTask;

    public Task<string> PublishAsync(
        string room,
        string person,
        string offer,
        IReadOnlyList<MediaKind> kinds,
        CancellationToken cancel
    ) => throw new InvalidOperationException("These tests send no media.");

    public Task<MediaOffer> SubscribeAsync(
        string room,
        string person,
        IReadOnlyCollection<MediaStream> streams,
        CancellationToken cancel
    ) => throw new InvalidOperationException("These tests receive no media.");

    public Task EndRoomAsync(string room, CancellationToken cancel) => Task.CompletedTask;

    public Task AnswerAsync(string room, string person, string answer, CancellationToken cancel) => Task.CompletedTask;

    public Task AddCandidatesAsync(
        string room,
        string person,
        MediaWay way,
        IReadOnlyList<string> candidates,
        CancellationToken cancel
    ) => Task.CompletedTask;

    public Task MuteAsync(string room, MediaStream stream, bool isMuted, CancellationToken cancel) =>
        Task.CompletedTask;

    public Task StopAsync(string room, string person, CancellationToken cancel) => Task.CompletedTask;

    public Task RemoveAsync(string room, string person, CancellationToken cancel) => Task.CompletedTask;
}
