using System.Collections.Concurrent;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// What the application's policy answers at present, and which questions a call must pass. Thread-safe.
/// </summary>
internal sealed class PolicyModel
{
    public const string Admin = "Admin";

    /// <summary>In place of a room's label, for an admin who may list all rooms.</summary>
    public const string AllRooms = "";

    public static readonly string[] Wishes =
    [
        "Create",
        "Join",
        "Speak",
        "Read",
        "Search",
        "List",
        "Moderate",
        "Invite",
    ];

    /// <summary>The wishes that are denied, and the admins.</summary>
    private readonly ConcurrentDictionary<(string User, string What, string Room), bool> _exceptions = [];

    private volatile string? _failsFor;

    /// <summary>The user about whom the policy throws when it is asked.</summary>
    public string? FailsFor
    {
        get => _failsFor;
        set => _failsFor = value;
    }

    public List<(string User, string What, string Room)> Denials =>
        [.. _exceptions.Keys.Where(key => key.What != Admin).Order()];

    public bool Allows(string user, string wish, string room) => !_exceptions.ContainsKey((user, wish, room));

    public bool IsAdmin(string user, string room) => _exceptions.ContainsKey((user, Admin, room));

    public void Toggle(string user, string what, string room)
    {
        if (!_exceptions.TryRemove((user, what, room), out _))
            _exceptions[(user, what, room)] = true;
    }

    public bool Allows(Call call, RoomModel room, params string[] wishes) =>
        call.IsTrusted || wishes.All(wish => Allows(call.User, wish, room.Label));

    /// <summary>The code with which the policy rejects a call; null if it lets it pass.</summary>
    public string? Rejection(Call call)
    {
        if (call.IsTrusted || call.Room is not { } room || WishesOf(call, room) is not [_, ..] wishes)
            return null;
        return FailsFor == call.User ? "Unavailable"
            : Allows(call, room, wishes) ? null
            : "NotAllowed";
    }

    private static string[] WishesOf(Call call, RoomModel room) =>
        call.Name switch
        {
            "create" when room.Kind == "direct" => ["Create", "Join", "Read"],
            "create" or "schedule" => ["Create", "Read"],
            "join" when !room.Exists && room.Kind is "room" or "conference" => ["Join", "Read", "Create"],
            "join" => ["Join", "Read"],
            "say" when !room.Exists && room.Kind == "direct" => ["Speak", "Join"],
            "say" or "append" or "stopMessage" or "edit" or "react" or "typing" or "attach" => ["Speak"],
            "setData" => ["Speak", "Moderate"],
            "do" when call.Act == "invite" => ["Invite"],
            "do"
                when call.Act is "unmute" or "hand" or "send"
                    || (call.Act is "mute" or "unhand" or "unstage" && call.Whom == call.User) => [],
            "do" or "pinMessage" or "unpinMessage" or "reschedule" or "guestLink" => ["Moderate"],
            "delete"
                when room.From(1)
                    .Any(entry =>
                        entry.Seq == call.Number("seq") && entry.Kind == "message" && entry.User == call.User
                    ) => [],
            "delete" or "deleteRoom" => ["Moderate"],
            "leave" or "block" or "notify" => [],
            "search" => ["Read", "Search"],
            _ => ["Read"],
        };
}
