using System.Runtime.CompilerServices;
using ActorCluster.Common;

namespace ActorCluster.Tests.Common;

public sealed class ThreadPoolGuardTests
{
    [Theory] // Busy threads of the pool | runnable threads of the process | waiting work | what the pool needs
    [InlineData(2, 0, 200, 10)]
    [InlineData(2, 4, 200, 10)]
    [InlineData(40, 1, 200, 80)]
    [InlineData(40, 1, 3, 43)]
    [InlineData(10, 10, 200, null)]
    [InlineData(900, 0, 5_000, ThreadPoolGuard.ThreadsMax)]
    public void A_blocked_pool_doubles_and_one_that_is_short_of_CPU_stays_small(
        int busy,
        int runnable,
        long waiting,
        int? needed
    ) => Assert.Equal(needed, ThreadPoolGuard.ThreadsNeeded(busy, runnable, waiting));

    /// <summary>
    /// Tests of a node's parts run without the node that would start the guard, and the test runner blocks threads of
    /// the pool.
    /// </summary>
    [ModuleInitializer]
    internal static void StartGuard() => ThreadPoolGuard.Start();
}
