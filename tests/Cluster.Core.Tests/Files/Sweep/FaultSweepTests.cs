using Xunit.Abstractions;

namespace ActorCluster.Tests.Files.Sweep;

/// <summary>
/// The quick part of the <see cref="FaultSweep"/>: a sample of the operations, with SQLite and a folder.
/// </summary>
public sealed class QuickSweepTests(ITestOutputHelper output)
{
    [Theory]
    [MemberData(nameof(FaultSweep.Commands), MemberType = typeof(FaultSweep))]
    public async Task No_fault_loses_a_file_leaves_an_erased_one_or_passes_for_success(string command)
    {
        await using var sweep = new FaultSweep(output, postgres: null, s3: null);
        await sweep.RunAsync(command, pointsMax: 2);
    }
}

/// <summary>Each operation, with both databases and both stores.</summary>
[Trait(Needs.Name, Needs.Program)]
[Trait("Duration", "long")]
public abstract class WholeSweepTests(
    S3StoreTests.Servers servers,
    ITestOutputHelper output,
    bool onPostgres,
    bool withS3
) : IClassFixture<S3StoreTests.Servers>
{
    [Theory]
    [MemberData(nameof(FaultSweep.Commands), MemberType = typeof(FaultSweep))]
    public async Task No_fault_loses_a_file_leaves_an_erased_one_or_passes_for_success(string command)
    {
        await using var sweep = new FaultSweep(
            output,
            onPostgres ? servers.Postgres : null,
            withS3 ? servers.S3 : null
        );
        await sweep.RunAsync(command);
    }
}

public sealed class SqliteFolderSweepTests(S3StoreTests.Servers servers, ITestOutputHelper output)
    : WholeSweepTests(servers, output, onPostgres: false, withS3: false);

public sealed class SqliteS3SweepTests(S3StoreTests.Servers servers, ITestOutputHelper output)
    : WholeSweepTests(servers, output, onPostgres: false, withS3: true);

public sealed class PostgresFolderSweepTests(S3StoreTests.Servers servers, ITestOutputHelper output)
    : WholeSweepTests(servers, output, onPostgres: true, withS3: false);

public sealed class PostgresS3SweepTests(S3StoreTests.Servers servers, ITestOutputHelper output)
    : WholeSweepTests(servers, output, onPostgres: true, withS3: true);
