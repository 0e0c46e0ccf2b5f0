using Akka.Actor;
using Akka.Persistence;

namespace ActorCluster.Tests.Persistence;

/// <summary>An application's persistent actor that does what it is handed, and answers with the outcome.</summary>
internal sealed class Scribe : ReceivePersistentActor
{
    private readonly List<object> _recovered = [];
    private IActorRef _asker = ActorRefs.Nobody;

    public Scribe(string id, Plugin? plugin)
    {
        PersistenceId = id;
        JournalPluginId = plugin?.JournalId();
        SnapshotPluginId = plugin?.SnapshotsId();
        Recover<RecoveryCompleted>(_ => { });
        Recover<SnapshotOffer>(offer => _recovered.Add(offer.Snapshot));
        RecoverAny(_recovered.Add);
        Command<Action<Scribe>>(act =>
        {
            _asker = Sender;
            act(this);
        });
        CommandAny(outcome => _asker.Tell(outcome));
    }

    public override string PersistenceId { get; }

    /// <param name="id">Its persistence id.</param>
    /// <param name="plugin">Null for the system's default plugins.</param>
    public static Props Of(string id, Plugin? plugin = null) => Props.Create(() => new Scribe(id, plugin));

    public static Task<object> DoAsync(IActorRef scribe, Action<Scribe> act) =>
        scribe.Ask(act, TimeSpan.FromSeconds(20));

    /// <summary>The snapshot, if there was one, and the events that followed it.</summary>
    public static async Task<object[]> RecoveredAsync(IActorRef scribe) =>
        (object[])await DoAsync(scribe, self => self._asker.Tell(self._recovered.ToArray()));

    /// <summary>
    /// One atomic write. It answers with the last sequence number, or with the reason why it was rejected or has
    /// failed.
    /// </summary>
    public void Write(params object[] events)
    {
        var left = events.Length;
        PersistAll(events, _ =>
        {
            if (--left == 0)
                _asker.Tell(LastSequenceNr);
        });
    }

    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr) => _asker.Tell(cause);

    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr) => _asker.Tell(cause);
}
