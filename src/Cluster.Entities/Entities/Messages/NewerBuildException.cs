namespace ActorCluster.Entities;

/// <summary>
/// The cause of an <see cref="InvalidDataException"/> that a rolling update may end, because a newer build may have
/// written the data.
/// </summary>
internal sealed class NewerBuildException() : Exception("A newer build may have written the data.");
