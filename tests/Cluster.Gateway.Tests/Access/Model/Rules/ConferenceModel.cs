namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>A conference: hosts, a lobby, guests, an audience and an end.</summary>
internal sealed class ConferenceModel(string name) : RoomModel("conference", name)
{
    private readonly Dictionary<string, Person> _people = [];

    /// <summary>The acts <c>start</c>, <c>lock</c> and <c>pin</c> that are in force.</summary>
    private readonly HashSet<string> _switches = [];

    private string? _madeBy;
    private bool _hasLobby;
    private long? _starts;
    private long _meetingFrom = 1;

    public enum Standing
    {
        Stranger,
        Waiting,
        Welcome,
        Here,
        Removed,
    }

    public bool HasEnded { get; private set; }

    public bool IsWebinar { get; private set; }

    /// <summary>It was a webinar at some time.</summary>
    public bool HadAudience { get; private set; }

    /// <summary>How often the guest links were revoked.</summary>
    public int Revocations { get; private set; }

    public override bool IsOpen => Exists && !HasEnded;

    public IEnumerable<Person> People => _people.Values;

    public override IEnumerable<(string User, string Role)> Roles =>
        People
            .Where(person => !HasEnded && (person.IsHost || person.Is == Standing.Here))
            .Select(person => (person.Name, person.IsHost ? "owner" : "member"));

    public Person Of(string user) =>
        _people.TryGetValue(user, out var person) ? person : _people[user] = new Person(user);

    public bool MaySend(Person person) => !IsWebinar || person.IsHost || person.Switches.Contains("stage");

    /// <summary>Whether the other participants see them by name.</summary>
    public bool IsListed(Person person) =>
        MaySend(person)
        || person.Switches.Contains("hand")
        || (person.Is == Standing.Waiting && (_hasLobby || person.IsGuest));

    public bool Leads(Call call) => Exists && (call.IsAdmin || Of(call.User).IsHost);

    public override long? ReadsFrom(string user) =>
        base.ReadsFrom(user) ?? (HasEnded && Of(user).ReadsAfterEnd ? FirstFor(Of(user)) : null);

    public override Outcome Apply(Call call) =>
        call.Name switch
        {
            "schedule" => Exists && !(HasEnded && Leads(call)) ? "RoomExists" : Schedule(call),
            "create" when Exists => "RoomExists",
            "leave" => Leave(Of(call.User)),
            "delete" => Delete(call),
            "join" when call.GuestLink is { } link && link != Revocations && !Stays.ContainsKey(call.User) =>
                "LinkRevoked",
            _ when HasEnded => "Ended",
            "create" or "join" => Exists ? Join(call, Of(call.User)) : Create(call),
            "say" => Stays.ContainsKey(call.User) || (Exists && call.User.Length == 0) ? AddMessage(call) : "NotInRoom",
            _ when !Leads(call) && !Stays.ContainsKey(call.User) => "NotInRoom",
            "reschedule" => Leads(call) ? Reschedule(call) : "NotHost",
            _ => MayDo(call, Of(call.Whom)) ? Do(call, Of(call.Whom)) : "NotHost",
        };

    /// <summary>The user has left, or has had no connection for too long.</summary>
    public void Drop(Person person)
    {
        EndStay(person.Name, "NotInRoom");
        Invited.Remove(person.Name);
        if (person is { Is: Standing.Waiting, IsHost: false })
            _people.Remove(person.Name);
        else
            person.Become(person.IsGuest ? Standing.Stranger : Standing.Welcome);
        if (person.Is == Standing.Waiting || Stays.Count > 0)
            return;
        foreach (var guest in People.Where(other => other is { IsGuest: true, Is: Standing.Welcome }).ToList())
            _people.Remove(guest.Name);
    }

    public override void Erase(string user)
    {
        base.Erase(user);
        var person = Of(user);
        if (person.Is is Standing.Here or Standing.Waiting || person.MayDecline)
            Drop(person);
        _people[user] = new Person(user) { Is = person.Is == Standing.Removed ? Standing.Removed : Standing.Stranger };
        if (_madeBy == user)
            _madeBy = null;
    }

    /// <summary>
    /// One of them replaces an erased last host: the earliest participant, or else anybody who may come in.
    /// </summary>
    public List<string> Successors()
    {
        var accounts = People.Where(person => !person.IsGuest).ToList();
        if (
            accounts.Where(person => person.Is == Standing.Here).MinBy(person => Stays[person.Name].Since) is
            { } earliest
        )
            return [earliest.Name];
        return
        [
            .. accounts
                .Where(person => HasEnded ? person.ReadsAfterEnd : person.Is == Standing.Welcome)
                .Select(person => person.Name),
        ];
    }

