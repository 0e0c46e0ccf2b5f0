using System.Data.Common;
using ActorCluster.Storage;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// A database connection with blocking calls. Without <see cref="Begin"/>, each statement commits by itself.
/// </summary>
/// <remarks>The methods throw <see cref="IOException"/> if the database is unavailable.</remarks>
internal sealed class SampleConnection(StoreSession db, Action onClosed) : IDisposable
{
    private StoreTransaction? _transaction;

    /// <summary>Begins a write transaction. It is rolled back unless <see cref="Commit"/> is called.</summary>
    public void Begin() => _transaction = Wait(db.BeginAsync());

    public void Commit() => Wait(CommitAsync());

    /// <summary>Runs a statement and returns the number of changed rows.</summary>
    public int Run(string sql, params (string Name, object? Value)[] values) => Wait(db.RunAsync(sql, values));

    public void Run(StoreStatement statement) => Run(statement.Sql, statement.Values!);

    public List<T> Read<T>(Func<DbDataReader, T> row, string sql, params (string Name, object? Value)[] values) =>
        Wait(db.ReadAsync(row, sql, values));

    public void Dispose()
    {
        db.DisposeAsync().AsTask().GetAwaiter().GetResult();
        onClosed();
    }

    /// <summary>
    /// Blocks until a database call has ended, and turns a database failure into an <see cref="IOException"/>.
    /// </summary>
    public static T Wait<T>(Task<T> call)
    {
        try
        {
            return call.GetAwaiter().GetResult();
        }
        catch (Exception cause) when (StoreErrors.IsDatabaseFailure(cause))
        {
            throw new IOException(cause.Message, cause);
        }
    }

    private async Task<bool> CommitAsync()
    {
        await _transaction!.CommitAsync();
        return true;
    }
}
