using System.Reflection;
using System.Runtime.Versioning;
using ActorCluster.Lifecycle;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Tests.Storage;

public sealed class SqliteFileTests : IDisposable
{
    private const string FullSync = "SELECT * FROM pragma_fullfsync";

    private readonly TestStore _store = new();

    public void Dispose() => _store.Dispose();

    [Fact]
    public async Task Every_kind_of_connection_flushes_the_drive_of_a_Mac()
    {
        using (var writer = new SqliteWriter(_store.Address))
            await writer.WriteAsync(new StatementWork([new($"CREATE TABLE seen AS {FullSync}")], default));
        await using var session = await _store.Address.OpenAsync(SessionKind.ShortStatements);
        await using var journal = new SqliteConnection($"Data Source={_store.File};Pooling=false");
        journal.Open();
        new SqliteConnections().ConnectionOpened(default, journal);

        Assert.Equal(1, await session.CountAsync("SELECT * FROM seen"));
        Assert.Equal(1, await session.CountAsync(FullSync));
        Assert.Equal(1, await StoreSession.On(journal).CountAsync(FullSync));
        Assert.Equal([1], await new StoreReader(_store.Address).ReadAsync(new(FullSync), row => row.GetInt32(0)));
    }

    /// <summary>
    /// A call that is added here must have fixed arguments only, and must exist on macOS or be avoided there.
    /// </summary>
    [Fact]
    public void No_native_call_has_a_variadic_argument() =>
        Assert.Equal(
            ["flock(file, operation)", "open(path, flags)", "open(path, flags)"],
            PackageVersions
                .Installed.SelectMany(package => package.GetTypes())
                .SelectMany(type => type.GetMethods(BindingFlags.Static | BindingFlags.Public | BindingFlags.NonPublic))
                .Where(method => method.Attributes.HasFlag(MethodAttributes.PinvokeImpl))
                .Select(method =>
                    $"{method.Name}({string.Join(", ", method.GetParameters().Select(parameter => parameter.Name))})"
                )
                .Order()
        );

    [Fact]
    public async Task A_turnstile_can_be_opened_while_it_is_held_and_then_waits()
    {
        using var first = new WriteTurnstile(_store.Turnstile);
        first.Enter();
        using var second = new WriteTurnstile(_store.Turnstile);

        var entered = Task.Factory.StartNew(
            second.Enter,
            default,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );

        // On Unix this is the same flock that every released version takes.
        Assert.Throws<IOException>(() =>
            File.Open(_store.Turnstile, FileMode.Open, FileAccess.ReadWrite, FileShare.None)
        );
        Assert.False(entered.IsCompleted);
        first.Leave();
        await entered.WaitAsync(TestCluster.DefaultTimeout);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    [UnsupportedOSPlatform("windows")]
    public void A_turnstile_that_its_owner_cannot_open_is_repaired()
    {
        File.WriteAllText(_store.Turnstile, "");
        File.SetUnixFileMode(_store.Turnstile, UnixFileMode.GroupRead);

        using var turnstile = new WriteTurnstile(_store.Turnstile);

        Assert.True(File.GetUnixFileMode(_store.Turnstile).HasFlag(UnixFileMode.UserRead | UnixFileMode.UserWrite));
    }
}
