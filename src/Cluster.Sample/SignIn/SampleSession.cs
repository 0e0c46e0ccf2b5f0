using System.Data.Common;
using ActorCluster.Storage;

namespace ActorCluster.Sample.SignIn;

/// <summary>A connection to the database whose calls block. Without <see cref="Begin"/>, each statement stands for itself.</summary>
/// <remarks>Each call throws <see cref="IOException"/> if the database does not answer.</remarks>
internal sealed class SampleSession(StoreSession db, Action closed) : IDisposable
{
    private StoreTransaction? _transaction;

    /// <summary>Begins a transaction that writes; what is not committed is undone.</summary>
    public void Begin() => _transaction = Wait(db.BeginAsync());

    public void Commit() => Wait(CommitAsync());

    /// <returns>How many rows it changed.</returns>
    public int Run(string sql, params (string Name, object? Value)[] values) => Wait(db.RunAsync(sql, values));

    public void Run(StoreStatement statement) => Run(statement.Sql, statement.Values!);

    public List<T> Read<T>(Func<DbDataReader, T> row, string sql, params (string Name, object? Value)[] values) =>
        Wait(db.ReadAsync(row, sql, values));

    public void Dispose()
    {
        db.DisposeAsync().AsTask().GetAwaiter().GetResult();
        closed();
    }

    public static T Wait<T>(Task<T> call)
    {
        try
        {
            return call.GetAwaiter().GetResult();
        }
        catch (Exception cause) when (StoreErrors.IsOfTheStore(cause))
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
