namespace ActorCluster.Persistence;

/// <summary>A marker for events that may be written only if the journal has the preceding event.</summary>
internal interface IRequiresPredecessor;
