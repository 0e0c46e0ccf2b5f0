using Akka.Actor;
using Akka.Persistence;

namespace ActorCluster.Tests.Persistence;

/// <summary>An application's persistent actor that does what it is handed, and answers with the outcome.</summary>
internal sealed class Scribe : ReceivePersistentActor
{
    private IActorRef _asker = ActorRefs.Nobody;

    public Scribe(string id)
    {
        PersistenceId = id;
        RecoverAny(_ => { });
        Command<Action<Scribe>>(act =>
        {
            _asker = Sender;
            act(this);
        });
        CommandAny(outcome => _asker.Tell(outcome));
    }

    public override string PersistenceId { get; }

    public static Props Of(string id) => Props.Create(() => new Scribe(id));

    public static Task<object> DoAsync(IActorRef scribe, Action<Scribe> act) => scribe.Ask(act, TimeSpan.FromSeconds(20));

    public void Write(object stored) => Persist(stored, _ => _asker.Tell(LastSequenceNr));
}
