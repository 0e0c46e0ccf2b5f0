namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// The model of one sequence: its users and rooms, as the manual describes them. Nothing in this folder uses the
/// product's code.
/// </summary>
internal sealed class World
{
    public const string BotPrefix = "bot";

    private static readonly string[] s_mediaCalls = ["publish", "subscribe", "answer", "candidates", "stop"];
    private static readonly string[] s_ofGuests =
    [
        "join",
        "leave",
        "say",
        "delete",
        "history",
        "do",
        "state",
        .. s_mediaCalls,
    ];

    public List<RoomModel> Rooms { get; } = [];

    public Dictionary<string, Profile> Profiles { get; } = [];

    public PolicyModel Policy { get; } = new();

    public ReportsModel Reports => field ??= new(this);

    /// <summary>Notifications run behind the steps, so any status that was ever visible may come.</summary>
    public Facts VisibleStatuses { get; } = new();

    public static bool IsBot(string user) => user.StartsWith(BotPrefix, StringComparison.Ordinal);

    public bool HasBlocked(string user, string other) =>
        Rooms.OfType<ConversationModel>().Any(room => room.Blockers.Contains(user) && room.NameFor(user) == other);

    /// <summary>The rooms in a user's list, before the policy is asked.</summary>
    public IEnumerable<RoomModel> ListOf(string user) =>
        Rooms.Where(room =>
            room.Invited.TryGetValue(user, out var inviter)
                ? !HasBlocked(user, inviter)
                : room.Roles.Any(member => member.User == user)
                    && (room as ConversationModel)?.HiddenBy.Contains(user) != true
        );

    public bool Mentions(Entry message, string user) =>
        message.IsMessage && message.Mentioned.Contains(user) && !HasBlocked(user, message.User);

    /// <summary>Whether the manual allows two answers to a call, which is then not made.</summary>
    public bool LeavesOpen(Call call) =>
        call switch
        {
            { Name: "join", Device: not 0, Room: ConferenceModel room } => room.Stays.ContainsKey(call.User)
                && room.Of(call.User).Device == Call.UnsureDevice,

            // Whether it is the user's own message is known only until the purge.
            { Name: "delete", Room: { } room } when call.Number("seq") < room.DeletedSeq => Policy.FailsFor == call.User
                || !Policy.Allows(call, room, "Moderate"),
            // Both users were erased, so the message may count as the beginning.
            { Name: "say", Room: ConversationModel { Exists: true, Stays.Count: 0 } room } => !Policy.Allows(
                call,
                room,
                "Join"
            ),
            _ => false,
        };

    /// <summary>Predicts the answer to a call, and takes its effect in.</summary>
    public Outcome Apply(Call call)
    {
        var isForGuests =
            call.Name is "ping" or "users" || (call.Room is ConferenceModel && s_ofGuests.Contains(call.Name));
        if (call.GuestLink is not null && !isForGuests)
            return "NotAllowed";
        if (Policy.Rejection(call) is { } code)
            return code;
        if ((new Queries(this, call).Answer() ?? Reports.Apply(call)) is { } answer)
            return answer;
        var stay = call.Room?.Stays.GetValueOrDefault(call.User);
        switch (call.Name)
        {
            case "ping" or "watch" or "typing":
                return Outcome.Done;
            case "renew":
                return call.Text("accessToken").StartsWith(call.User, StringComparison.Ordinal)
                    ? Outcome.Done
                    : "OtherUser";
            case "status":
                Profiles[call.User].SetStatus(call.Text("show"), call.Text("text"));
                if (!Profiles[call.User].IsInvisible)
                    VisibleStatuses.Allow(Facts.Shows(call.User, call.Text("text")));
                return Outcome.Done;
            case "read":
                stay?.ReadTo = Math.Max(stay.ReadTo, call.Room!.CoveredBy(call.Number("seq")!.Value));
                call.Room!.Receipts.Add((call.User, stay?.ReadTo ?? 0));
                return Outcome.Done;
            case "notify" when stay is null:
                return "NotInRoom";
            case "notify":
                var choice = call.Room!.Choices.GetValueOrDefault(call.User);
                call.Room.Choices[call.User] = call.Number("until") is { } until
                    ? choice with
                    {
                        IsMuted = until > 0,
                    }
                    : choice with
                    {
                        Level = call.Text("level") is not "default" and var level ? level : null,
                    };
                return Outcome.Done;
            case "listen":
                return stay is null ? "NotInRoom" : Outcome.Done;
            case "attach":
                return call.Room is ConversationModel ? Outcome.Done
                    : stay is null ? "NotInRoom"
                    : call.Room!.IsOpen ? Outcome.Done
                    : "Closed";
            case "file":
                return ((ChatModel)call.Room!).FileFor(call.User, call.Text("file")) is null
                    ? "NoSuchFile"
                    : Outcome.Done;
            case "guestLink":
                return ((ConferenceModel)call.Room!).Leads(call) ? Outcome.Done : "NotHost";
            case var name when s_mediaCalls.Contains(name):
                var conference = (ConferenceModel)call.Room!;
                var isAllowed = stay is not null && (name != "publish" || conference.MaySend(conference.Of(call.User)));
                return !isAllowed ? "MediaRefused" : "MediaUnavailable"; // The node has no media server.
            case "do" when Invites(call) && HasBlocked(call.Whom, call.User):
                return "Blocked";
            case "do"
                when Invites(call)
                    && call.Room!.Invited.TryGetValue(call.Whom, out var inviter)
                    && HasBlocked(call.Whom, inviter):
                return call.Room.Apply(call with { ReplacesInvitation = true });
            default:
                return call.Room!.Apply(call);
        }
    }

    public void Erase(string user, string nextDisplayName)
    {
        foreach (var room in Rooms)
            room.Erase(user);
        Reports.Erase(user);
        Profiles[user] = new Profile(nextDisplayName) { MayBeOnline = Profiles[user].MayBeOnline };
    }

    /// <summary>A host has the conference in their list, so making an absent user one invites them.</summary>
    private static bool Invites(Call call) =>
        !call.IsTrusted && (call.Act == "invite" || (call.Act == "host" && !call.Room!.Stays.ContainsKey(call.Whom)));
}

/// <summary>What others may learn of a user.</summary>
internal sealed class Profile(string displayName)
{
    public string DisplayName => displayName;

    public string Status { get; private set; } = "";

    /// <summary>The entities that they own.</summary>
    public HashSet<string> Notes { get; } = [];

    public bool IsInvisible { get; private set; }

    /// <summary>The node is known to count them as connected.</summary>
    public bool IsOnline { get; set; }

    public bool MayBeOnline { get; set; }

    public bool MayHaveBeenSeen { get; set; }

    public void SetStatus(string show, string text)
    {
        Status = text;
        IsInvisible = show == "invisible";
        MayHaveBeenSeen |= IsInvisible;
    }
}
