using ActorCluster.ChatRooms;
using ActorCluster.Controller;
using ActorCluster.Entities;
using ActorCluster.Hosting;

namespace ActorCluster.Tests.Hosting;

public sealed class RejectedReplyTests
{
    [Fact]
    public void An_accepted_reply_is_returned()
    {
        Assert.Equal(7, new RoomReply(RoomRefusal.None, 7, 2).ThrowIfRejected().Seq);
        Assert.Equal(8, new StreamResult(8, StreamState.Stopped, "so far").ThrowIfRejected().Seq);
        Assert.Equal(9, new EntityReply(9).ThrowIfRejected().Seq);
        Assert.Equal(3, new SwitchResult(true, 3, "").ThrowIfRejected().Term);
        Assert.True(new DrainAnswer(true, "").ThrowIfRejected().Done);
    }

    [Fact]
    public void A_rejection_throws_its_reason()
    {
        var filtered = Rejected(new RoomReply(RoomRefusal.Filtered, 0, 2) { Reason = "No links." }.ThrowIfRejected);

        Assert.Equal(
            ("Filtered", "The request was rejected: Filtered (No links.)"),
            (filtered.Reason, filtered.Message)
        );
        Assert.Equal(
            "Closed",
            Rejected(new StreamResult(0, StreamState.None, "") { Refusal = RoomRefusal.Closed }.ThrowIfRejected).Reason
        );
        Assert.Equal("TooLow", Rejected(new EntityReply(2, "TooLow").ThrowIfRejected).Reason);
        Assert.Equal("no such node", Rejected(new SwitchResult(false, 3, "no such node").ThrowIfRejected).Reason);
        Assert.Equal("the last node", Rejected(new DrainAnswer(false, "the last node").ThrowIfRejected).Reason);
    }

    private static RejectedException Rejected(Func<object> call) => Assert.Throws<RejectedException>(call);
}
