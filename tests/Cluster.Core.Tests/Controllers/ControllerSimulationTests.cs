namespace ActorCluster.Tests.Controllers;

/// <summary>
/// The rule on hosts whose clocks drift, whose calls take any time or get no answer, and that freeze, die and come
/// back.
/// </summary>
public sealed class ControllerSimulationTests
{
    private const int Runs = 300;

    [Theory]
    [InlineData(true)] // Work that asks whether its term is over before it acts, in processes that freeze.
    [InlineData(false)] // Work that does not, and does not end either.
    public void Terms_never_overlap_and_somebody_runs_in_the_end(bool isCareful) => Simulate(isCareful, runs: 40);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait(Needs.Name, Needs.Time)]
    [Trait("Duration", "long")]
    public void That_holds_for_many_seeds(bool isCareful) => Simulate(isCareful, Runs);

    private static void Simulate(bool isCareful, int runs)
    {
        for (var seed = 1; seed <= runs; seed++)
        {
            var run = new ControllerSimulation(seed, isCareful);
            run.Run();
            Assert.True(run.Finding is null, $"Seed {seed}: {run.Finding}");
        }
    }

    [Fact]
    public void Rows_that_are_taken_too_early_are_found() => Assert.Contains(Enumerable.Range(1, Runs), seed =>
        {
            var run = new ControllerSimulation(seed, isCareful: true, takenAfter: TimeSpan.FromSeconds(2));
            run.Run();
            return run.Finding is not null;
        });
}
