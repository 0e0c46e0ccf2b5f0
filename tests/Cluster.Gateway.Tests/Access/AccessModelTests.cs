using System.Globalization;
using ActorCluster.Gateway.Tests.Access.Model;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Gateway.Tests.Access;

/// <summary>
/// Random sequences on a real node, against a model of the whole product. CONTRIBUTING.md describes the settings.
/// </summary>
public sealed class AccessModelTests(ITestOutputHelper output)
{
    private const int QuickSequences = 6;
    private const int CoveringSequences = 40;
    private const int SequencesMax = 240;

    private readonly Coverage _coverage = new();

    private static int FirstSeed => Setting("MODEL_SEED", 1);

    [Fact]
    public Task Nobody_receives_what_the_model_forbids_or_misses_what_it_requires() =>
        RunAsync(FirstSeed, Setting("MODEL_SEQUENCES", QuickSequences), newDatabase: null);

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    [Trait("Duration", "long")]
    public async Task The_steps_use_every_command_and_route()
    {
        // Chance may leave a rare step out, but not in so many sequences.
        for (var done = 0; done == 0 || (_coverage.Unused.Count > 0 && done < SequencesMax); done += CoveringSequences)
            await RunAsync(FirstSeed + done, CoveringSequences, newDatabase: null);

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
