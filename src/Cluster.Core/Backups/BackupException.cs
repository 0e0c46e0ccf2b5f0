namespace ActorCluster.Backups;

/// <summary>A backup cannot be made, read or restored; the message names the thing and the mend.</summary>
internal sealed class BackupException(string message) : Exception(message);
