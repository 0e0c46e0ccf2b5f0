using System.Security.Cryptography;
using System.Xml.Linq;
using ActorCluster.Admin;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

public sealed class SqliteKeyRevocationTests : KeyRevocationTests
{
    private readonly TempFolder _folder = new();

    internal override StoreAddress Store => field ??= StoreLocation.ForSqliteFile(_folder.At("cluster.db"));

    [Fact]
    public async Task A_whole_node_that_has_just_started_revokes_the_tokens_of_another()
    {
        await using var ann = await RealNode.StartAsync(_folder, "ann", after: services =>
            services.AddDataProtection().PersistKeysToCluster()
        );
        var tokens = ann.Get<IDataProtectionProvider>().CreateProtector("tokens");
        var token = tokens.Protect("eve");
        await using var bob = await RealNode.StartAsync(_folder, "bob", after: services =>
            services.AddDataProtection().PersistKeysToCluster()
        );

        bob.Get<IKeyManager>().RevokeAllKeys(DateTimeOffset.UtcNow);

        await Eventually.IsAsync("ann rejects the token", () => !Accepts(tokens, token), () => "it is accepted");
        Assert.Equal(
            "kim",
            bob.Get<IDataProtectionProvider>().CreateProtector("tokens").Unprotect(tokens.Protect("kim"))
        );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public void Only_the_first_token_with_an_unknown_key_waits_for_a_silent_database()
    {
        var answers = Task.CompletedTask;
        var silence = new TaskCompletionSource();
        var tokens = Node(Store with { BeforeAccess = () => answers }).Tokens;
        tokens.Protect("eve");
        var foreign = new EphemeralDataProtectionProvider().CreateProtector("tokens").Protect("kim");
        answers = silence.Task;
        Assert.False(Accepts(tokens, foreign));

        var watch = System.Diagnostics.Stopwatch.StartNew();
        Assert.False(Accepts(tokens, foreign));

        Assert.InRange(watch.Elapsed.TotalSeconds, 0, 2);
        silence.SetResult();
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    public async Task A_node_has_stopped_only_when_its_query_for_keys_has_ended()
    {
        Func<Task> reach = () => Task.CompletedTask;
        TaskCompletionSource asked = new(),
            answered = new();
        Node(Store with { BeforeAccess = () => reach() }).Tokens.Protect("eve");
        reach = () =>
        {
            asked.TrySetResult();
            return answered.Task;
        };
        await asked.Task;

        var stopped = base.DisposeAsync().AsTask();

        Assert.False(stopped.IsCompleted);
        answered.SetResult();
        await stopped;
    }

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        using (var pooled = new SqliteConnection(Store.ConnectionString))
            SqliteConnection.ClearPool(pooled);
        _folder.Dispose();
    }
}

[Trait("Needs", "postgres")]
public sealed class PostgresKeyRevocationTests(PostgresServer server)
    : KeyRevocationTests,
        IClassFixture<PostgresServer>
{
    internal override StoreAddress Store =>
        field ??= server.Store(PostgresServer.NewSchema(), @"Options=-c default_transaction_isolation=serializable");
}

/// <summary>A node here is what Data Protection has of one: its services, on the shared table.</summary>
public abstract class KeyRevocationTests : IAsyncLifetime
{
    private static readonly SecretBox s_box = new("only for tests", "keys");

    private readonly List<ServiceProvider> _nodes = [];

    internal abstract StoreAddress Store { get; }

    private string Table => Store.Table(AdminFeature.KeyTable);

    [Fact]
    public void A_key_that_is_revoked_after_a_new_one_was_created_is_rejected_at_once()
    {
        var (keys, tokens) = Node();
        var token = tokens.Protect("eve");
        var old = Assert.Single(keys.GetAllKeys());

        var created = keys.CreateNewKey(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(30));
        keys.RevokeKey(old.KeyId);

        Assert.False(Accepts(tokens, token));
        Assert.Equal(
            [(old.KeyId, true), (created.KeyId, false)],
            keys.GetAllKeys().Select(key => (key.KeyId, key.IsRevoked))
        );
    }

