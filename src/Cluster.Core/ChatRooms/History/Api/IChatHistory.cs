using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>
/// Moves rooms and conversations out of the cluster and into it, as archives. Both actions are written to the audit
/// log. Thread-safe.
/// </summary>
public interface IChatHistory
{
    /// <summary>Writes an archive. Users may go on chatting; each room is written as of one moment.</summary>
    /// <param name="folder">A new or empty folder, or that of an export which has not finished.</param>
    /// <param name="options">Null for all rooms.</param>
    /// <param name="cancel">Stops the export, and leaves an archive that no import accepts.</param>
    /// <exception cref="HistoryException">The folder cannot be used, or a room is damaged.</exception>
    /// <exception cref="ChatRoomException">The database or a file store is unavailable.</exception>
    Task<HistoryReport> ExportAsync(
        string folder,
        HistoryExportOptions? options = null,
        CancellationToken cancel = default
    );

    /// <summary>
    /// Checks a whole archive, and then adds what no earlier import has added. No feed handler, webhook, notice or
    /// assistant gets these events. After a failure, call it again.
    /// </summary>
    /// <param name="path">A folder or a ZIP file.</param>
    /// <param name="options">Null for the defaults.</param>
    /// <param name="cancel">Stops the import. What it has added stays.</param>
    /// <exception cref="HistoryException">
    /// The archive is invalid or exceeds the retention.
    /// </exception>
    /// <exception cref="ChatRoomException">The database or a file store is unavailable.</exception>
    Task<HistoryReport> ImportAsync(
        string path,
        HistoryImportOptions? options = null,
        CancellationToken cancel = default
    );
}

/// <summary>Selects what is exported.</summary>
public sealed record HistoryExportOptions
{
    /// <summary>
    /// Selects the rooms whose names begin with this text, and the conversations in which both users' ids do. Empty for
    /// all.
    /// </summary>
    public string Prefix { get; init; } = "";

    /// <summary>Gets the counts so far, about once a second; null for none.</summary>
    public IProgress<HistoryReport>? Progress { get; init; }
}

/// <summary>Controls an import.</summary>
public sealed record HistoryImportOptions
{
    /// <summary>Whether to change nothing, and only report what an import would do.</summary>
    public bool IsDryRun { get; init; }

    /// <summary>
    /// The new id for each user of the archive, by their id or an alias there. Keys are compared exactly, and then
    /// regardless of case. Other users keep their ids.
    /// </summary>
    public IReadOnlyDictionary<string, string> Users { get; init; } = new Dictionary<string, string>();

    /// <summary>Whether several users of the archive may get one id. Otherwise such a mapping is rejected.</summary>
    public bool MergesUsers { get; init; }

    /// <summary>
    /// Whether a user whom <see cref="Users"/> names by an email address may get private rooms and conversations. Set
    /// it once you know that each address belongs to its account's holder. Otherwise such an import is rejected.
    /// </summary>
    public bool TrustsAddresses { get; init; }

    /// <summary>A text to put before the name of each room; empty for none.</summary>
    public string RoomPrefix { get; init; } = "";

    /// <summary>
    /// Whether to add history to the end of a room that exists, and did not come from this source. Its members can then
    /// read that history. Otherwise such a room is left out.
    /// </summary>
    public bool Appends { get; init; }

    /// <summary>
    /// Whether to accept an archive that exceeds <c>Cluster:Retention</c>, and lose its oldest events. A later import
    /// cannot add them.
    /// </summary>
    public bool SkipsExpired { get; init; }

    /// <summary>
    /// Gets the counts so far, about once a second; null for none. Those of the check come first, as a dry run.
    /// </summary>
    public IProgress<HistoryReport>? Progress { get; init; }

    /// <summary>
    /// A key of <see cref="Users"/> that may be a table's heading, so that the source need not have it.
    /// </summary>
    internal string? Heading { get; init; }

    /// <summary>The display names of users here, by their ids here. They replace those of the source.</summary>
    internal IReadOnlyDictionary<string, string> Names { get; init; } = new Dictionary<string, string>();
}
