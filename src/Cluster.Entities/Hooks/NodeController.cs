using ActorCluster.Persistence;

namespace ActorCluster.Controller;

/// <summary>
/// The key of the node controller's proxy in each node's <c>ActorRegistry</c>, and the messages of that singleton
/// actor. It runs the schedules and the controller hooks, on one of the nodes that have jobs or such hooks.
/// </summary>
/// <remarks>While it runs nowhere, the proxy buffers up to 1,000 messages, so ask with a timeout.</remarks>
public sealed class NodeController
{
    private NodeController() { }

    /// <summary>Asks for the <see cref="Status"/>.</summary>
    public sealed class GetStatus : IWire;

    /// <summary>The reply to <see cref="GetStatus"/>.</summary>
    public sealed class Status : IWire
    {
        internal Status(string node, long term, IReadOnlyList<string> schedules)
        {
            Node = node;
            Term = term;
            Schedules = schedules;
        }

        /// <summary>The name of the node on which the controller runs.</summary>
        public string Node { get; }

        /// <summary>The current term's fencing token.</summary>
        public long Term { get; }

        /// <summary>The names of the enabled schedules, in lower case and in alphabetical order.</summary>
        public IReadOnlyList<string> Schedules { get; }
    }
}
