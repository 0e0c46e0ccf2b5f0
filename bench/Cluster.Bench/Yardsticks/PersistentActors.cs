using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Persistence;
using Akka.Persistence.Sql;
using LinqToDB;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Bench.Yardsticks;

/// <summary>
/// An actor system without a cluster, whose plain persistent actors know nothing of the plugins that they use.
/// </summary>
internal sealed class PersistentActors(ActorSystem system) : IAsyncDisposable
{
    public const int EventBytes = 100;

    private const string Quiet = "akka { loglevel = WARNING, stdout-loglevel = WARNING, log-dead-letters = off }";

    private static readonly TimeSpan s_limit = TimeSpan.FromMinutes(2);
    private static readonly byte[] s_event = new byte[EventBytes];

    private IActorRef[] _writers = [];

    public static PersistentActors OnOurPlugins(StoreAddress store)
    {
        Prepare(store, JournalSchema.Statements(store));
        return Start(JournalSetup.Setup(store), JournalSetup.Config(store));
    }

    public static PersistentActors OnStockPlugins(StoreAddress store) =>
        Start(ActorSystemSetup.Empty, PrepareStock(store));

    /// <summary>
    /// Prepares the database, and returns the stock plugins' settings.
    /// They have their own tables and defaults, with what their documentation advises: an exact provider name, one
    /// writer on SQLite, and larger batches for a local database. On SQLite they also get WAL mode and reads that take
    /// no write lock, as ours do.
    /// </summary>
    public static Config PrepareStock(StoreAddress store)
    {
        Prepare(store, []);
        var shared = $"""
            connection-string = "{store.ConnectionString.Replace('\\', '/')}"
            provider-name = "{(store.IsPostgres ? ProviderName.PostgreSQL15 : ProviderName.SQLiteMS)}"
            read-isolation-level = {(store.IsPostgres ? "unspecified" : "read-uncommitted")}
            default.schema-name = {(store.IsPostgres ? store.Schema : "null")}
            auto-initialize = on
            """;
        var config = ConfigurationFactory.ParseString(
            $$"""
            akka.persistence {
              journal.plugin = akka.persistence.journal.sql
              snapshot-store.plugin = akka.persistence.snapshot-store.sql
              journal.sql {
                {{shared}}
                parallelism = {{(store.IsPostgres ? 3 : 1)}}
                batch-size = 500
              }
              snapshot-store.sql {
                {{shared}}
              }
            }
            """
        );
        return config.WithFallback(SqlPersistence.DefaultConfiguration);
    }

    public async Task StartWritersAsync(int count)
    {
        await Task.WhenAll(Wake("first", 1, out _)).WaitAsync(s_limit).ConfigureAwait(false); // The stock plugins create their tables.
        await Task.WhenAll(Wake("writer", count, out _writers)).WaitAsync(s_limit).ConfigureAwait(false);
    }

    /// <summary>
    /// Each writer persists one event after the other. An event counts when its caller has the reply.
    /// </summary>
    public async Task<Window> WriteAsync(double seconds)
    {
        var running = Callers.RunAsync(_writers.Length, seconds, timed: false, [], (writer, _) =>
            new(Write(_writers[writer], 1))
        );
        return (await running.WaitAsync(s_limit + TimeSpan.FromSeconds(seconds)).ConfigureAwait(false)).Window;
    }

    /// <summary>Gives so many actors their events, and stops them.</summary>
    public async Task FillAsync(int count, int events)
    {
        await Task.WhenAll(Wake("sleeper", count, out var sleepers)).WaitAsync(s_limit).ConfigureAwait(false);
        // The stock journal rejects writes beyond its buffer.
        foreach (var some in sleepers.Chunk(500))
            await Task.WhenAll(some.Select(sleeper => Write(sleeper, events))).WaitAsync(s_limit).ConfigureAwait(false);
        await StopAsync(sleepers).ConfigureAwait(false);
    }

    /// <summary>
    /// Starts the actors of <see cref="FillAsync"/> at once. The window ends when the last has recovered.
    /// </summary>
    public async Task<Window> RecoverAsync(int count, int events)
    {
        var close = Window.Open();
        var replayed = await Task.WhenAll(Wake("sleeper", count, out var sleepers))
            .WaitAsync(s_limit)
            .ConfigureAwait(false);
        var window = close(count);
        await StopAsync(sleepers).ConfigureAwait(false);
        return replayed.All(found => found == events)
            ? window
            : throw new InvalidOperationException("An actor has not recovered all its events.");
    }

    public async ValueTask DisposeAsync() => await system.Terminate().ConfigureAwait(false);

    private static PersistentActors Start(ActorSystemSetup setup, Config config) =>
        new(ActorSystem.Create("bench", setup.And(BootstrapSetup.Create().WithConfig(config.WithFallback(Quiet)))));

    private static void Prepare(StoreAddress store, IEnumerable<string> statements)
    {
        using DbConnection db = store.IsPostgres
            ? new NpgsqlConnection(store.ConnectionString)
            : new SqliteConnection(store.ConnectionString);
        db.Open();
        foreach (var statement in store.IsPostgres ? statements : statements.Prepend("PRAGMA journal_mode=WAL"))
        {
            using var command = db.CreateCommand();
            command.CommandText = statement;
            command.ExecuteNonQuery();
        }
    }

    private static Task<int> Write(IActorRef actor, int events)
    {
        var request = new Request(events);
        actor.Tell(request, ActorRefs.NoSender);
        return request.Task;
    }

    private static Task<bool[]> StopAsync(IActorRef[] actors) =>
        Task.WhenAll(actors.Select(actor => actor.GracefulStop(s_limit)));

    /// <summary>Starts actors. Each task ends with the number of events that its actor has recovered.</summary>
    private Task<int>[] Wake(string kind, int count, out IActorRef[] actors)
    {
        actors = new IActorRef[count];
        var recovered = new Task<int>[count];
        for (var i = 0; i < count; i++)
        {
            var request = new Request(0);
            actors[i] = system.ActorOf(Props.Create<Counter>($"{kind}-{i}", request));
            recovered[i] = request.Task;
        }

        return recovered;
    }

    /// <summary>
    /// Answered with the actor's number of events. It costs less than <c>Ask</c>, which is not what is compared.
    /// </summary>
    private sealed class Request(int events)
        : TaskCompletionSource<int>(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public int Events => events;
    }

    private sealed class Counter(string id, Request recovery) : UntypedPersistentActor
    {
        private int _count;

        public override string PersistenceId => id;

        protected override void OnRecover(object message)
        {
            if (message is RecoveryCompleted)
                recovery.SetResult(_count);
            else
                _count++;
        }

        protected override void OnRecoveryFailure(Exception reason, object? message = null) =>
            recovery.TrySetException(reason);

        protected override void OnCommand(object message)
        {
            var request = (Request)message;
            var target = _count + request.Events;
            if (request.Events == 1)
                Persist(s_event, Persisted);
            else
                PersistAll(Enumerable.Repeat(s_event, request.Events), Persisted);

            void Persisted(byte[] _)
            {
                if (++_count == target)
                    request.SetResult(_count);
            }
        }
    }
}
