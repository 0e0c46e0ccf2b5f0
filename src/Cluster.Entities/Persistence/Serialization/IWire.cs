namespace ActorCluster.Persistence;

/// <summary>
/// A marker for values that are sent between nodes or stored in the journal. <see cref="WireSerializer"/> serializes
/// them.
/// </summary>
internal interface IWire;
