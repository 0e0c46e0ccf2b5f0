namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>The trait of tests that only <c>./test.sh --long</c> runs, so that CI stays short.</summary>
internal static class Duration
{
    public const string Name = "Duration";

    public const string Long = "long";
}
