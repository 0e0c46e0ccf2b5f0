namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>The trait of tests that <c>./test.sh --quick</c> leaves out.</summary>
internal static class Needs
{
    public const string Name = "Needs";

    /// <summary>Namespaces or mounts.</summary>
    public const string Root = "root";

    /// <summary>A program that <c>./test.sh</c> would have to install.</summary>
    public const string Program = "program";

    /// <summary>Both cores, with no other tests beside it: it holds several nodes that start or recover at once to a time limit.</summary>
    public const string Cores = "cores";
}
