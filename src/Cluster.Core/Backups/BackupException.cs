namespace ActorCluster.Backups;

/// <summary>A backup cannot be made, read or restored. The message names the problem and how to fix it.</summary>
internal sealed class BackupException(string message) : Exception(message);
