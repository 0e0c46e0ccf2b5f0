using Xunit.Abstractions;

[assembly: TestCollectionOrderer("ActorCluster.Tests.LongClassesFirst", "Cluster.Core.Tests")]

namespace ActorCluster.Tests;

/// <summary>A class's tests run in turn, so a long class that began last would end the run on idle cores.</summary>
public sealed class LongClassesFirst : ITestCollectionOrderer
{
    /// <summary>Parts of the names that <c>./test.sh</c> lists as the slowest.</summary>
    private static readonly string[] s_long =
    [
        "Sweep",
        "OwnedEntity",
        "ExistingCluster",
        "EffectTests",
        "StoreTests",
        "EntityTests",
        "TaskFailure",
        "Membership",
        "GuideExamples",
    ];

    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.OrderByDescending(tests =>
            s_long.Any(part => tests.DisplayName.Contains(part, StringComparison.Ordinal))
        );
}
