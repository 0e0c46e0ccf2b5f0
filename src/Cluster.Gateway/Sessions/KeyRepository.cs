using System.Xml.Linq;
using ActorCluster.Storage;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Microsoft.AspNetCore.DataProtection.XmlEncryption;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Gateway;

/// <summary>The keys of cookies and bearer tokens and their revocations, encrypted in the cluster's database.</summary>
/// <remarks>
/// Rows are numbered without gaps, so the last number tells whether anything was added. The framework's calls block, as it
/// demands, and throw <see cref="IOException"/> if the database is unavailable.
/// </remarks>
internal sealed class KeyRepository(Func<StoreAddress> store, string table, Lazy<SecretBox> box) : IXmlRepository
{
    /// <summary>A write is repeated only when another one has succeeded.</summary>
    public const int AttemptsMax = 100;

    /// <summary>The framework's interfaces have no parameter that could carry this from <see cref="TryStoreAfter"/>.</summary>
    [ThreadStatic]
    private static long? s_onlyAfter;

    private StoreReader? _reader;

    /// <inheritdoc cref="Membership.INodeView.NotStarted" />
    public Func<string?> NotStarted { get; init; } = static () => null;

    public void UseIn(KeyManagementOptions keys)
    {
        keys.XmlRepository = this;
        keys.XmlEncryptor = new NullXmlEncryptor(); // This class encrypts.
    }

    public IReadOnlyCollection<XElement> GetAllElements() =>
        Run(
            async (db, name) =>
            {
                var elements = new List<XElement>();
                // Newest first, so that a rotation of the secret that is interrupted never keeps a key and loses its revocation.
                var rows = await db.ReadAsync(
                        row => (row.GetInt64(0), row.GetString(1)),
                        $"SELECT number, data FROM {name} ORDER BY number DESC"
                    )
                    .ConfigureAwait(false);
                foreach (var (number, data) in rows)
                {
                    if (box.Value.Open(data) is not { } opened)
                        continue; // Of a secret that is gone: its cookies are, too.
                    elements.Insert(0, XElement.Parse(opened.Text));
                    if (opened.IsCurrent)
                        continue;
                    await db.RunAsync(
                            $"UPDATE {name} SET data = @data WHERE number = @number",
                            ("number", number),
                            ("data", box.Value.Close(opened.Text))
                        )
                        .ConfigureAwait(false);
                }
                return elements;
            }
        );

    /// <summary>Stores a key or a revocation, or throws.</summary>
    public void StoreElement(XElement element, string friendlyName)
    {
        if (KeyRules.Fault(element, DateTimeOffset.UtcNow) is { } fault)
            throw new InvalidOperationException(fault);
        var onlyAfter = s_onlyAfter;
        var data = box.Value.Close(element.ToString(SaveOptions.DisableFormatting));
        var isStored = Run(
            async (db, name) =>
            {
                for (var attempt = 0; attempt < (onlyAfter is null ? AttemptsMax : 1); attempt++)
                {
                    // Under a server's stricter default isolation, a taken number would be an error.
                    await using var transaction = await db.BeginAsync().ConfigureAwait(false);
                    var last = onlyAfter ?? await db.CountAsync(LastNumberIn(name)).ConfigureAwait(false);
                    var added = await db.RunAsync(
                            $"INSERT INTO {name} VALUES(@number, @data) ON CONFLICT DO NOTHING",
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

    /// <summary>Creates a key, unless anything was stored after the row <paramref name="last"/>; then it returns null.</summary>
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

    /// <summary>The number of the newest row; 0 if there is none.</summary>
    /// <exception cref="IOException">The database is unavailable.</exception>
    public Task<long> LastNumberAsync() =>
        GuardAsync(async () =>
        {
            var reader = _reader ??= new StoreReader(store(), connectionsMax: 1);
            return (
                await reader
                    .ReadAsync(new StoreStatement(LastNumberIn(store().Table(table))), row => row.GetInt64(0))
                    .ConfigureAwait(false)
            )[0];
        });

    /// <inheritdoc cref="LastNumberAsync" />
    public long LastNumber() => LastNumberAsync().GetAwaiter().GetResult();

    private static string LastNumberIn(string name) => $"SELECT coalesce(max(number), 0) FROM {name}";

    private async Task<T> GuardAsync<T>(Func<Task<T>> work)
    {
        try
        {
            return await work().ConfigureAwait(false);
        }
        catch (Exception cause) when (StoreErrors.IsOfTheStore(cause))
        {
            throw new IOException(
                NotStarted() is { } advice ? $"The keys are in the cluster's database. {advice}" : cause.Message,
                cause
            );
        }
    }

    private T Run<T>(Func<StoreSession, string, Task<T>> work) =>
        GuardAsync(async () =>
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
