namespace ActorCluster.Client.Tests;

public class RoomAddressTests
{
    [Fact]
    public void A_room_tells_its_kind_and_its_name()
    {
        Assert.Equal((RoomKind.Public, "raku"), Told("raku"));
        Assert.Equal((RoomKind.Private, "x8"), Told(RoomAddress.Private("x8")));
        Assert.Equal((RoomKind.Direct, "bob"), Told(RoomAddress.Direct("bob")));
        Assert.Equal((RoomKind.Conference, "standup"), Told(RoomAddress.Conference("standup")));
        Assert.Throws<ArgumentException>(() => RoomAddress.Private(""));
    }

    private static (RoomKind Kind, string Name) Told(string room) =>
        (RoomAddress.KindOf(room), RoomAddress.NameOf(room));
}
