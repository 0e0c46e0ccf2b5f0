using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Rooms;

internal static class RoomAnswers
{
    extension(CallReply answer)
    {
        public RoomReply? Reply => answer.Result as RoomReply;

        public MembershipStatus? Standing => answer.Result as MembershipStatus;
    }
}
