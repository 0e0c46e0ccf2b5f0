using System.Data.Common;

namespace ActorCluster.Entities;

/// <summary>The outbox for the application's own transactions on the cluster's database. Thread-safe.</summary>
public interface IEffects
{
    /// <summary>
    /// Stores effects in a transaction, so that they happen if and only if it commits. Each receiver gets them in the
    /// order of these calls, and after those of transactions that committed before this one began.
    /// </summary>
    /// <remarks>
    /// The sender is called <c>application</c>. A copy of the database with the same identity is not told from the
    /// original. On SQLite, the transaction may wait seconds for its turn while the cluster is busy, and this call
    /// turns <c>secure_delete</c> on for the connection, so that SQLite overwrites what it frees.
    /// </remarks>
    /// <param name="transaction">
    /// An open transaction on the cluster's PostgreSQL database or SQLite file. With EF Core, pass
    /// <c>GetDbTransaction()</c> of its transaction.
    /// </param>
    /// <param name="effects">At most 100 effects. Call again for more.</param>
    /// <param name="cancel">Stops the call. Roll the transaction back then.</param>
    /// <exception cref="ArgumentException">
    /// There are too many effects, a command cannot be stored, or the transaction is on another database. Nothing was
    /// added.
    /// </exception>
    /// <exception cref="InvalidOperationException">The transaction has ended, or the node has not started.</exception>
    /// <exception cref="DbException">The database has failed. Roll the transaction back.</exception>
    Task AddAsync(DbTransaction transaction, IEnumerable<Effect> effects, CancellationToken cancel = default);
}
