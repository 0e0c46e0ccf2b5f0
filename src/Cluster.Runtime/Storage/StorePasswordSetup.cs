using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Event;

namespace ActorCluster.Storage;

/// <summary>Carries the callback of <c>WithStorePassword</c> to all parts of an actor system that connect to the database.</summary>
internal sealed class StorePasswordSetup(Func<CancellationToken, ValueTask<string>> callback) : Setup
{
    /// <summary>Returns the address, which now asks the system's callback if it has one.</summary>
    public static StoreAddress Apply(ActorSystem system, StoreAddress store)
    {
        if (system.Settings.Setup.Get<StorePasswordSetup>() is not { HasValue: true } setup)
            return store;
        setup.Value.ApplyTo(store);
        store.Postgres.Login.CallbackFailed = reason =>
            system.Log.Warning("The callback of WithStorePassword failed: {0}", reason);
        return store;
    }

    public void ApplyTo(StoreAddress store) => store.Postgres.Login.Callback = callback;
}
