namespace ActorCluster.Files;

/// <summary>
/// A difference between the locations at which the nodes and the CLI have a file store. It means that the CLI may have
/// been given an outdated copy of the store.
/// </summary>
/// <param name="Store">The store's name.</param>
/// <param name="ClusterLocation">
/// The location that the nodes recorded, or null if none has recorded one.
/// </param>
/// <param name="ToolLocation">The location that the CLI was given.</param>
internal sealed record LocationMismatch(string Store, string? ClusterLocation, string ToolLocation)
{
    /// <summary>The warning about the mismatch for the operator.</summary>
    public string Text =>
        ClusterLocation is null
            ? $"No node has recorded where the store '{Store}' is, "
                + $"so the tool cannot tell whether {ToolLocation} is an old copy."
            : $"The cluster has the store '{Store}' at {ClusterLocation}, but the tool has it at {ToolLocation}. "
                + "Unless both paths lead to the same files, the tool's is an old copy: correct --files.";

    /// <summary>
    /// The warning after a restore with <c>--adopt</c>. There, the operator may have given a copy of the store on
    /// purpose, so it explains how to continue with either the copy or the original.
    /// </summary>
    public string AfterAdoption =>
        (
            ClusterLocation is null
                ? $"The backup does not say where its nodes had the store '{Store}'. "
                : $"The backup's nodes had the store '{Store}' at {ClusterLocation}. "
        )
        + $"If {ToolLocation} is a copy, the original is not adopted, and no erasure reaches it. "
        + "Then start the nodes with the copy, and delete the original once it is retired. "
        + "Or start them with the original, and run files adopt and files put-back with that.";
}