    [Fact]
    public async Task Nothing_is_lost_when_nodes_create_and_revoke_keys_at_the_same_time()
    {
        var managers = Enumerable.Range(0, 4).Select(_ => Node().Keys).ToList();

        var made = await TogetherAsync(managers, keys =>
        {
            var own = Enumerable
                .Range(0, 3)
                .Select(_ => keys.CreateNewKey(DateTimeOffset.UtcNow, DateTimeOffset.UtcNow.AddDays(30)).KeyId)
                .ToList();
            own.ForEach(id => keys.RevokeKey(id));
            return own;
        });

        Assert.Equal(
            made.SelectMany(own => own).Order(),
            Node().Keys.GetAllKeys().Where(key => key.IsRevoked).Select(key => key.KeyId).Order()
        );
    }

    [Fact]
    public async Task Nodes_that_need_a_key_at_the_same_time_agree_on_one()
    {
        var protectors = Enumerable.Range(0, 4).Select(_ => Node().Tokens).ToList();

        var tokens = await TogetherAsync(protectors, protector => protector.Protect("eve"));

        Assert.Single(Node().Keys.GetAllKeys());
        Assert.All(protectors, protector => Assert.All(tokens, token => Assert.True(Accepts(protector, token))));
    }

    [Fact]
    public async Task A_revocation_reaches_the_other_nodes_which_accept_the_next_key_at_once()
    {
        var (ann, bob, carl) = (Node(), Node(), Node());
        var token = ann.Tokens.Protect("eve");
        Assert.True(Accepts(bob.Tokens, token));
        Assert.True(Accepts(carl.Tokens, token));

        ann.Keys.RevokeAllKeys(DateTimeOffset.UtcNow);

        Assert.True(Accepts(bob.Tokens, ann.Tokens.Protect("kim")));
        await Eventually.IsAsync("carl rejects the token", () => !Accepts(carl.Tokens, token), () => "it is accepted");
        Assert.Equal([true, false], carl.Keys.GetAllKeys().Select(key => key.IsRevoked));
    }

    [Fact]
    public async Task Rows_are_written_and_read_as_0_2_1_does()
    {
        var (keys, tokens) = Node();
        var token = tokens.Protect("eve");
        await using var db = await Store.OpenAsync(SessionKind.Writer);
        var revocation =
            $"""<revocation version="1"><revocationDate>{DateTimeOffset.UtcNow:o}</revocationDate><key id="*" /></revocation>""";

        await db.RunAsync(
            $"INSERT INTO {Table} VALUES(2, @data) ON CONFLICT DO NOTHING",
            ("data", s_box.Encrypt(revocation))
        );

        await Eventually.IsAsync("the token is rejected", () => !Accepts(tokens, token), () => "it is accepted");
        keys.RevokeKey(keys.GetAllKeys().First().KeyId);
        var rows = await db.ReadAsync(
            row => (row.GetInt64(0), row.GetString(1)),
            $"SELECT number, data FROM {Table} ORDER BY number LIMIT 4"
        );
        Assert.Equal(
            ["1 key", "2 revocation", "3 key", "4 revocation"],
            rows.Select(row => $"{row.Item1} {XElement.Parse(s_box.Decrypt(row.Item2)!.Value.Text).Name}")
        );
    }

    [Fact]
    public async Task Without_the_database_a_revocation_throws_and_tokens_stay_valid()
    {
        var (keys, tokens) = Node();
        var token = tokens.Protect("eve");
        var foreign = new EphemeralDataProtectionProvider().CreateProtector("tokens").Protect("kim");
        await using (var db = await Store.OpenAsync(SessionKind.Writer))
            await db.RunAsync($"ALTER TABLE {Table} RENAME TO away");

        Assert.Throws<IOException>(() => keys.RevokeAllKeys(DateTimeOffset.UtcNow));

        Assert.False(Accepts(tokens, foreign));
        Assert.True(Accepts(tokens, token));
    }

