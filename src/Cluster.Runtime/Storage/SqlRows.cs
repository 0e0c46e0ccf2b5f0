using System.Data.Common;

namespace ActorCluster.Storage;

/// <summary>
/// Binds parameters and maps rows for all statements, except for the journal's bulk insert, which binds its own arrays.
/// </summary>
internal static class SqlRows
{
    /// <summary>Adds parameters that SQL names as <c>@name</c>; null becomes NULL.</summary>
    public static void Bind(
        DbParameterCollection parameters,
        Func<DbParameter> create,
        ReadOnlySpan<(string Name, object? Value)> values
    )
    {
        foreach (var (name, value) in values)
        {
            var parameter = create();
            parameter.ParameterName = name;
            parameter.Value = value ?? DBNull.Value;
            parameters.Add(parameter);
        }
    }

    public static async Task<List<T>> MapAsync<T>(DbDataReader reader, Func<DbDataReader, T> map)
    {
        var rows = new List<T>();
        while (await reader.ReadAsync().ConfigureAwait(false))
            rows.Add(map(reader));
        return rows;
    }
}
