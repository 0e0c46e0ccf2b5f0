using System.Globalization;
using ActorCluster.Gateway.Tests.Access.Model;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Gateway.Tests.Access;

/// <summary>
/// Random sequences on a real node, against a model of the whole product. CONTRIBUTING.md describes the settings.
/// </summary>
public sealed class AccessModelTests(ITestOutputHelper output)
{
    private const int QuickSequences = 40;
    private const int FurtherSequencesMax = 200;

    private readonly Coverage _coverage = new();

    private static int FirstSeed => Setting("MODEL_SEED", 1);

    [Fact]
    public async Task Nobody_receives_what_the_model_forbids_or_misses_what_it_requires()
    {
        var count = Setting("MODEL_SEQUENCES", QuickSequences);

        await RunAsync(FirstSeed, count, newDatabase: null);

        // Chance may leave a rare step out, but not in so many further sequences.
        if (count < QuickSequences)
            return;
        for (var done = count; _coverage.Unused.Count > 0 && done < count + FurtherSequencesMax; done += QuickSequences)
            await RunAsync(FirstSeed + done, QuickSequences, newDatabase: null);
        var unknown = _coverage.Unused;
        Assert.True(
            unknown.Count == 0,
            $"No step of the model has used {string.Join(", ", unknown)}. Give each a rule and a step."
        );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task The_same_holds_on_PostgreSQL()
    {
        using var server = new PostgresServer();

        await RunAsync(FirstSeed, Setting("MODEL_POSTGRES_SEQUENCES", 4), () =>
        {
            var name = PostgresServer.NewSchema();
            server.Execute($"CREATE DATABASE {name}");
            return $"{server.ConnectionString};Database={name}";
        });
    }

    private static int Setting(string name, int otherwise) =>
        Environment.GetEnvironmentVariable(name) is { Length: > 0 } text
            ? int.Parse(text, CultureInfo.InvariantCulture)
            : otherwise;

    private async Task RunAsync(int firstSeed, int count, Func<string>? newDatabase)
    {
        var run = new ModelRun(firstSeed, count)
        {
            Coverage = _coverage,
            NewDatabase = newDatabase,
            Lingers = Setting("MODEL_LINGER", 0) == 1,
            StopsEarly = Setting("MODEL_STOP", 0) == 1,
        };
        await run.RunAsync();
        output.WriteLine(run.Figures);
        Assert.False(run.HasFindings, $"{run.Figures}\n{run.Report}");
    }
}