    [Fact]
    public void A_revocation_from_a_clock_that_is_ahead_creates_no_keys_that_are_already_revoked()
    {
        var (keys, tokens) = Node();
        var token = tokens.Protect("eve");

        keys.RevokeAllKeys(DateTimeOffset.UtcNow.AddMinutes(4));

        Assert.False(Accepts(tokens, token));
        var failure = Assert.Throws<CryptographicException>(() => tokens.Protect("kim"));
        Assert.Contains("All keys are revoked until", failure.GetBaseException().Message, StringComparison.Ordinal);
        Assert.Single(keys.GetAllKeys());
    }

    [Fact]
    public void A_revocation_date_far_ahead_is_rejected()
    {
        var (keys, tokens) = Node();
        var token = tokens.Protect("eve");

        var failure = Assert.Throws<InvalidOperationException>(() => keys.RevokeAllKeys(DateTimeOffset.MaxValue));

        Assert.Contains("Pass DateTimeOffset.UtcNow", failure.Message, StringComparison.Ordinal);
        Assert.True(Accepts(tokens, token));
    }

    [Fact]
    public void A_revoked_key_that_was_about_to_become_active_is_replaced_only_once()
    {
        var (keys, tokens) = Node();
        keys.RevokeKey(keys.CreateNewKey(DateTimeOffset.UtcNow.AddMinutes(3), DateTimeOffset.UtcNow.AddDays(30)).KeyId);

        var token = tokens.Protect("eve");

        Assert.True(Accepts(Node().Tokens, token));
        Assert.Equal([true, false], keys.GetAllKeys().Select(key => key.IsRevoked));
    }

    [Fact]
    public void A_key_that_expires_soon_gets_one_successor()
    {
        var (keys, tokens) = Node();
        var expires = DateTimeOffset.UtcNow.AddDays(1);
        keys.CreateNewKey(DateTimeOffset.UtcNow.AddDays(-89), expires);

        Assert.True(Accepts(Node().Tokens, tokens.Protect("eve")));

        Assert.Equal(expires, Assert.Single(keys.GetAllKeys().Skip(1)).ActivationDate);
    }

    public async ValueTask InitializeAsync()
    {
        await using var db = await Store.OpenAsync(SessionKind.Writer);
        if (!Store.IsPostgres)
            await db.RunAsync("PRAGMA journal_mode = WAL");
        await db.RunAsync($"CREATE TABLE {Table}(number BIGINT PRIMARY KEY, data TEXT NOT NULL)");
    }

    public virtual async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        foreach (var node in _nodes)
            await node.DisposeAsync();
    }

    protected static bool Accepts(IDataProtector tokens, string token)
    {
        try
        {
            return tokens.Unprotect(token).Length > 0;
        }
        catch (CryptographicException)
        {
            return false;
        }
    }

    /// <summary>Each on a thread of its own, since the calls block.</summary>
    private static async Task<TResult[]> TogetherAsync<T, TResult>(List<T> nodes, Func<T, TResult> call)
    {
        using var start = new Barrier(nodes.Count);
        return await Task.WhenAll(
            nodes.Select(node =>
                Task.Factory.StartNew(
                    () =>
                    {
                        start.SignalAndWait();
                        return call(node);
                    },
                    CancellationToken.None,
                    TaskCreationOptions.LongRunning,
                    TaskScheduler.Default
                )
            )
        );
    }

    private protected (IKeyManager Keys, IDataProtector Tokens) Node(StoreAddress? store = null)
    {
        var services = new ServiceCollection();
        services.AddDataProtection().SetApplicationName("tests");
        services.Configure<KeyManagementOptions>(
            new KeyRepository(() => store ?? Store, AdminFeature.KeyTable, new(s_box)).UseIn
        );
        SharedKeyRing.AddTo(services);
        var node = services.BuildServiceProvider();
        _nodes.Add(node);
        return (
            node.GetRequiredService<IKeyManager>(),
            node.GetRequiredService<IDataProtectionProvider>().CreateProtector("tokens")
        );
    }
}
