using System.Xml.Linq;
using ActorCluster.Storage;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Microsoft.AspNetCore.DataProtection.XmlEncryption;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Gateway;

/// <summary>
/// Stores the ASP.NET Core Data Protection keys and their revocations, encrypted, in the cluster's database. These keys
/// protect cookies and bearer tokens.
/// </summary>
/// <remarks>
/// Rows are numbered without gaps, so the last number shows whether anything was added. The methods of
/// <see cref="IXmlRepository"/> block, because that interface is synchronous, and throw <see cref="IOException"/> if
/// the database is unavailable.
/// </remarks>
internal sealed class KeyRepository(Func<StoreAddress> store, string table, Lazy<SecretBox> box) : IXmlRepository
{
    /// <summary>
    /// The maximum number of attempts of a write. A write is retried only when a concurrent write has taken its row
    /// number.
    /// </summary>
    public const int AttemptsMax = 100;

    /// <summary>
    /// The row that the new row must directly follow; null for any. It is thread-static because the framework's
    /// interfaces have no parameter to pass it from <see cref="TryStoreAfter"/> to <see cref="StoreElement"/>.
    /// </summary>
    [ThreadStatic]
    private static long? s_onlyAfter;

    private StoreReader? _reader;

    /// <inheritdoc cref="Membership.INodeView.NotStarted" />
    public Func<string?> NotStarted { get; init; } = static () => null;

    public void UseIn(KeyManagementOptions keys)
    {
        keys.XmlRepository = this;
        keys.XmlEncryptor = new NullXmlEncryptor(); // This class encrypts the elements itself.
    }

    public IReadOnlyCollection<XElement> GetAllElements() =>
        RunBlocking(
            async (db, tableName) =>
            {
                var elements = new List<XElement>();
                // Rows that were encrypted with an older secret are re-encrypted below, newest first. A key's
                // revocation is newer than the key, so it is re-encrypted first. Otherwise an interrupted pass could
                // leave a key that the new secret can read with a revocation that it cannot, and the key would be valid
                // again once the old secret is removed.
                var rows = await db.ReadAsync(
                        row => (row.GetInt64(0), row.GetString(1)),
                        $"SELECT number, data FROM {tableName} ORDER BY number DESC"
                    )
                    .ConfigureAwait(false);
                foreach (var (number, data) in rows)
                {
                    // Skip a row that was encrypted with a retired secret. The cookies of its key are no longer valid.
                    if (box.Value.Decrypt(data) is not { } decrypted)
                        continue;
                    elements.Insert(0, XElement.Parse(decrypted.Text));
                    if (decrypted.IsCurrent)
                        continue;
                    await db.RunAsync(
                            $"UPDATE {tableName} SET data = @data WHERE number = @number",
                            ("number", number),
                            ("data", box.Value.Encrypt(decrypted.Text))
                        )
                        .ConfigureAwait(false);
                }
                return elements;
            }
        );

    /// <summary>Stores a key or a revocation, or throws.</summary>
    public void StoreElement(XElement element, string friendlyName)
    {
        if (KeyRules.Validate(element, DateTimeOffset.UtcNow) is { } error)
            throw new InvalidOperationException(error);
        var onlyAfter = s_onlyAfter;
        var data = box.Value.Encrypt(element.ToString(SaveOptions.DisableFormatting));
        var isStored = RunBlocking(
            async (db, tableName) =>
            {
                for (var attempt = 0; attempt < (onlyAfter is null ? AttemptsMax : 1); attempt++)
                {
                    // The explicit transaction sets the isolation level. If the server's default level is stricter, a
                    // row number that a concurrent write has taken would cause an error instead of inserting nothing.
                    await using var transaction = await db.BeginAsync().ConfigureAwait(false);
                    var last = onlyAfter ?? await db.CountAsync(LastNumberQuery(tableName)).ConfigureAwait(false);
                    var added = await db.RunAsync(
                            $"INSERT INTO {tableName}(number, data) VALUES(@number, @data) ON CONFLICT DO NOTHING",
                            ("number", last + 1),
                            ("data", data)
                        )
                        .ConfigureAwait(false);
                    await transaction.CommitAsync().ConfigureAwait(false);
                    if (added == 1)
                        return true;
                }
                return false;
            }
        );
        if (!isStored)
            throw new NumberTakenException(
                $"{friendlyName} was not stored, because other nodes were writing keys. Try again."
            );
    }

    /// <summary>
    /// Calls <paramref name="create"/>, which must store a key through <see cref="StoreElement"/> on this thread.
    /// Returns null, and stores nothing, if any row was added after the row numbered <paramref name="last"/>.
    /// </summary>
    public static IKey? TryStoreAfter(long last, Func<IKey> create)
    {
        s_onlyAfter = last;
        try
        {
            return create();
        }
        catch (NumberTakenException)
        {
            return null;
        }
        finally
        {
            s_onlyAfter = null;
        }
    }

    /// <summary>Returns the number of the newest row; 0 if there is none.</summary>
    /// <exception cref="IOException">The database is unavailable.</exception>
    public Task<long> LastNumberAsync() =>
        TranslateErrorsAsync(async () =>
        {
            var reader = _reader ??= new StoreReader(store(), connectionsMax: 1);
            return (
                await reader
                    .ReadAsync(new StoreStatement(LastNumberQuery(store().Table(table))), row => row.GetInt64(0))
                    .ConfigureAwait(false)
            )[0];
        });

    /// <inheritdoc cref="LastNumberAsync" />
    public long LastNumber() => LastNumberAsync().GetAwaiter().GetResult();

    private static string LastNumberQuery(string tableName) => $"SELECT coalesce(max(number), 0) FROM {tableName}";

    private async Task<T> TranslateErrorsAsync<T>(Func<Task<T>> work)
    {
        try
        {
            return await work().ConfigureAwait(false);
        }
        catch (Exception cause) when (StoreErrors.IsDatabaseFailure(cause))
        {
            throw new IOException(
                NotStarted() is { } advice ? $"The keys are in the cluster's database. {advice}" : cause.Message,
                cause
            );
        }
    }

    private T RunBlocking<T>(Func<StoreSession, string, Task<T>> work) =>
        TranslateErrorsAsync(async () =>
            {
                await using var db = await store()
                    .OpenAsync(SessionKind.Writer, SqliteOpenMode.ReadWrite)
                    .ConfigureAwait(false);
                return await work(db, store().Table(table)).ConfigureAwait(false);
            })
            .GetAwaiter()
            .GetResult();

    private sealed class NumberTakenException(string message) : IOException(message);
}
