namespace ActorCluster.Settings;

/// <summary>Which kinds of work a node takes. Operators can change the mode while the node runs.</summary>
public enum NodeMode
{
    /// <summary>
    /// The node serves clients, and runs rooms, conferences and jobs. It also runs controllers while no node is in
    /// <see cref="Controller"/> mode.
    /// </summary>
    Worker,

    /// <summary>
    /// Like <see cref="Worker"/>, but controllers that have no list of <c>Hosts</c> move to this node as soon as it is
    /// up.
    /// </summary>
    Controller,

    /// <summary>The node only serves clients. It hosts rooms and controllers only if no other node is left.</summary>
    FrontEnd,

    /// <summary>Like <see cref="Worker"/>, but the node serves no clients.</summary>
    BackEnd,
}