    public void SetHost(Person person, bool isHost)
    {
        person.IsHost = isHost;
        Invited.Remove(person.Name);
        if (person.Is == Standing.Here && !MaySend(person))
            person.Switches.Remove("mute");
    }

    private long FirstFor(Person person) => Math.Max(_meetingFrom, person.AdmittedAt);

    private Entry Schedule(Call call)
    {
        var scheduled = Add("scheduled", call.User);
        var hosts = People.Where(person => person.IsHost).Select(person => person.Name).Append(call.User).ToList();
        _people.Clear();
        _switches.Clear();
        foreach (var host in hosts)
            _people[host] = new Person(host) { Is = Standing.Welcome, IsHost = true };
        Exists = true;
        HasEnded = false;
        _madeBy = call.User;
        _hasLobby = call.Flag("lobby");
        IsWebinar = call.Flag("webinar");
        HadAudience |= IsWebinar;
        _starts = call.Number("starts");
        _meetingFrom = scheduled.Seq;
        return scheduled;
    }

    private Outcome Reschedule(Call call)
    {
        if (_starts == call.Number("starts"))
            return Outcome.Unchanged;
        _starts = call.Number("starts");
        return Add("scheduled", call.User);
    }

    private Outcome Create(Call call)
    {
        Exists = true;
        _madeBy = call.User;
        Of(call.User).IsHost = true;
        return Enter(call, Of(call.User), "created");
    }

    private Outcome Join(Call call, Person person)
    {
        if (person.Is == Standing.Here)
        {
            person.IsAttended |= call.IsAttended;
            if (call.Device == 0 || person.Device == 0 || call.Device == person.Device)
                return new(Outcome.Accepted, Stays[call.User].Since);
            Add("left", call.User).IsOfAudience = !IsListed(person);
            EndStay(call.User, "OtherDevice");
            return Enter(call, person, "joined");
        }

        var isGuest = call.GuestLink is not null;
        var isStranger =
            (person.Is is Standing.Stranger or Standing.Waiting && !Leads(call)) || (isGuest && !person.IsGuest);
        if (person.Is == Standing.Removed && !call.IsAdmin)
            return "Removed";
        if (isStranger && _switches.Contains("lock"))
            return "Locked";
        if (!isStranger || !(_hasLobby || isGuest || (_starts is not null && !_switches.Contains("start"))))
            return Enter(call, person, "joined");
        if (person.Is != Standing.Waiting)
            Add("waits", call.User).IsOfAudience = IsWebinar && !_hasLobby && !isGuest;
        person.Become(Standing.Waiting);
        person.IsGuest = isGuest;
        return "Waiting";
    }

    private Entry Enter(Call call, Person person, string kind)
    {
        var joined = Add(kind, call.User);
        if (person.Is == Standing.Waiting || (_hasLobby && person.AdmittedAt == 0 && call.User != _madeBy))
            person.AdmittedAt = joined.Seq;
        if (call.IsAdmin && !person.IsHost)
            Add("did", "");
        joined.IsOfAudience = IsWebinar && !call.IsAdmin && !person.IsHost;
        var keepsStage = person.Switches.Contains("stage");
        if (keepsStage)
            Add("did", "");
        if (!call.IsAdmin && !MaySend(person))
            person.Switches.Remove("mute");
        if (person.Switches.Contains("mute"))
            Add("did", "");
        person.Become(Standing.Here);
        if (keepsStage)
            person.Switches.Add("stage");
        person.IsHost |= call.IsAdmin;
        person.IsAdmin = call.IsAdmin;
        person.IsAttended = call.IsAttended;
        person.Device = call.Device;
        Invited.Remove(call.User);
        Stays[call.User] = new Stay(joined.Seq, FirstFor(person));
        return joined;
    }

    private Outcome Leave(Person person)
    {
        if (person.Is is not (Standing.Here or Standing.Waiting) && !(person.MayDecline && !HasEnded))
            return Outcome.Unchanged;
        var left = Add("left", person.Name);
        left.IsOfAudience = !IsListed(person);
        Drop(person);
        return left;
    }

    private Outcome Delete(Call call)
    {
        var person = Of(call.User);
        if (!Leads(call) && ReadsFrom(call.User) is null)
            return "NotInRoom";
        var hasNeverEntered = _hasLobby && person.AdmittedAt == 0 && call.User != _madeBy;
        var first =
            call.IsAdmin ? 1
            : hasNeverEntered ? Head + 1
            : FirstFor(person);
        if (Message(call.Number("seq"), first) is not { } message)
            return "NoSuchMessage";
        return message.User == call.User || Leads(call) ? Delete(message, call.User) : "NotHost";
    }

