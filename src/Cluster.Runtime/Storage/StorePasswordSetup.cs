using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Event;

namespace ActorCluster.Storage;

/// <summary>
/// Carries the callback of <c>WithStorePassword</c> to all parts of an actor system that connect to the database.
/// </summary>
internal sealed class StorePasswordSetup(Func<CancellationToken, ValueTask<string>> callback) : Setup
{
    /// <summary>
    /// Makes the address use the actor system's password callback, if there is one, and returns the address.
    /// </summary>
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
