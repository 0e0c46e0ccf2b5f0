using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>The base type of the events that entities write to the journal.</summary>
internal abstract record JournalEvent : IWire, IRequiresPredecessor, IHasExtraStatements, IMayBeAbandoned, ISharesCommit
{
    /// <inheritdoc />
    public IReadOnlyList<StoreStatement> ExtraStatements { get; init; } = [];

    /// <inheritdoc />
    public CancellationToken Abandoned { get; set; }

    /// <inheritdoc />
    public OpenWrite? Open { get; set; }

    /// <inheritdoc />
    public bool IsStored { get; set; }

    /// <summary>Converts the event to the form that subscribers receive.</summary>
    public abstract EntityItem ToItem(long seq);

    /// <summary>Creates the exception for a row that is not an event or snapshot of the expected type.</summary>
    public static InvalidDataException UnknownRowError(object row) =>
        new(
            (row as UnknownWire)?.Error
                ?? $"'{(row as UnknownWire)?.Manifest ?? row.GetType().Name}' was written by a newer release; "
                    + "update this node."
        );
}
