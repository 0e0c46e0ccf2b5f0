using System.Xml.Linq;
using ActorCluster.Storage;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.DataProtection.Repositories;
using Microsoft.AspNetCore.DataProtection.XmlEncryption;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway;

/// <summary>The keys of cookies and bearer tokens, encrypted in the cluster's database, so that each node accepts those of all.</summary>
/// <remarks>Its calls block, as the framework demands, and throw <see cref="IOException"/> if the database is unavailable.</remarks>
internal sealed class KeyRepository(Func<StoreAddress> store, string table, Lazy<SecretBox> box) : IXmlRepository
{
    private long _last;

    /// <summary>The framework would read the keys at the start, when the database may not be there yet. The first request does as well.</summary>
    public static void ReadOnFirstUse(IServiceCollection services)
    {
        if (services.FirstOrDefault(service => !service.IsKeyedService && service.ImplementationType?.Name == "DataProtectionHostedService") is { } early)
            services.Remove(early);
    }

    public void UseIn(KeyManagementOptions keys)
    {
        keys.XmlRepository = this;
        keys.XmlEncryptor = new NullXmlEncryptor(); // This class encrypts.
    }

    public IReadOnlyCollection<XElement> GetAllElements() => Run(async (db, name) =>
    {
        var keys = new List<XElement>();
        var rows = await db.ReadAsync(row => (row.GetInt64(0), row.GetString(1)), $"SELECT number, data FROM {name} ORDER BY number").ConfigureAwait(false);
        foreach (var (number, data) in rows)
        {
            Volatile.Write(ref _last, number);
            if (box.Value.Open(data) is not { } key) continue; // Of a secret that is gone: its cookies are, too.
            keys.Add(XElement.Parse(key.Text));
            if (key.IsCurrent) continue;
            await db.RunAsync($"UPDATE {name} SET data = @data WHERE number = @number", ("number", number), ("data", box.Value.Close(key.Text)))
                .ConfigureAwait(false);
        }
        return keys;
    });

    /// <remarks>
    /// If another node has stored a key since they were read, that key counts and this one is dropped. The framework reads again after this,
    /// and would otherwise use a key for a day that the other node does not know.
    /// </remarks>
    public void StoreElement(XElement element, string friendlyName) => Run((db, name) => db.RunAsync(
        $"INSERT INTO {name} VALUES(@number, @data) ON CONFLICT DO NOTHING",
        ("number", Volatile.Read(ref _last) + 1), ("data", box.Value.Close(element.ToString(SaveOptions.DisableFormatting)))));

    private T Run<T>(Func<StoreSession, string, Task<T>> work)
    {
        try
        {
            return RunAsync().GetAwaiter().GetResult();
        }
        catch (Exception cause) when (StoreErrors.IsOfTheStore(cause))
        {
            throw new IOException(cause.Message, cause);
        }

        async Task<T> RunAsync()
        {
            await using var db = await store().OpenAsync(SessionKind.Writer, SqliteOpenMode.ReadWrite).ConfigureAwait(false);
            return await work(db, store().Table(table)).ConfigureAwait(false);
        }
    }
}
