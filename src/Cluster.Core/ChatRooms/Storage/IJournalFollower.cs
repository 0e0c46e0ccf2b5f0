using System.Data.Common;

namespace ActorCluster.ChatRooms;

/// <summary>Derives a table from the journal. Calls throw <see cref="DbException"/> if the database fails.</summary>
internal interface IJournalFollower
{
    /// <summary>Processes the next rows of the journal. Returns true if more may be waiting.</summary>
    Task<bool> StepAsync(CancellationToken stop);

    /// <summary>Deletes the obsolete rows in the next slice of the table. Returns false after the last.</summary>
    Task<bool> CleanUpAsync(CancellationToken stop);
}
