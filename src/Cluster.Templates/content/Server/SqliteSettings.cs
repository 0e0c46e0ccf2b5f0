using System.Data;
using System.Data.Common;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace Server;

/// <summary>Makes SQLite overwrite a deleted account, and flush commits to the disk on macOS too.</summary>
public sealed class SqliteSettings : DbConnectionInterceptor
{
    public override DbConnection ConnectionCreated(ConnectionCreatedEventData eventData, DbConnection result)
    {
        result.StateChange += (_, change) =>
        {
            if (change.CurrentState != ConnectionState.Open)
                return;
            using var command = result.CreateCommand();
            command.CommandText = "PRAGMA secure_delete = ON; PRAGMA fullfsync = ON";
            command.ExecuteNonQuery();
        };
        return result;
    }
}
