namespace ActorCluster.Settings;

/// <summary>Which kinds of work a node takes. Operators can change the mode while the node runs.</summary>
public enum NodeMode
{
    /// <summary>
    /// The node serves clients, and runs rooms, conferences and jobs. It also runs controllers (work that runs on one
    /// node at a time) while no node is in <see cref="Controller"/> mode.
    /// </summary>
    Worker,

    /// <summary>
    /// Like <see cref="Worker"/>, but controllers move to this node as soon as it is up, unless their setting
    /// <c>Hosts</c> names the nodes that may run them.
    /// </summary>
    Controller,

    /// <summary>The node only serves clients. It hosts rooms and controllers only if no other node is left.</summary>
    FrontEnd,

    /// <summary>Like <see cref="Worker"/>, but the node serves no clients.</summary>
    BackEnd,
}
