namespace ActorCluster.Downing;

/// <summary>Says which side of a cut should go on. The store lets only the first side act, so a wrong answer costs time and never data.</summary>
/// <remarks>A pure function that returns at once. It is asked only about rivals: who has ended, or has lost the store too, is declared out without it.</remarks>
public interface ISplitBrainResolver
{
    /// <summary>The same on all nodes: one with another name is refused at its start.</summary>
    string Name { get; }

    /// <summary>How long this side lets others go first before it declares out whom it does not hear, counted from <c>Cluster:Downing:StableAfter</c>.</summary>
    /// <returns>Zero to one minute, with a second or more between sides that are to differ; null: it never does, and stops.</returns>
    TimeSpan? Wait(Side side);
}
