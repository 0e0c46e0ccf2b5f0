namespace ActorCluster.Files;

/// <summary>Why the tool may have been given an old copy of a store.</summary>
/// <param name="Store">Its name.</param>
/// <param name="OfCluster">Where the cluster has it; null if only nodes of 0.3.0 have used it.</param>
/// <param name="OfTool">Where the tool has it.</param>
internal sealed record PlaceDoubt(string Store, string? OfCluster, string OfTool)
{
    public string Text =>
        OfCluster is null
            ? $"No node of 0.4.0 or newer has recorded where the store '{Store}' is, so the tool cannot tell whether {OfTool} is an old copy."
            : $"The cluster has the store '{Store}' at {OfCluster}, and the tool at {OfTool}. "
                + "Unless that is another way to the same files, it is an old copy: correct --files.";

    /// <summary>For a restore, whose nodes may be meant to use a copy.</summary>
    public string AfterAdoption =>
        (
            OfCluster is null
                ? $"The backup does not say where its nodes had the store '{Store}'. "
                : $"The backup's nodes had the store '{Store}' at {OfCluster}. "
        )
        + $"If {OfTool} is a copy, the original is not adopted, and no erasure reaches it. Then start the nodes with the copy, and delete "
        + "the original once it is retired. Or start them with the original, and run files adopt and files put-back with that.";
}
