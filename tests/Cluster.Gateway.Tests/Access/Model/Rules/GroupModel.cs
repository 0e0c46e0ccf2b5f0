namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>A public or private room: its members and their roles.</summary>
internal sealed class GroupModel(string kind, string name) : ChatModel(kind, name)
{
    private const int Guest = 0,
        Member = 1,
        Moderator = 2,
        Owner = 3;

    private static readonly string[] s_roles = ["guest", "member", "moderator", "owner"];

    private readonly Dictionary<string, int> _ranks = [];
    private readonly HashSet<string> _banned = [];
    private readonly HashSet<string> _formerGuests = [];
    private string? _returnsAsOwner;
    private bool _sharesHistory;

    public override IEnumerable<(string User, string Role)> Roles =>
        _ranks.Select(member => (member.Key, s_roles[member.Value]));

    public override Outcome Apply(Call call) =>
        call.Name switch
        {
            "join" when !Exists && Kind == "private" => "NotInvited",
            "join" when !Exists && World.IsBot(call.User) => Admit(Create(call)),
            "create" or "join" when !Exists => Found(call),
            "deleteRoom" when Exists && (call.IsAdmin || _ranks.GetValueOrDefault(call.User) == Owner) => Destroy(call),
            "create" => "RoomExists",
            "join" => Join(call),
            "leave" => Leave(call.User),
            "do" when Exists && call.IsAdmin => Do(call, Owner),
            "do" => _ranks.TryGetValue(call.User, out var rank) ? Do(call, rank) : "NotInRoom",
            _ => Write(call),
        };

    public override void Erase(string user)
    {
        base.Erase(user);
        Remove(user, "NotInRoom");
        _formerGuests.Remove(user);
        if (_returnsAsOwner == user)
            _returnsAsOwner = null;
    }

    protected override bool Curates(string user) => Moderates(user);

    protected override bool Moderates(string user) => _ranks.GetValueOrDefault(user) >= Moderator;

    private Entry Found(Call call)
    {
        _sharesHistory = call.Flag("sharedHistory");
        return Enter(Create(call), Owner);
    }

    private Entry Destroy(Call call)
    {
        _ranks.Clear();
        _banned.Clear();
        _formerGuests.Clear();
        _returnsAsOwner = null;
        return AddTombstone(call.User);
    }

    private Entry Enter(Entry joined, int rank)
    {
        Invited.Remove(joined.User);
        Stays[joined.User] = new Stay(joined.Seq, Kind == "private" && !_sharesHistory ? joined.Seq : DeletedSeq + 1);
        _ranks[joined.User] = rank;
        return joined;
    }

    private Outcome Join(Call call)
    {
        var user = call.User;
        if (Stays.TryGetValue(user, out var stay))
            return new(Outcome.Accepted, stay.Since);
        var isEmpty = Stays.Count == 0;
        var reclaims = _returnsAsOwner == user && !_ranks.ContainsValue(Owner) && (IsClosed || !isEmpty);
        var canBeInvited = _ranks.Any(member => member.Value > Guest && !World.IsBot(member.Key));
        if (Kind == "private" && !call.IsAdmin && (!reclaims || canBeInvited) && !Invited.ContainsKey(user))
            return "NotInvited";
        if (_banned.Contains(user))
            return "Removed";
        if (IsClosed && !reclaims)
            return "Closed";
        return Admit(Add("joined", user));
    }

    private Entry Admit(Entry joined)
    {
        var user = joined.User;
        var isEmpty = Stays.Count == 0;
        var wasGuest = _formerGuests.Remove(user);
        var owns = !_ranks.ContainsValue(Owner) && _returnsAsOwner == user;
        Enter(
            joined,
            wasGuest ? Guest
                : owns ? Owner
                : Member
        );
        if (wasGuest || owns != isEmpty)
            Add("did", "");
        return joined;
    }

    private Outcome Leave(string user)
    {
        if (!Stays.ContainsKey(user))
            return Invited.Remove(user) ? Add("did", user) : Outcome.Unchanged;
        var left = Add("left", user);
        for (var roles = Remove(user, "NotInRoom"); roles > 0; roles--)
            Add("did", "");
        return left;
    }

    /// <summary>
    /// Returns how many roles the room announces for a lost owner: that of the senior member, and that of the heir.
    /// </summary>
    private int Remove(string user, string code)
    {
        Invited.Remove(user);
        EndStay(user, code);
        if (!_ranks.Remove(user, out var rank))
            return 0;
        if (rank == Guest)
            _formerGuests.Add(user);
        if (rank != Owner || _ranks.ContainsValue(Owner))
            return 0;
        var senior = _ranks.Keys.MinBy(other => (-_ranks[other], Stays[other].Since));
        var heir = _ranks
            .Keys.Where(other => _ranks[other] == Moderator && !World.IsBot(other))
            .MinBy(other => (-_ranks[other], Stays[other].Since));
        if (heir is not null)
            _ranks[heir] = Owner;
        else
            _returnsAsOwner = code == "Removed" ? null : user;
        return new[] { senior, heir }.OfType<string>().Distinct().Count();
    }

    private Outcome Do(Call call, int rank)
    {
        var whom = call.Text("whom");
        var needed = call.Act switch
        {
            "invite" => Member,
            "remove" or "ban" or "forgive" or "title" or "topic" => Moderator,
            _ => Owner,
        };
        if (rank < needed || _ranks.GetValueOrDefault(whom) > rank)
            return "NotAllowed";
        return call.Act switch
        {
            "invite" when _banned.Contains(whom) => "Removed",
            "invite" => Stays.ContainsKey(whom) || (Invited.ContainsKey(whom) && !call.ReplacesInvitation)
                ? Outcome.Unchanged
                : Invite(call),
            "remove" => Stays.ContainsKey(whom) || Invited.ContainsKey(whom) ? Expel(call) : "NobodyThere",
            "ban" => _banned.Add(whom) ? Expel(call) : Outcome.Unchanged,
            "forgive" => _banned.Remove(whom) ? Add("did", call.User) : "NobodyThere",
            "title" or "topic" => Describe(call),
            "close" or "open" => Close(call),
            _ => Appoint(call, Array.IndexOf(s_roles, call.Act)),
        };
    }

    private Outcome Invite(Call call)
    {
        Invited[call.Whom] = call.User;
        var did = Add("did", call.User);
        if (World.IsBot(call.Whom))
            Admit(Add("joined", call.Whom));
        return did;
    }

    private Outcome Expel(Call call)
    {
        var did = Add("did", call.User);
        for (var roles = Remove(call.Whom, "Removed"); roles > 0; roles--)
            Add("did", "");
        foreach (
            var (invited, _) in Invited.Where(invitation => call.Act == "ban" && invitation.Value == call.Whom).ToList()
        )
        {
            Invited.Remove(invited);
            Add("did", "");
        }

        return did;
    }

    private Outcome Close(Call call)
    {
        if (IsClosed == (call.Act == "close"))
            return Outcome.Unchanged;
        IsClosed = !IsClosed;
        return Add("did", call.User);
    }

    private Outcome Appoint(Call call, int rank)
    {
        if (!_ranks.TryGetValue(call.Whom, out var before))
            return "NobodyThere";
        if (before == rank)
            return Outcome.Unchanged;
        if (before == Owner && _ranks.Values.Count(other => other == Owner) == 1)
            return "LastOwner";
        _ranks[call.Whom] = rank;
        return Add("did", call.User);
    }
}
