namespace ActorCluster.Files;

/// <summary>What an inspection has found out about one copy of a file.</summary>
internal enum CopyState
{
    /// <summary>It has the file's hash or, if the file has none, its length.</summary>
    Intact,

    /// <summary>It does not exist, or is truncated.</summary>
    Missing,

    /// <summary>It differs from what was uploaded.</summary>
    Damaged,

    /// <summary>It could not be inspected, so it may be intact.</summary>
    Unreadable,
}

/// <summary>Why a copy is not intact.</summary>
/// <param name="State">The finding, on which all decisions rest.</param>
/// <param name="Text">The same finding as a sentence for the operator.</param>
internal sealed record CopyFault(CopyState State, string Text)
{
    /// <summary>Whether no retry can help.</summary>
    public bool IsLoss => CopyPlan.IsLoss(State);

    public static CopyState StateOf(CopyFault? fault) => fault?.State ?? CopyState.Intact;

    public static CopyFault Missing(StoredFile file) =>
        new(
            CopyState.Missing,
            file.Store == DatabaseFileStore.StoreName
                ? $"Neither the database nor another store has the content of the file {file.Id}."
                : $"The file store '{file.Store}' has lost the content of the file {file.Id}."
        );

    public static CopyFault Damaged(StoredFile file) =>
        new(
            CopyState.Damaged,
            $"The file {file.Id} in the store '{file.Store}' is damaged"
                + (
                    file.HasHash
                        ? ": it differs from what was uploaded."
                        : ", or its copy in an earlier backup is damaged: the two differ."
                )
        );

    public static CopyFault Unreadable(StoredFile file, Exception cause) =>
        new(CopyState.Unreadable, $"The file {file.Id} cannot be read. {cause.Message}");
}
