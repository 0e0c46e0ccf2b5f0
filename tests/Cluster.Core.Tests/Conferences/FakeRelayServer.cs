using System.Collections.Concurrent;
using ActorCluster.Media;

namespace ActorCluster.Tests.Conferences;

/// <summary>
/// Keeps the relays that it is told to have, for one room. Everybody who has published sends a microphone.
/// </summary>
internal sealed class FakeRelayServer : FakeMediaServer, IRelayServer
{
    private readonly ConcurrentDictionary<long, IReadOnlyList<RelayTarget>> _sent = new();
    private readonly ConcurrentDictionary<long, IReadOnlyList<RelaySource>> _received = new();

    public bool HasRelays => true;

    /// <summary>Thrown when it is to receive a relay.</summary>
    public MediaException? Failure { get; set; }

    /// <summary>It waits for this before it receives a relay.</summary>
    public Task Receiving { get; set; } = Task.CompletedTask;

    /// <summary>The senders whom it relays to other servers, once for each.</summary>
    public string Sent =>
        string.Join(' ', _sent.Values.SelectMany(targets => targets).Select(target => target.Source).Order());

    public IReadOnlyList<RelaySource> SourcesIn(string room)
    {
        CheckRoom(room);
        return
        [
            .. Calls
                .Where(call => call.StartsWith("publish ", StringComparison.Ordinal))
                .Distinct()
                .Select(call => call["publish ".Length..])
                .Select(person => new RelaySource(new(person, MediaKind.Audio), person, default)),
        ];
    }

    public Task ForwardAsync(string room, long receiver, IReadOnlyList<RelayTarget> targets) =>
        Task.FromResult(_sent[receiver] = targets);

    public Task RequestKeyFramesAsync(string room, IReadOnlyCollection<string> sources) => Task.CompletedTask;

    public async Task<IReadOnlyList<RelayTarget>> ReceiveAsync(
        string room,
        long origin,
        IReadOnlyList<RelaySource> sources
    )
    {
        await Receiving;
        if (Failure is not null && sources.Count > 0)
            throw Failure;
        _received[origin] = sources;
        return [.. sources.Select(source => new RelayTarget(source.Id, "127.0.0.1", 2, 1, 1_000))];
    }

    public Task<MediaOffer> SubscribeAsync(
        string room,
        string person,
        IReadOnlyDictionary<MediaStream, long> origins
    ) =>
        SubscribeAsync(
            room,
            person,
            [
                .. origins
                    .Where(wish =>
                        (wish.Value == 0 ? SourcesIn(room) : _received.GetValueOrDefault(wish.Value, [])).Any(source =>
                            source.Stream == wish.Key
                        )
                    )
                    .Select(wish => wish.Key),
            ]
        );
}
