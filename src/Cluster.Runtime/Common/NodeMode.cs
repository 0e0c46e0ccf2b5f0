namespace ActorCluster.Settings;

/// <summary>What a node is for. Switched while it runs.</summary>
public enum NodeMode
{
    /// <summary>Clients, rooms, conferences and jobs; controllers too while no node is in <see cref="Controller"/> mode.</summary>
    Worker,

    /// <summary>As a worker, and controllers that name no hosts come to it as soon as it is up.</summary>
    Controller,

    /// <summary>Clients alone. It hosts rooms and controllers only where no other node is left.</summary>
    FrontEnd,

    /// <summary>As a worker, but without clients.</summary>
    BackEnd,
}
