namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>A direct conversation, which either user may block or hide.</summary>
internal sealed class ConversationModel(string one, string other)
    : ChatModel("direct", string.Join(',', new[] { one, other }.Order(StringComparer.Ordinal)))
{
    /// <summary>Where the next owner of an erased id begins to read.</summary>
    private readonly Dictionary<string, long> _begins = [];

    public string[] Users { get; } = [one, other];

    public HashSet<string> Blockers { get; } = [];

    public HashSet<string> HiddenBy { get; } = [];

    public override IEnumerable<(string User, string Role)> Roles => Stays.Keys.Select(user => (user, "member"));

    public override Outcome Apply(Call call) =>
        call.Name switch
        {
            "block" => Block(call),
            _ when IsBlocked(call) => "Blocked",
            "create" when Exists => "RoomExists",
            "create" or "join" => Join(call),
            "leave" => Hide(call.User),
            "do" => Stays.ContainsKey(call.User) || (Exists && call.IsAdmin) ? "NotAllowed" : "NotInRoom",
            "say" => Say(call),
            _ => Write(call),
        };

    public IEnumerable<Entry> OfBotFor(string user) =>
        From(ReadsFrom(user) ?? long.MaxValue)
            .Where(entry => entry.IsMessage && entry.User != user && World.IsBot(entry.User));

    public override void Erase(string user)
    {
        foreach (var message in OfBotFor(user))
            message.Delete();
        base.Erase(user);
        if (!Users.Contains(user) || !(Exists || Log.Exists(entry => entry.User == user)))
            return;
        Blockers.Remove(user);
        HiddenBy.Remove(user);
        EndStay(user, "NotInRoom");
        _begins[user] = Head + 1;
    }

    protected override Entry End(Entry message)
    {
        HiddenBy.Clear();
        return base.End(message);
    }

    protected override bool Curates(string user) => true;

    protected override bool Moderates(string user) => false;

    protected override long FirstChangeable(string user) => _begins.GetValueOrDefault(user, 1);

    /// <summary>A blocked user may still read, and take back what they wrote.</summary>
    private bool IsBlocked(Call call) =>
        call.User.Length > 0
        && Blockers.Contains(NameFor(call.User))
        && call.Name switch
        {
            "leave" or "delete" => false,
            "react" => !call.Flag("off"),
            "join" => !Exists,
            _ => true,
        };

    private Outcome Block(Call call) =>
        (call.Flag("off") ? Blockers.Remove(call.User) : Blockers.Add(call.User))
            ? Add("blocked", call.User)
            : Outcome.Unchanged;

    private Outcome Hide(string user)
    {
        if (Exists)
            HiddenBy.Add(user);
        return Outcome.Unchanged;
    }

    private Outcome Join(Call call)
    {
        HiddenBy.Remove(call.User);
        if (!Exists)
        {
            var created = Create(call);
            foreach (var user in Users)
                Enter(user, created.Seq);
        }

        if (!Stays.ContainsKey(call.User))
            Enter(call.User, Add("joined", call.User).Seq);
        return new(Outcome.Accepted, Stays[call.User].Since);
    }

    /// <summary>A message brings the conversation to both users, also to the next owner of an erased id.</summary>
    private Outcome Say(Call call)
    {
        if (call.User.Length == 0 && !Exists)
            return "NotInRoom";
        if (!HasFiles(call))
            return "NoSuchFile";
        if (call.User.Length > 0)
            Join(call);
        foreach (var user in Users.Except(Stays.Keys).ToList())
            Enter(user, _begins[user] - 1);
        HiddenBy.Clear();
        return Write(call);
    }

    private void Enter(string user, long since) => Stays[user] = new Stay(since, FirstChangeable(user));
}
