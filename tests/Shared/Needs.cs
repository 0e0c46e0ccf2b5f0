namespace ActorCluster.Tests.Shared;

/// <summary>
/// The trait of system tests, which <c>./test.sh --system</c> runs. A test without it is in the first tier: it needs
/// only the .NET SDK, uses nothing that macOS or Windows lacks, and neither waits long nor asserts speed.
/// </summary>
internal static class Needs
{
    public const string Name = "Needs";

    /// <summary>PostgreSQL's server programs.</summary>
    public const string Postgres = "postgres";

    /// <summary>Another outside program, such as Node.js, a balancer or a browser.</summary>
    public const string Program = "program";

    /// <summary>Signals, a shell, <c>/proc</c> or symbolic links.</summary>
    public const string Linux = "linux";

    /// <summary>Processes of the sample or the tool, which the system tests precompile.</summary>
    public const string Processes = "processes";

    /// <summary>Namespaces or mounts.</summary>
    public const string Root = "root";

    /// <summary>Real time: it holds the product to a time limit, or waits for a long timeout.</summary>
    public const string Time = "time";

    /// <summary>Fails a test that lacks its trait, even on a machine that has what it needs.</summary>
    public static void Use(string need)
    {
        if (Environment.GetEnvironmentVariable("ACTORCLUSTER_TEST_TIER") == "first")
            throw new InvalidOperationException(
                $"A test of the first tier needs '{need}'. Give it [Trait(\"{Name}\", \"{need}\")]."
            );
    }
}
