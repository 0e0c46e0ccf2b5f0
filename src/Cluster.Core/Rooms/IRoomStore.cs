using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Rooms;

/// <summary>What is read from and written to the rooms' tables without asking a room's actor. Thread-safe.</summary>
internal interface IRoomStore
{
    /// <summary>The time of the oldest event that may be read, in milliseconds since 1970.</summary>
    long OldestUnixMs => 0;

    /// <summary>Committed items after a sequence, in order, without a gap; null: the database is unavailable.</summary>
    /// <exception cref="InvalidDataException">An item was written by a newer release; the message says so, and the fix.</exception>
    Task<IReadOnlyList<RoomItem>?> ReadAsync(string room, long after, int limit);

    /// <summary>As <see cref="RoomJournal.MessagesAsync"/>; null: the database is unavailable.</summary>
    Task<IReadOnlyList<RoomItem>?> MessagesAsync(string room, long after, long last, int limit, bool newest);

    /// <summary>The stored draft of a user's open message, or none; null: the database is unavailable.</summary>
    Task<IReadOnlyList<Draft>?> DraftAsync(string room, long seq, string user);

    /// <summary>As <see cref="OwnRooms.OfAsync"/>, with exact counts; null: the database is unavailable.</summary>
    Task<IReadOnlyList<OwnRoom>?> RoomsOfAsync(string user, ListPart part);

    /// <summary>The same for a client. The user's connections share reads, and one that asks all the time has to wait.</summary>
    Task<IReadOnlyList<OwnRoom>?> RoomsForClientAsync(string user, ListPart part) => RoomsOfAsync(user, part);

    /// <summary>The messages below a position that mention a user, in those of their chat rooms that a filter allows.</summary>
    /// <exception cref="HostException">The database is unavailable.</exception>
    Task<MentionPage> MentionsOfAsync(string user, long before, int limit, RoomFilter? allowed);

    /// <summary>Members of a room behind a name, by name; null: the database is unavailable.</summary>
    Task<IReadOnlyList<RoomMember>?> MembersAsync(string room, string behind, int limit, bool invited = false);

    /// <summary>Whom a user has blocked; only <paramref name="other"/>, if that is given. Null: the database is unavailable.</summary>
    Task<IReadOnlyList<string>?> BlockedByAsync(string user, string other = "");

    /// <summary>
    /// The room's journal id if the user's invitation to it is by a blocked user, else nothing. Null: the database is
    /// unavailable.
    /// </summary>
    Task<IReadOnlyList<string>?> BlockedInvitationAsync(string user, string room);

    /// <summary>
    /// Takes a conversation off the user's list once their leave is answered, or puts it back once their join is. Calls take effect in
    /// their order. False: the database is unavailable.
    /// </summary>
    Task<bool> HideOrShowAsync(string room, RoomCommand command, Task<RoomReply> answer);

    /// <summary>A chat room's description, or none if it does not exist; null: the database is unavailable.</summary>
    Task<IReadOnlyList<RoomInfo>?> DescribeAsync(string room);

    /// <summary>The chat rooms after a key; null: the database is unavailable.</summary>
    Task<IReadOnlyList<RoomInfo>?> ListAsync(string after, int limit);

    /// <summary>The public rooms after a name; null: the database is unavailable.</summary>
    Task<IReadOnlyList<RoomInfo>?> ListPublicAsync(string after, int limit);

    /// <summary>The stored display names of those users who have one; null: the database is unavailable.</summary>
    Task<IReadOnlyList<(string User, string Name)>?> DisplayNamesAsync(IReadOnlyCollection<string> users);

    /// <summary>Stores a display name; false: the database is unavailable.</summary>
    Task<bool> SetDisplayNameAsync(string user, string name);
}
