using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Upgrades;

/// <summary>
/// Converts one entity of the classic engine, event by event, into the events and the snapshot from which its
/// successor, the same entity in this engine, recovers. It does not access the database.
/// </summary>
internal interface IClassicEntity
{
    /// <summary>
    /// Sets the initial state. It is called before the first event if the beginning of the history has been deleted.
    /// </summary>
    /// <exception cref="InvalidDataException">The snapshot cannot be read.</exception>
    void Begin(ClassicSnapshot snapshot);

    /// <summary>Applies the next event, and returns it in the format of the successor's journal.</summary>
    /// <exception cref="InvalidDataException">
    /// The event cannot be read, or is inconsistent with the earlier ones.
    /// </exception>
    MigratedMessage Convert(ClassicRow row);

    /// <summary>Returns the successor's snapshot after all events.</summary>
    /// <exception cref="InvalidDataException">
    /// The state differs from what the classic engine replied to its clients.
    /// </exception>
    MigratedMessage Save();

    /// <summary>
    /// Returns the statements for the entity's rows in other tables. Call it after <see cref="Save"/>.
    /// </summary>
    /// <param name="id">The successor's persistence id.</param>
    IReadOnlyList<StoreStatement> RelatedStatements(string id);
}

/// <summary>A message in the serialized form that <see cref="WireSerializer"/> writes.</summary>
internal readonly record struct MigratedMessage(string Manifest, byte[] Bytes);
