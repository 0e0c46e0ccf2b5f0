using System.Data.Common;

namespace ActorCluster.Storage;

/// <summary>An SQL statement with the values of its parameters.</summary>
/// <param name="Sql">The text, in which parameters are written as <c>@name</c>.</param>
/// <param name="Values">The parameters' names and values.</param>
internal readonly record struct StoreStatement(string Sql, params (string Name, object Value)[] Values)
{
    /// <summary>
    /// Whether this is a frequent query that reaches all its rows through indexes. Connections keep such a query
    /// prepared, so its text must be one of a small, fixed set.
    /// </summary>
    public bool IsLookup { get; init; }

    /// <summary>
    /// Whether a lookup must use indexes even if a scan seems cheaper. That is so for a table that is usually empty
    /// but can fill within seconds, and for one in which a single key can have nearly all rows.
    /// </summary>
    public bool ForcesIndex { get; init; }

    /// <summary>Drops a query that still waits for a connection, because its caller has gone.</summary>
    public CancellationToken Abandoned { get; init; }

    /// <summary>
    /// For a frequent statement that is committed with events: the PostgreSQL text in which each parameter is an array.
    /// All such statements of a commit then run as one, before the others. Both databases keep it prepared,
    /// so its text must be one of a small, fixed set.
    /// </summary>
    public string? ForArrays { get; init; }

    /// <summary>
    /// Whether the events that are committed with this statement fail with a conflict unless it changes a row. It needs
    /// <see cref="ForArrays"/>.
    /// </summary>
    public bool MustChangeARow { get; init; }

    /// <summary>Sets a command's text and parameters to this statement.</summary>
    public void Fill(DbCommand command)
    {
        command.CommandText = Sql;
        SqlRows.Bind(command.Parameters, command.CreateParameter, Values!);
    }
}
