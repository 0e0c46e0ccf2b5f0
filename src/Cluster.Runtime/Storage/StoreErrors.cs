using System.Data.Common;
using System.Net.Sockets;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>
/// Classifies and describes database errors, and distinguishes transient ones from those that a retry cannot fix.
/// </summary>
internal static class StoreErrors
{
    private const int SqliteBusy = 5;
    private const int SqliteLocked = 6;
    private const int SqliteCorrupt = 11;
    private const int SqliteNotADatabase = 26;

    /// <summary>
    /// Whether the exception has one of the types by which drivers, sockets and files report a failure.
    /// </summary>
    public static bool IsDatabaseFailure(Exception cause) =>
        cause
            is DbException
                or IOException
                or UnauthorizedAccessException
                or TimeoutException
                or InvalidOperationException
                or SocketException;

    /// <summary>
    /// Whether the error indicates a database that is down, unreachable or overloaded, rather than one that rejects a
    /// statement.
    /// </summary>
    public static bool IsOutage(Exception cause) => Find(cause, IndicatesOutage) is not null;

    /// <summary>Returns the driver's exception among an exception and its inner ones; null if there is none.</summary>
    public static Exception? DriverErrorIn(Exception cause) => Find(cause, error => error is DbException);

    /// <summary>Returns the driver's exception if it reports damaged data; otherwise null.</summary>
    public static Exception? DamageIn(Exception? cause) =>
        Find(cause, error =>
            error
                is SqliteException { SqliteErrorCode: SqliteCorrupt or SqliteNotADatabase }
                    or PostgresException
                    {
                        SqlState: PostgresErrorCodes.DataCorrupted or PostgresErrorCodes.IndexCorrupted
                    }
        );

    /// <summary>Whether the statement failed because the database's encoding cannot hold one of its texts.</summary>
    public static bool IsEncodingError(Exception? cause) =>
        Find(cause, error => error is PostgresException { SqlState: PostgresErrorCodes.UntranslatableCharacter })
            is not null;

    /// <summary>Explains to the user why the same call will never succeed; null if a retry may succeed.</summary>
    public static string? DescribePermanent(Exception? cause)
    {
        if (DamageIn(cause) is not null)
            return "The database is damaged where this data is stored. An operator must restore a backup.";
        return IsEncodingError(cause)
            ? "The database's encoding cannot hold this name or text. "
                + "Use other characters, or have the database converted to UTF8."
            : null;
    }

    /// <summary>
    /// Returns a sentence of advice to append to a failure's text; empty if there is none. It examines the text instead
    /// of an exception, because the failure may come from another node.
    /// </summary>
    public static string AdviceOn(string failure) =>
        failure.Contains("database is locked", StringComparison.Ordinal)
            ? " Another connection holds the SQLite file's write lock. "
                + "If that is a transaction of the application, commit it before this call."
            : "";

    /// <summary>Returns the driver's message, without the details that may quote stored values.</summary>
    public static string Describe(Exception cause) =>
        (cause is PostgresException server ? server.MessageText : DescribeWithCauses(cause)).TrimEnd('.');

    /// <summary>
    /// Returns the exception's message, followed by those of its inner exceptions. Npgsql says only "Failed to
    /// connect", and leaves the reason to them.
    /// </summary>
    public static string DescribeWithCauses(Exception cause)
    {
        var text = cause.Message;
        for (var inner = cause.InnerException; inner is not null; inner = inner.InnerException)
        {
            if (inner.Message.Contains(inner.GetType().FullName!, StringComparison.Ordinal))
                continue; // It has no message of its own.
            if (!text.Contains(inner.Message.TrimEnd('.'), StringComparison.Ordinal))
                text = $"{text.TrimEnd('.')}: {inner.Message}";
        }
        return text;
    }

    private static bool IndicatesOutage(Exception error) =>
        error switch
        {
            DbException { IsTransient: true } or TimeoutException or OperationCanceledException or SocketException =>
                true,
            SqliteException sqlite => sqlite.SqliteErrorCode is SqliteBusy or SqliteLocked,
            PostgresException server => server.SqlState
                is PostgresErrorCodes.ReadOnlySqlTransaction
                    or PostgresErrorCodes.QueryCanceled,
            NpgsqlException => true,
            // Drivers also report a broken connection by this exception type. Its Source property tells that apart from
            // a bug in this code.
            InvalidOperationException { Source: "Npgsql" or "Microsoft.Data.Sqlite" } => true,
            _ => false,
        };

    /// <summary>
    /// Searches an exception and its inner ones, because Akka's journal wraps what the driver throws.
    /// </summary>
    private static Exception? Find(Exception? cause, Func<Exception, bool> matches) =>
        cause is null || matches(cause) ? cause : Find(cause.InnerException, matches);
}
