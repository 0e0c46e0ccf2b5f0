using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Presence;

namespace ActorCluster.Tests.Presence;

public sealed class ReadPositionsUpdateTests
{
    [Fact]
    public void Long_names_are_split_into_messages_that_fit_a_frame_and_survive_the_wire()
    {
        var type = PresenceWire.Types.Single(type => type.Type == typeof(ReadPositionsUpdate));
        var marks = Enumerable
            .Range(1, 1_000)
            .Select(seq => new ReadPositionUpdate(new string('山', 64), new string('部', 128), seq))
            .ToList();

        var frames = ReadPositionsUpdate.Split(marks).Select(type.Write).ToList();

        Assert.All(frames, frame => Assert.InRange(frame.Length, 1, FrameBudget.Bytes));
        Assert.Equal(
            marks,
            frames.SelectMany(frame => ((ReadPositionsUpdate)type.Read("presence.reads.v1", frame)).Positions)
        );
        Assert.Equal(
            "0a0d0a03616e6e120472616b751807",
            Convert.ToHexStringLower(type.Write(new ReadPositionsUpdate([new ReadPositionUpdate("ann", "raku", 7)])))
        );
    }
}
