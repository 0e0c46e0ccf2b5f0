namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>What all kinds of room have: a history, and who may read which part of it.</summary>
/// <param name="kind">The field that names it in the protocol.</param>
/// <param name="name">Its name; for a conversation both users, in order and with a comma between.</param>
internal abstract class RoomModel(string kind, string name)
{
    public string Kind => kind;

    public string Name => name;

    public string Label { get; } = $"{kind}:{name}";

    public List<Entry> Log { get; } = [];

    public long Head => Log.Count;

    /// <summary>A read position covers the ends of streamed messages that follow it before the next message.</summary>
    public long CoveredBy(long position) =>
        Log.Where(entry => entry.Seq > position)
            .TakeWhile(entry => entry.Kind != "message")
            .LastOrDefault(entry => entry.Of?.EndSeq == entry.Seq)
            ?.Seq
        ?? Math.Min(position, Head);

    public long ExpiredUpTo { get; set; }

    /// <summary>The tombstone of the last room of this name.</summary>
    public long DeletedSeq { get; protected set; }

    public Dictionary<string, Choice> Choices { get; } = [];

    /// <summary>Every read position that a member has had. Receipts run behind the steps.</summary>
    public HashSet<(string User, long Read)> Receipts { get; } = [];

    public bool Exists { get; protected set; }

    /// <summary>Whether the application can post a system message.</summary>
    public abstract bool IsOpen { get; }

    /// <summary>The present members.</summary>
    public Dictionary<string, Stay> Stays { get; } = [];

    /// <summary>Each with the user who invited them.</summary>
    public Dictionary<string, string> Invited { get; } = [];

    /// <summary>The users who have it in their list other than by invitation, with their roles.</summary>
    public abstract IEnumerable<(string User, string Role)> Roles { get; }

    public string NameFor(string user) => kind == "direct" ? name.Split(',').First(one => one != user) : name;

    /// <summary>The first event that the user may ask for; null if they may read nothing.</summary>
    public virtual long? ReadsFrom(string user) => Stays.GetValueOrDefault(user)?.From;

    public IEnumerable<Entry> From(long first) => Log.Where(entry => entry.Seq >= first && entry.Seq > ExpiredUpTo);

    /// <summary>Null if there is no such message from <paramref name="first"/> on.</summary>
    public Entry? Message(long? seq, long first = 1) =>
        From(first).FirstOrDefault(entry => entry.Seq == seq && entry.IsMessage);

    /// <summary>Decides on a command that has passed the policy, and takes its effect in.</summary>
    public abstract Outcome Apply(Call call);

    /// <summary>Notes the events that an erasure or the passing of time has added.</summary>
    public void GrowTo(long head)
    {
        while (Head < head)
            Add(Entry.Unknown, "");
    }

    public virtual void Erase(string user)
    {
        foreach (var entry in Log)
            entry.Erase(user);
        Invited.Remove(user);
        Choices.Remove(user);
    }

    /// <summary>What never changes of an event.</summary>
    public Facts Identity(Entry entry)
    {
        var item = $"{Label} #{entry.Seq}";
        var facts = new Facts().Require(item);
        if (entry.Answers > 0)
            facts.Require($"{item} answers {entry.Answers}");
        return entry.Kind == Entry.Unknown
            ? facts.AllowAny($"{item} is ")
            : facts.Require($"{item} is {entry.Kind} by {entry.User}");
    }

    /// <summary>What an item shows to a user who may read from <paramref name="first"/> on.</summary>
    public Facts Item(Entry entry, long first)
    {
        var item = $"{Label} #{entry.Seq}";
        var facts = Identity(entry).Require(Facts.Shows(item, entry.Content)).Allow(Facts.Shows(item, entry.Title));
        facts.Require(entry.Reactions.Select(reaction => $"{item} has {reaction.Emoji} of {reaction.User}"));
        if (entry.Emoji.Length > 0)
            facts.Require($"{item} has {entry.Emoji} of {entry.User}");
        if (entry.Of is { IsMessage: true } edited && edited.LastEdit == entry && edited.Seq >= first)
            facts.Require(Facts.Shows(item, edited.Text, edited.Data));
        return facts;
    }

    protected Entry Add(string what, string user)
    {
        Log.Add(new Entry(Head + 1, what, user));
        return Log[^1];
    }

    protected Entry AddMessage(Call say)
    {
        var message = Add("message", say.User);
        message.Text = say.Text("text");
        message.Data = say.Text("data");
        message.Draft = say.Flag("streamed") ? message.Text : null;
        message.Reply = say.Number("reply") ?? 0;
        message.Answers = say.Number("answers") ?? 0;
        return message;
    }

    protected Entry Delete(Entry message, string user)
    {
        message.Delete();
        return Add("deleted", user);
    }

    /// <summary>The newest event ends the user's membership, if there is one.</summary>
    protected void EndStay(string user, string code)
    {
        if (Stays.Remove(user, out var stay))
            stay.End = (Head, code);
        foreach (var entry in Log)
            entry.Mentioned.Remove(user);
    }
}
