using System.Data.Common;

namespace ActorCluster.Storage;

/// <summary>A statement with its values.</summary>
/// <param name="Sql">With parameters <c>@name</c>.</param>
/// <param name="Values">Of the parameters.</param>
internal readonly record struct StoreStatement(string Sql, params (string Name, object Value)[] Values)
{
    /// <summary>
    /// A frequent query that reaches all its rows through indexes. Each connection to PostgreSQL keeps it prepared
    /// for good, so its text must be one of a few.
    /// </summary>
    public bool IsLookup { get; init; }

    /// <summary>Makes a command run it.</summary>
    public void Fill(DbCommand command)
    {
        command.CommandText = Sql;
        SqlRows.Bind(command.Parameters, command.CreateParameter, Values!);
    }
}
