using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Gateway;
using ActorCluster.Search;

[assembly: CommandSet(typeof(PinCommands))]

namespace ActorCluster.Gateway;

/// <summary>The commands for pinned messages.</summary>
internal static class PinCommands
{
    /// <summary>
    /// Pins a message. Allowed for moderators, owners and both users of a direct conversation. A room can have
    /// 50 pins.
    /// </summary>
    /// <value>A chat room, and the <c>seq</c> of the message.</value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public static readonly CommandBinding PinMessage = new RoomBinding(
        "pinMessage",
        AddressRequirement.ChatRoom,
        (user, frame) => new PinCommand(user, frame.Fields.Seq),
        CommandBindings.RequireSeq
    )
    {
        Fields = [Field.Seq],
        DescribeIgnored = (_, name, _) => name == "off" ? "off would be ignored; use unpinMessage." : null,
        Routes = [new("PUT /{kind}/{name}/pins/{seq}", "pin", "Pins a message")],
    };

    /// <summary>Unpins a message. Allowed for the same users as <c>pinMessage</c>.</summary>
    /// <value>A chat room, and the <c>seq</c> of the message.</value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public static readonly CommandBinding UnpinMessage = new RoomBinding(
        "unpinMessage",
        AddressRequirement.ChatRoom,
        (user, frame) => new PinCommand(user, frame.Fields.Seq, IsOff: true),
        CommandBindings.RequireSeq
    )
    {
        Fields = [Field.Seq],
        Routes = [new("DELETE /{kind}/{name}/pins/{seq}", "unpin", "Unpins a message")],
    };

    /// <summary>Query: the pinned messages that the user may read, the newest message first.</summary>
    /// <value>A chat room; optional <c>before</c>.</value>
    /// <returns><c>found</c> and <c>before</c>, as for <c>search</c>.</returns>
    public static readonly CommandBinding PinnedMessages = new UnorderedBinding<MessagePage>(
        "pinnedMessages",
        AddressRequirement.ChatRoom,
        (room, frame) => new PinnedMessagesRequest(room!, frame.Fields.Before),
        RoomFrames.WritePage
    )
    {
        HasLargeReply = true,
        Fields = [Field.Before],
        Routes =
        [
            new OwnRoute("GET /{kind}/{name}/pins", "listPins", "Lists the pinned messages", ApiQueries.PinsAsync)
            {
                Parameters = ["before", "cursor"],
                Reply = "Found",
            },
        ],
    };
}
