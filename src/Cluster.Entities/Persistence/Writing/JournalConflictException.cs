namespace ActorCluster.Persistence;

/// <summary>
/// An actor's events do not continue its journal: another actor with the same persistence id has written meanwhile, or
/// the journal has lost events. Nothing was written.
/// </summary>
internal sealed class JournalConflictException(string message) : Exception(message);
