using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace ActorCluster.Storage;

/// <summary>Makes what a connection commits survive a power failure.</summary>
internal static class SqliteDurability
{
    /// <summary>
    /// Enables <c>fullfsync</c>, because on macOS <c>fsync</c> leaves data in the drive's cache. Other systems ignore
    /// the setting. Readers need it too: the last connection that closes moves the write-ahead log into the database
    /// file, and deletes the log.
    /// </summary>
    /// <param name="connection">An open connection without a transaction.</param>
    public static void Apply(SqliteConnection connection) =>
        SqliteException.ThrowExceptionForRC(
            raw.sqlite3_exec(connection.Handle, "PRAGMA fullfsync=ON"),
            connection.Handle
        );
}
