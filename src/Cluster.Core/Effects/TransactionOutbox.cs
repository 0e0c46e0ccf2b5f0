using System.Data.Common;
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

    private readonly EffectCodec _codec = new(kinds.Find, EntityKind.Complete(new EntityOptions().Json));

    public async Task AddAsync(
        DbTransaction transaction,
        IEnumerable<Effect> effects,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(transaction);
        ArgumentNullException.ThrowIfNull(effects);
        var written = Write(effects);
        var database = feature.DatabaseId
            ?? throw new InvalidOperationException(node.NotStarted ?? "This node has not reached its database yet.");
        if (transaction.Connection is not { } connection)
            throw new InvalidOperationException("The transaction has ended. Add the effects before you commit it.");

        // Npgsql keeps the connection of an ended transaction, on which an insert would be committed at once. A
        // savepoint fails for such a transaction. It is released at once, so that it causes no subtransaction.
        if (transaction is NpgsqlTransaction)
        {
            await transaction.SaveAsync(Savepoint, cancel).ConfigureAwait(false);
            await transaction.ReleaseAsync(Savepoint, cancel).ConfigureAwait(false);
        }

        if (await DatabaseIdAsync(connection, RunAsync).ConfigureAwait(false) != database)
            throw new ArgumentException(
                $"The transaction is not on the cluster's database ({node.Store}). Effects can be committed only with "
                    + "tables of the same PostgreSQL database or SQLite file.",
                nameof(transaction)
            );
        foreach (var effect in written)
            await RunAsync(kinds.Host.Setup.Journal.Effects.Add(EffectAddress.Application, effect))
                .ConfigureAwait(false);
        foreach (var receiver in written.Select(effect => effect.Receiver).Distinct())
            feature.Expect(EffectAddress.Lane(EffectAddress.Application, receiver));

        async Task<object?> RunAsync(StoreStatement statement)
        {
            await using var command = connection.CreateCommand();
            command.Transaction = transaction;
            statement.Fill(command);
            return await command.ExecuteScalarAsync(cancel).ConfigureAwait(false);
        }
    }

    private List<NewEffect> Write(IEnumerable<Effect> effects)
    {
        List<NewEffect> written = [];
        try
        {
            _codec.Write(effects, wantsOutcome: false, written);
        }
        catch (InvalidDataException cause)
        {
            throw new ArgumentException(cause.Message, nameof(effects), cause);
        }

        return new ChainClock().Number(written, cause: null);
    }

    /// <summary>
    /// Returns null for a database without a cluster, and avoids an error that would abort the transaction.
    /// </summary>
    private async Task<string?> DatabaseIdAsync(DbConnection connection, Func<StoreStatement, Task<object?>> run)
    {
        var store = node.Store;
        if (store.IsPostgres ? connection is SqliteConnection : connection is NpgsqlConnection)
            return null;
        var count = new StoreStatement(store.Sql.CountNamed, ("name", store.Table(EffectTable.Name)));
        return await run(count).ConfigureAwait(false) is 0L
            ? null
            : (string?)await run(new(KnownStore.IdQuery(store))).ConfigureAwait(false);
    }
}
