namespace ActorCluster.Client.Tests;

public class SessionSimulationTests
{
    /// <remarks>
    /// A seed that fails prints itself and its last steps; pin it here as a test of its own, named after what went
    /// wrong.
    /// </remarks>
    [Fact]
    public void No_message_is_lost_repeated_or_reordered_whatever_breaks() => Simulate(seeds: 60);

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    [Trait("Duration", "long")]
    public void That_holds_for_many_seeds() => Simulate(seeds: 400);

    private static void Simulate(int seeds)
    {
        for (var seed = 1; seed <= seeds; seed++)
        {
            var simulation = new SessionSimulation(seed);
            try
            {
                simulation.Run(steps: 600);
            }
            catch (InvalidOperationException e)
            {
                Assert.Fail($"Seed {seed}: {e.Message}\n{simulation.Trace}");
            }
        }
    }
}
