using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Legacy;

/// <summary>Makes of an entity of the former engine, event by event, what its heir here recovers from. Knows no store.</summary>
internal interface IFormerEntity
{
    /// <summary>Comes first where the beginning of the history is gone.</summary>
    /// <exception cref="InvalidDataException">It cannot be read.</exception>
    void Begin(FormerSnapshot snapshot);

    /// <summary>Takes the next event, and returns it as the heir's journal keeps it.</summary>
    /// <exception cref="InvalidDataException">It cannot be read, or does not fit those before it.</exception>
    KeptMessage Take(FormerRow row);

    /// <summary>All that was taken, as the heir's snapshot.</summary>
    /// <exception cref="InvalidDataException">It is not what the former engine told its clients.</exception>
    KeptMessage Save();

    /// <summary>What else is to be written once it was saved.</summary>
    /// <param name="id">Under which its journal is kept.</param>
    IReadOnlyList<StoreStatement> Beside(string id);
}

/// <summary>A message as <see cref="WireSerializer"/> writes it.</summary>
internal readonly record struct KeptMessage(string Manifest, byte[] Bytes);
