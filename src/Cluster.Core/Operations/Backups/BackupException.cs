namespace ActorCluster.Backups;

/// <summary>A backup cannot be made, read or restored. The message names the problem and how to fix it.</summary>
internal class BackupException(string message) : Exception(message);

/// <summary>This machine lacks a suitable program of PostgreSQL, which says nothing about the backup.</summary>
internal sealed class MissingProgramException(string message) : BackupException(message);
