using System.Data;
using System.Data.Common;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Effects;

/// <inheritdoc cref="IEffects" />
internal sealed class TransactionOutbox(NodeState node, EntityKindsFeature kinds, EffectsFeature feature) : IEffects
{
    private const string Savepoint = "actorcluster_effects";

    private readonly Lock _lock = new();
    private readonly EffectCodec _codec = new(() => feature.Names, EntityKind.Complete(new EntityOptions().Json));
    private long _lastNumber;

    public async Task AddAsync(
        DbTransaction transaction,
        IEnumerable<Effect> effects,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(transaction);
        ArgumentNullException.ThrowIfNull(effects);
        var written = Write(effects);
        if (node.Origin is not { } origin)
            throw new InvalidOperationException(node.NotStarted ?? "This node has not reached its database yet.");
        if (transaction.Connection is not { } connection)
            throw new InvalidOperationException("The transaction has ended. Add the effects before you commit it.");

        // Npgsql keeps the connection of an ended transaction, on which an insert would be committed at once. A
        // savepoint fails for such a transaction. It is released at once, so that it causes no subtransaction.
        if (transaction is NpgsqlTransaction)
        {
            await transaction.SaveAsync(Savepoint, cancel).ConfigureAwait(false);
            await transaction.ReleaseAsync(Savepoint, cancel).ConfigureAwait(false);
        }

        if (!await IsOnClusterDatabaseAsync(connection, transaction, origin).ConfigureAwait(false))
            throw new ArgumentException(
                $"The transaction is not on the cluster's database ({node.Store}). Effects can be committed only with "
                    + "tables of the same PostgreSQL database or SQLite file.",
                nameof(transaction)
            );
        // An insert may move rows to other pages, and their old copies must not outlast an erasure.
        if (!node.Store.IsPostgres)
            await StoreSession.On(connection, transaction).RunAsync("PRAGMA secure_delete = ON").ConfigureAwait(false);
        foreach (var effect in written)
        {
            await using var command = connection.CreateCommand();
            command.Transaction = transaction;
            (await InsertOfAsync(effect, transaction.IsolationLevel).ConfigureAwait(false)).Fill(command);
            await command.ExecuteNonQueryAsync(cancel).ConfigureAwait(false);
        }

        foreach (var receiver in written.Select(effect => effect.Receiver).Distinct())
            feature.Expect(EffectAddress.Lane(EffectAddress.Application, receiver));
    }

    /// <summary>
    /// A serializable transaction on PostgreSQL must not read the table, or it would conflict with all others that add
    /// effects. So the node reads the lane for it, and a counter orders the rows that the node cannot see yet.
    /// </summary>
    private async Task<StoreStatement> InsertOfAsync(NewEffect effect, IsolationLevel isolation)
    {
        var journal = kinds.Host.Setup.Journal;
        if (!node.Store.IsPostgres || isolation != IsolationLevel.Serializable)
            return journal.Effects.Add(EffectAddress.Application, effect);
        var query = journal.Effects.LastNumberIn(EffectAddress.Lane(EffectAddress.Application, effect.Receiver));
        var committed = await journal.Reader.ReadAsync(query, row => row.GetInt64(0)).ConfigureAwait(false);
        lock (_lock)
        {
            _lastNumber = Math.Max(_lastNumber, committed[0]) + 1;
            return journal.Effects.AddAt(_lastNumber, EffectAddress.Application, effect);
        }
    }

    private List<NewEffect> Write(IEnumerable<Effect> effects)
    {
        List<NewEffect> written = [];
        try
        {
            _codec.Write(effects, outcomeBuild: null, written);
        }
        catch (InvalidDataException cause)
        {
            throw new ArgumentException(cause.Message, nameof(effects), cause);
        }

        var traced = written.ConvertAll(effect => effect with { Body = effect.Body with { Trace = Spans.Current } });
        return new ChainClock().Number(traced, cause: null);
    }

    /// <summary>A role that may not read the server's id gets an identity without that first part.</summary>
    private static bool AreSame(string one, string other) =>
        one == other || ((one[0] == '/' || other[0] == '/') && one.Split('/', 2)[1] == other.Split('/', 2)[1]);

    /// <summary>Compares locations, because a restored copy has the same contents and the same id.</summary>
    private async Task<bool> IsOnClusterDatabaseAsync(
        DbConnection connection,
        DbTransaction transaction,
        StoreOrigin origin
    )
    {
        var store = node.Store;
        if (!store.IsPostgres)
            return File.Exists(connection.DataSource)
                && StoreLocation.RealPathOf(connection.DataSource) == origin.CurrentIdentity;
        if (connection is SqliteConnection)
            return false;
        var theirs = await store
            .Engine.IdentityAsync(StoreSession.On(connection, transaction), store)
            .ConfigureAwait(false);
        if (AreSame(theirs, origin.CurrentIdentity))
            return true;
        // The database may have moved to another server since this node started.
        await using var own = await store.OpenAsync(SessionKind.ShortStatements).ConfigureAwait(false);
        return AreSame(theirs, await store.Engine.IdentityAsync(own, store).ConfigureAwait(false));
    }
}