    private bool MayDo(Call call, Person whom) =>
        call.Act switch
        {
            "mute" or "unhand" or "unstage" => whom.Name == call.User || Leads(call),
            "unmute" or "hand" or "send" => whom.Name == call.User,
            "remove" or "unhost" when whom.IsAdmin => call.IsAdmin,
            _ => Leads(call),
        };

    private Outcome Do(Call call, Person whom)
    {
        var isAbsent = whom.Is is Standing.Stranger or Standing.Removed;
        return call.Act switch
        {
            "start" or "lock" or "pin" => Did(call, _switches.Add(call.Act)),
            "unlock" or "unpin" => Did(call, _switches.Remove(call.Act[2..])),
            "end" => End(call),
            "revokeLinks" => Did(call, ++Revocations > 0),
            "admit" => whom.Is is Standing.Waiting or Standing.Removed ? Admit(call, whom) : "NobodyThere",
            "invite" => whom.Is == Standing.Here || whom.IsHost ? Outcome.Unchanged : Admit(call, whom),
            "remove" or "unhost" when whom.IsHost && People.Count(person => person.IsHost) == 1 => "LastHost",
            "remove" => isAbsent ? "NobodyThere" : Remove(call, whom),
            "host" when whom.IsGuest => "NotAllowed",
            "host" => isAbsent ? "NobodyThere" : Appoint(call, whom, isHost: true),
            "unhost" => whom.Is == Standing.Stranger ? "NobodyThere" : Appoint(call, whom, isHost: false),
            _ when whom.Is != Standing.Here => whom.Name == call.User ? "NotInRoom" : "NobodyThere",
            "send" when !MaySend(whom) => "NotOnStage",
            "mute" when !MaySend(whom) => Outcome.Unchanged,
            "stage" when MaySend(whom) => Outcome.Unchanged,
            "stage" => whom.Switches.Remove("hand") ? Did(call, whom.Switches.Add("stage")) : "NoRaisedHand",
            "unstage" => Did(call, Unstage(whom)),
            "mute" or "hand" => Did(call, whom.Switches.Add(call.Act)),
            "unmute" or "unhand" => Did(call, whom.Switches.Remove(call.Act[2..])),
            _ => Did(call, isNews: true),
        };
    }

    private bool Unstage(Person whom)
    {
        var wasOnStage = whom.Switches.Remove("stage");
        if (!MaySend(whom))
            whom.Switches.Remove("mute");
        return wasOnStage;
    }

    private Outcome Did(Call call, bool isNews) => isNews ? Add("did", call.User) : Outcome.Unchanged;

    private Outcome Admit(Call call, Person whom)
    {
        var did = Add("did", call.User);
        if (whom.Is == Standing.Waiting || (whom.Is != Standing.Welcome && (_hasLobby || whom.IsGuest)))
            whom.AdmittedAt = did.Seq;
        whom.Become(Standing.Welcome);
        whom.MayDecline = call.Act == "invite";
        if (whom.MayDecline)
            Invited[whom.Name] = call.User;
        return did;
    }

    private Outcome Remove(Call call, Person whom)
    {
        var did = Add("did", call.User);
        EndStay(whom.Name, "Removed");
        Invited.Remove(whom.Name);
        whom.Become(Standing.Removed);
        whom.IsHost = false;
        return did;
    }

    private Outcome Appoint(Call call, Person whom, bool isHost)
    {
        if (whom.IsHost == isHost)
            return Outcome.Unchanged;
        SetHost(whom, isHost);
        return Add("did", call.User);
    }

    private Outcome End(Call call)
    {
        var did = Add("did", call.User);
        HasEnded = true;
        Invited.Clear();
        foreach (
            var person in People.Where(person => person.Is is Standing.Here or Standing.Welcome or Standing.Waiting)
        )
        {
            person.ReadsAfterEnd = person.Is == Standing.Here || (person.Is == Standing.Welcome && !person.IsGuest);
            EndStay(person.Name, "Ended");
            person.Become(Standing.Welcome);
        }

        return did;
    }

    internal sealed class Person(string name)
    {
        public string Name => name;

        public Standing Is { get; set; }

        public bool IsHost { get; set; }

        public bool IsGuest { get; set; }

        public bool IsAdmin { get; set; }

        public bool IsAttended { get; set; }

        public bool MayDecline { get; set; }

        public bool ReadsAfterEnd { get; set; }

        public int Device { get; set; }

        /// <summary>The event from which they read, if they had to wait or passed a lobby; else 0.</summary>
        public long AdmittedAt { get; set; }

        /// <summary>The acts <c>mute</c>, <c>hand</c> and <c>stage</c> that are in force.</summary>
        public HashSet<string> Switches { get; } = [];

        public void Become(Standing standing)
        {
            Is = standing;
            IsAdmin = MayDecline = false;
            Switches.ExceptWith(["hand", "stage"]);
        }
    }
}
