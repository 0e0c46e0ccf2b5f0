using ActorCluster.Controller;
using ActorCluster.Persistence;

namespace ActorCluster.Hooks;

/// <summary>The formats of the <see cref="NodeController"/>'s messages between nodes.</summary>
internal static class NodeControllerWire
{
    public static IReadOnlyList<WireType> Types { get; } =
    [
        WireType.Of<NodeController.GetStatus, Wire.GetStatus>(
            "controller.get-status.v1",
            Wire.GetStatus.Parser,
            _ => new(),
            _ => new()
        ),
        WireType.Of<NodeController.Status, Wire.Status>(
            "controller.status.v1",
            Wire.Status.Parser,
            status =>
                new()
                {
                    Node = status.Node,
                    Term = status.Term,
                    Schedules = { status.Schedules },
                },
            wire => new(wire.Node, wire.Term, wire.Schedules)
        ),
    ];
}
