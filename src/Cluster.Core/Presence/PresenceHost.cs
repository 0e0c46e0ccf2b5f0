using ActorCluster.Entities;
using ActorCluster.Rooms;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Presence;

/// <inheritdoc cref="IPresenceHost" />
internal sealed class PresenceHost : IPresenceHost
{
    private readonly EntityHost _entities;
    private readonly PresenceHoldings _holdings = new();
    private readonly PresenceWatches _watches = new();
    private readonly ReadAnnouncer _reads;
    private volatile ActorSystem? _system;
    private volatile UniqueAddress? _self;

    public PresenceHost(EntityHost entities)
    {
        _entities = entities;
        _reads = new ReadAnnouncer(
            () => OtherNodes(),
            (address, news) => _system?.ActorSelection(PresenceRegion.HolderOn(address)).Tell(news)
        );
        entities.Ticked += Announce;
    }

    /// <summary>A user with a connection here was sent a <see cref="Notice"/>.</summary>
    public event Action<string>? Noticed;

    /// <inheritdoc cref="IRoomHost.MarkedRead" />
    public event Action<ReadMark>? MarkedRead;

    /// <summary>Those that are told of this node's read marks.</summary>
    public Func<IReadOnlyList<ClientNode>> OtherNodes { get; set; } = static () => [];

    public EntityRegion Region { get; } = new("WithPresence()");

    /// <summary>The node is a member.</summary>
    public void Start(ActorSystem system)
    {
        _system = system;
        _self = Cluster.Get(system).SelfUniqueAddress;
    }

    /// <summary>Tells all nodes, and so the users' connections, of marks that this node has stored.</summary>
    public void AnnounceRead(IReadOnlyList<ReadMark> marks)
    {
        _reads.Announce(marks);
        foreach (var mark in marks)
            MarkedRead?.Invoke(mark);
    }

    /// <summary>Reaches the nodes on which a user has connections. It may get lost.</summary>
    public void Notice(string user) => Tell(new PresenceNotice(PresenceRegion.BucketOf(user), user));

    public void Connected(string user) => Change(user, +1);

    public void Disconnected(string user) => Change(user, -1);

    public async Task<IReadOnlyList<PersonPresence>> PresenceOfAsync(IReadOnlyCollection<string> users)
    {
        if (users.Count == 1)
            return await AskAsync(PresenceRegion.BucketOf(users.First()), users).ConfigureAwait(false);
        var asked = users.Distinct(StringComparer.Ordinal).GroupBy(PresenceRegion.BucketOf, AskAsync);
        var answers = await Task.WhenAll(asked).ConfigureAwait(false);
        return [.. answers.SelectMany(people => people).OrderBy(person => person.User, StringComparer.Ordinal)];
    }

    public async Task<bool> SetPresenceAsync(string user, Availability show, string text)
    {
        await SendAsync(WordOf(user, show, text)).ConfigureAwait(false);
        return true;
    }

    /// <summary>Deletes a user's status, and the time when they were seen last.</summary>
    /// <exception cref="HostException">There was no answer.</exception>
    public Task EraseAsync(string user) => SendAsync(WordOf(user, Availability.Available, "") with { Erases = true });

    public void Watch(IPresenceListener listener, IReadOnlyList<string> users)
    {
        _watches.Set(listener, users);
        _entities.Wake();
    }

    /// <summary>Takes a message of this node's inbox; false if it is none of presence.</summary>
    public bool TryReceive(object message, IActorRef sender)
    {
        switch (message)
        {
            case PresenceNotice notice:
                Noticed?.Invoke(notice.User);
                return true;
            case ReadNews read:
                foreach (var mark in read.Marks)
                    MarkedRead?.Invoke(mark);
                return true;
            case PresenceAnswer answer:
                _entities.Calls.Answered(answer.Number, answer.People);
                return true;
            case PresenceNews news:
                _watches.News(news);
                return true;
            case PresenceRequest request:
                if (_entities.Regions.Inbox is not null)
                    sender.Tell(_holdings.Answer(request.Bucket, _self!));
                return true;
            default:
                return false;
        }
    }

    private void Change(string user, int connections)
    {
        _holdings.Change(user, connections);
        _entities.Wake();
    }

    private PresenceWord WordOf(string user, Availability show, string text) =>
        new(PresenceRegion.BucketOf(user), _entities.Calls.NextNumber(), user, show, text);

    private Task<IReadOnlyList<PersonPresence>> SendAsync(PresenceWord word) =>
        _entities.Calls.AskAsync<IReadOnlyList<PersonPresence>>(Region, word.Bucket, word.Number, word);

    private Task<IReadOnlyList<PersonPresence>> AskAsync(string bucket, IEnumerable<string> users)
    {
        var number = _entities.Calls.NextNumber();
        return _entities.Calls.AskAsync<IReadOnlyList<PersonPresence>>(
            Region,
            bucket,
            number,
            new PresenceQuestion(bucket, number, [.. users])
        );
    }

    private void Announce(long nowMs)
    {
        var now = TimeSpan.FromMilliseconds(nowMs);
        _reads.Tick(now);
        if (Region.Actor is null)
            return;
        foreach (var held in _holdings.News(_self!, now))
            Tell(held);
        foreach (var watch in _watches.Due(now))
            Tell(watch);
    }

    private void Tell(object message) => _entities.Regions.Tell(Region, message);
}
