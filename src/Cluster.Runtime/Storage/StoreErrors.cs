using System.Data.Common;
using System.Net.Sockets;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Storage;

/// <summary>Tells errors of the database that pass from those that a retry does not change.</summary>
internal static class StoreErrors
{
    private const int SqliteBusy = 5;
    private const int SqliteLocked = 6;
    private const int SqliteCorrupt = 11;
    private const int SqliteNotADatabase = 26;

    /// <summary>One of the ways in which drivers, sockets and files report a failure.</summary>
    public static bool IsOfTheStore(Exception cause) =>
        cause
            is DbException
                or IOException
                or UnauthorizedAccessException
                or TimeoutException
                or InvalidOperationException
                or SocketException;

    /// <summary>
    /// Whether it looks like a database that is down, unreachable or overloaded, rather than one that rejects a statement.
    /// </summary>
    public static bool IsOutage(Exception cause) => Find(cause, error => error
                is DbException { IsTransient: true }
                    or TimeoutException
                    or OperationCanceledException
                    or SocketException
                    or SqliteException { SqliteErrorCode: SqliteBusy or SqliteLocked }
                    or NpgsqlException
                    and not PostgresException
                    or PostgresException
                    {
                        SqlState: PostgresErrorCodes.ReadOnlySqlTransaction or PostgresErrorCodes.QueryCanceled
                    }
                    // Drivers report a broken connection by this type too, and so does a bug of ours.
                    or InvalidOperationException { Source: "Npgsql" or "Microsoft.Data.Sqlite" }) is not null;

    /// <summary>The driver's error, if there is one among the causes.</summary>
    public static Exception? DriverErrorIn(Exception cause) => Find(cause, error => error is DbException);

    /// <summary>The driver's error if stored data is damaged; else null.</summary>
    public static Exception? DamageIn(Exception? cause) =>
        Find(cause, error =>
            error
                is SqliteException { SqliteErrorCode: SqliteCorrupt or SqliteNotADatabase }
                    or PostgresException
                    {
                        SqlState: PostgresErrorCodes.DataCorrupted or PostgresErrorCodes.IndexCorrupted
                    }
        );

    /// <summary>The database's encoding cannot hold a text of the statement.</summary>
    public static bool IsUnfitText(Exception? cause) =>
        Find(cause, error => error is PostgresException { SqlState: PostgresErrorCodes.UntranslatableCharacter })
            is not null;

    /// <summary>For the user: why the same call will never succeed. Null if a retry may.</summary>
    public static string? Permanent(Exception? cause) =>
        DamageIn(cause) is not null ? "The database is damaged here. An operator must restore a backup."
        : IsUnfitText(cause)
            ? "The database's encoding cannot hold this name or text. Use other characters, or have the database converted to UTF8."
        : null;

    /// <summary>A sentence to append to a failure's text, which may come from another node; empty if there is no advice.</summary>
    public static string AdviceOn(string failure) =>
        failure.Contains("database is locked", StringComparison.Ordinal)
            ? " Another connection holds the SQLite file's write lock. If that is a transaction of the application, commit it before this call."
            : "";

    /// <summary>The driver's own words, without the details that may quote stored values.</summary>
    public static string Describe(Exception cause) =>
        (cause is PostgresException server ? server.MessageText : WithCauses(cause)).TrimEnd('.');

    /// <summary>The message, followed by those of the inner errors: Npgsql says only "Failed to connect", and leaves the reason to them.</summary>
    public static string WithCauses(Exception cause)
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

    /// <summary>Akka's journal wraps what the driver throws.</summary>
    private static Exception? Find(Exception? cause, Func<Exception, bool> fits) =>
        cause is null || fits(cause) ? cause : Find(cause.InnerException, fits);
}
