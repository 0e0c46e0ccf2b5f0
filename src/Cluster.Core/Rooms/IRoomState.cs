namespace ActorCluster.Rooms;

/// <summary>What one kind of room holds beside its members. This layer carries it in snapshots and answers without reading it.</summary>
internal interface IRoomState;
