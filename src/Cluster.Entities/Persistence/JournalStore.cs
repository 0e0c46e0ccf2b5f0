using ActorCluster.Storage;
using Akka.Actor;
using Akka.Actor.Setup;

namespace ActorCluster.Persistence;

/// <summary>The database of an actor system's journal and snapshots, with the writer that they share.</summary>
internal sealed class JournalStore : Setup
{
    private readonly Lazy<IStoreWriter> _writer;

    public JournalStore(StoreAddress address)
    {
        Address = address;
        _writer = new Lazy<IStoreWriter>(() => IStoreWriter.For(address));
    }

    public StoreAddress Address { get; }

    /// <summary>
    /// Completes when the tables exist. Recoveries wait for it, because in an existing cluster the application's actors
    /// may start earlier.
    /// </summary>
    public Task TablesReady { get; init; } = Task.CompletedTask;

    /// <summary>The writer of both events and snapshots. It is disposed when the actor system terminates.</summary>
    public IStoreWriter Writer => _writer.Value;

    /// <summary>Queues a write. The task completes when the write is committed.</summary>
    /// <remarks>
    /// The write first waits for <see cref="StoreAddress.BeforeAccess"/>, by which tests simulate an outage.
    /// </remarks>
    public Task WriteAsync(StoreWork work) =>
        Address.BeforeAccess() is { IsCompletedSuccessfully: false } beforeAccess
            ? WriteLaterAsync(beforeAccess, work)
            : Writer.WriteAsync(work);

    /// <summary>Returns the instance of a system that <see cref="JournalSetup"/> has configured.</summary>
    public static JournalStore Of(ActorSystem system) =>
        system.Settings.Setup.Get<JournalStore>().Value.DisposeWith(system);

    /// <summary>Registers the writer and the connections for disposal when the actor system terminates.</summary>
    public JournalStore DisposeWith(ActorSystem system)
    {
        // The first call creates the writer, by reading Writer below. So an existing writer is already registered,
        // provided that this method is called before the first write.
        if (_writer.IsValueCreated)
            return this;
        system.RegisterOnTermination(Writer.Dispose);
        system.RegisterOnTermination(Address.Postgres.Dispose);
        system.RegisterOnTermination(Address.SqliteLookups.Release);
        return this;
    }

    private async Task WriteLaterAsync(Task beforeAccess, StoreWork work)
    {
        await beforeAccess.ConfigureAwait(false);
        await Writer.WriteAsync(work).ConfigureAwait(false);
    }
}
