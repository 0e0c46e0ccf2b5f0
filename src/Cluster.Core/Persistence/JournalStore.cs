using ActorCluster.Storage;
using Akka.Actor;
using Akka.Actor.Setup;

namespace ActorCluster.Persistence;

/// <summary>Where a system's journal and snapshots are, and who writes them.</summary>
internal sealed class JournalStore : Setup
{
    private readonly Lazy<IStoreWriter> _writer;

    public JournalStore(StoreAddress address)
    {
        Address = address;
        _writer = new Lazy<IStoreWriter>(() => IStoreWriter.For(address));
    }

    public StoreAddress Address { get; }

    /// <summary>Recoveries wait for it. In an existing cluster, the application's actors may start before the tables exist.</summary>
    public Task TablesReady { get; init; } = Task.CompletedTask;

    /// <summary>One for the journal and the snapshots; it ends with the system.</summary>
    public IStoreWriter Writer => _writer.Value;

    /// <summary>Ends when it is committed.</summary>
    public Task WriteAsync(StoreWork work) =>
        Address.Reach() is { IsCompletedSuccessfully: false } reached
            ? WriteLaterAsync(reached, work)
            : Writer.WriteAsync(work);

    /// <summary>The one of a system that <see cref="JournalSetup"/> has set up.</summary>
    public static JournalStore Of(ActorSystem system) =>
        system.Settings.Setup.Get<JournalStore>().Value.EndingWith(system);

    /// <summary>Has the writer and the connections closed when the actor system ends.</summary>
    public JournalStore EndingWith(ActorSystem system)
    {
        if (_writer.IsValueCreated)
            return this;
        system.RegisterOnTermination(Writer.Dispose);
        system.RegisterOnTermination(Address.Postgres.Dispose);
        return this;
    }

    private async Task WriteLaterAsync(Task reached, StoreWork work)
    {
        await reached.ConfigureAwait(false);
        await Writer.WriteAsync(work).ConfigureAwait(false);
    }
}
