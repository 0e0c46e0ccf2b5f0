namespace ActorCluster.Files;

/// <summary>The work that may remove a copy of a file. Each value says what its <i>spare</i> copy is.</summary>
internal enum CopyCommand
{
    /// <summary>The nodes' clean-up. The spare is a previous or pending copy, or any copy of a deleted file.</summary>
    Sweep,

    /// <summary><c>files prune</c>. The spare is any unknown object that may be the file's content.</summary>
    Prune,

    /// <summary><c>files prune --despite-lost-files</c>, by which the operator asks for the risk.</summary>
    PruneDespiteLoss,

    /// <summary>Deleting an old backup, whose copy is the spare. The current copy is that in a newer backup.</summary>
    PruneBackup,

    /// <summary>A move into the database, which has room for one copy. The spare is the previous copy.</summary>
    Overwrite,

    /// <summary><c>files give-up</c>. The spare is the best previous or unknown copy.</summary>
    GiveUp,

    /// <summary>A move of a given-up file, which releases its store. The spare is the best previous copy.</summary>
    Detach,
}

internal enum FileLife
{
    Live,

    /// <summary>The operator has accepted the file's loss.</summary>
    GivenUp,

    /// <summary>The file was deleted or erased.</summary>
    Gone,
}

/// <summary>What this database may do in the store that has the spare copy.</summary>
internal enum StoreAccess
{
    Full,

    /// <summary>Another database may need the store's objects.</summary>
    ReadOnly,

    /// <summary>The store has failed.</summary>
    None,
}

internal enum CopyStep
{
    InspectCurrent,
    InspectSpare,
    Keep,
    DeleteSpare,

    /// <summary>Stop counting on the current copy, which is lost. It deletes nothing.</summary>
    AbandonCurrent,
}

/// <summary>What this run knows about a file's copies. A state is null until that copy has been inspected.</summary>
internal sealed record Copies(FileLife Life, CopyState? Current = null, CopyState? Spare = null)
{
    /// <param name="file">The file, or null if it is gone.</param>
    public static Copies Of(StoredFile? file) =>
        new(
            file switch
            {
                null => FileLife.Gone,
                { IsGivenUp: true } => FileLife.GivenUp,
                _ => FileLife.Live,
            }
        );
}

/// <summary>
/// The only place that decides whether a copy of a file may go. A copy that may be intact is deleted only if its file
/// is gone, or another copy was verified in this run.
/// </summary>
/// <remarks>An inspection can read gigabytes, so the plan asks only for those on which its decision depends.</remarks>
internal static class CopyPlan
{
    public static bool IsLoss(CopyState? state) => state is CopyState.Missing or CopyState.Damaged;

    public static CopyStep Next(CopyCommand command, Copies copies, StoreAccess access) =>
        command is CopyCommand.GiveUp or CopyCommand.Detach ? NextToAbandon(command, copies)
        : access == StoreAccess.Full ? NextToDelete(command, copies)
        : CopyStep.Keep;

    /// <summary>Runs the inspections that the plan asks for, and returns its decision.</summary>
    public static async Task<CopyStep> DecideAsync(
        CopyCommand command,
        Copies copies,
        StoreAccess access,
        Func<Task<CopyState>> inspectCurrent,
        Func<Task<CopyState>> inspectSpare
    )
    {
        while (true)
        {
            var step = Next(command, copies, access);
            if (step == CopyStep.InspectCurrent)
                copies = copies with { Current = await inspectCurrent().ConfigureAwait(false) };
            else if (step == CopyStep.InspectSpare)
                copies = copies with { Spare = await inspectSpare().ConfigureAwait(false) };
            else
                return step;
        }
    }

    private static CopyStep NextToDelete(CopyCommand command, Copies copies)
    {
        if (
            copies.Life == FileLife.Gone
            || copies.Current == CopyState.Intact
            || command == CopyCommand.PruneDespiteLoss
        )
            return CopyStep.DeleteSpare;

        // While a file is lost, the operator may still rescue something from a bad copy in a store.
        var dropsBadSpare =
            copies.Life == FileLife.GivenUp || command is CopyCommand.PruneBackup or CopyCommand.Overwrite;
        if (dropsBadSpare && IsLoss(copies.Spare))
            return CopyStep.DeleteSpare;

        // A move seldom finds a spare, and can then read its source just once.
        if (copies.Spare is null && command == CopyCommand.Overwrite)
            return CopyStep.InspectSpare;
        if (copies.Current is null)
            return CopyStep.InspectCurrent;
        return dropsBadSpare && copies.Spare is null ? CopyStep.InspectSpare : CopyStep.Keep;
    }

    private static CopyStep NextToAbandon(CopyCommand command, Copies copies)
    {
        if (copies.Life == FileLife.Gone || (command == CopyCommand.Detach && copies.Life != FileLife.GivenUp))
            return CopyStep.Keep;
        if (copies.Current is null)
            return CopyStep.InspectCurrent;
        if (!IsLoss(copies.Current))
            return CopyStep.Keep;
        return copies.Spare switch
        {
            null => CopyStep.InspectSpare,
            CopyState.Intact => CopyStep.Keep,
            CopyState.Unreadable when command == CopyCommand.Detach => CopyStep.Keep,
            _ => CopyStep.AbandonCurrent,
        };
    }
}
