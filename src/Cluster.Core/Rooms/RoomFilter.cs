namespace ActorCluster.Rooms;

/// <summary>Returns those of the rooms, by their keys, that a query may cover.</summary>
internal delegate Task<IReadOnlySet<string>> RoomFilter(IEnumerable<string> rooms);
