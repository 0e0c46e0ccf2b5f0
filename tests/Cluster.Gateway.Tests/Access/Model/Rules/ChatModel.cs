namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// The messages, files, pins and description that public rooms, private rooms and conversations have.
/// </summary>
internal abstract class ChatModel(string kind, string name) : RoomModel(kind, name)
{
    private Entry? _topic;

    public string Title { get; private set; } = "";

    public string Topic => _topic?.Text ?? "";

    public string Data { get; private set; } = "";

    public HashSet<Entry> Pinned { get; } = [];

    /// <summary>All files that were ever uploaded, and those of them that no message has taken yet.</summary>
    public List<Upload> Uploads { get; } = [];

    public List<Upload> Unsent { get; } = [];

    /// <summary>The unsent files of deleted rooms, which last until the purge.</summary>
    public List<Upload> Abandoned { get; } = [];

    public bool IsClosed { get; protected set; }

    public override bool IsOpen => Exists && !IsClosed;

    /// <summary>The file, if the user may download it.</summary>
    public Upload? FileFor(string user, string id) =>
        ReadsFrom(user) is { } first
            ? From(first)
                .SelectMany(entry => entry.Files.Concat(entry.Thumbnails))
                .FirstOrDefault(file => file.Id == id)
            : null;

    /// <summary>A message and its replies, also deleted ones; none if it has expired.</summary>
    public List<Entry> ThreadOf(long root) =>
        From(root).Where(entry => entry.Kind == "message" && (entry.Seq == root || entry.Reply == root)).ToList()
            is [var first, ..] thread
        && first.Seq == root
            ? thread
            : [];

    public override void Erase(string user)
    {
        base.Erase(user);
        Unsent.RemoveAll(file => file.User == user);
    }

    /// <summary>Whether the user may pin messages and set the room's data.</summary>
    protected abstract bool Curates(string user);

    protected abstract bool Moderates(string user);

    /// <summary>The first message that the user may change. An admin need not be a member.</summary>
    protected virtual long FirstChangeable(string user) => ReadsFrom(user) ?? DeletedSeq + 1;

    protected bool HasFiles(Call say) => FilesOf(say).Count == say.List("files").Count;

    protected Entry Create(Call call)
    {
        Exists = true;
        var created = _topic = Add("created", call.User);
        if (call.Name != "create")
            return created;
        Title = created.Title = call.Text("title");
        Data = call.Text("data");
        created.Text = call.Text("topic");
        created.Data = Data;
        return created;
    }

    protected Entry AddTombstone(string user)
    {
        var tombstone = Add("roomDeleted", user);
        foreach (var member in Stays.Keys.ToList())
            EndStay(member, "RoomDeleted");
        foreach (var entry in Log)
            entry.Draft = null;
        Abandoned.AddRange(Unsent);
        Uploads.RemoveAll(Unsent.Remove);
        Invited.Clear();
        Pinned.Clear();
        Choices.Clear();
        Exists = IsClosed = false;
        Title = Data = "";
        DeletedSeq = tombstone.Seq;
        return tombstone;
    }

    protected Entry Describe(Call call)
    {
        var did = Add("did", call.User);
        did.Text = call.Text("text");
        if (call.Act == "title")
            Title = did.Text;
        else
            _topic = did;
        return did;
    }

    protected Outcome Write(Call call)
    {
        var isAdmin = call.IsAdmin && Exists;
        var overrules = isAdmin && (call.Name is "delete" or "setData" || (call.Name == "react" && call.Flag("off")));
        var needsNoMembership =
            overrules
            || call.User.Length == 0
            || (isAdmin && call.Name is "pinMessage" or "unpinMessage" or "stopMessage" or "deleteRoom");
        if (!Exists || !(needsNoMembership || Stays.ContainsKey(call.User)))
            return "NotInRoom";
        if (call.Name == "deleteRoom")
            return "NotAllowed";
        if (IsClosed && call.Name != "delete" && !overrules)
            return "Closed";
        if (call.Name == "say")
            return HasFiles(call) ? Post(call) : "NoSuchFile";
        if (call.Name == "setData")
            return isAdmin || Curates(call.User) ? SetData(call) : "NotAllowed";
        if (call.Name == "append")
            return Append(call);
        if (Message(call.Number("seq"), FirstChangeable(call.User)) is not { } message)
            return "NoSuchMessage";
        var isOwn = message.User == call.User;
        return call.Name switch
        {
            "edit" when isOwn => message.Draft is null ? Edit(call, message) : "StillOpen",
            "stopMessage" when isOwn || isAdmin || Curates(call.User) || AskedIn(message, call.User) => message.Draft
                is null
                ? Outcome.Unchanged
                : End(message),
            "delete" when isOwn || isAdmin || Moderates(call.User) => Delete(message, call.User),
            "delete" when Kind == "direct" && World.IsBot(message.User) => Delete(message, call.User),
            "react" => React(call, message),
            "pinMessage" when isAdmin || Curates(call.User) => Pinned.Add(message)
                ? Add("pinned", call.User)
                : Outcome.Unchanged,
            "unpinMessage" when isAdmin || Curates(call.User) => Pinned.Remove(message)
                ? Add("pinned", call.User)
                : Outcome.Unchanged,
            _ => "NotAllowed",
        };
    }

    private List<Upload> FilesOf(Call say) =>
        Unsent.FindAll(file => file.User == say.User && say.List("files").Contains(file.Id));

    private Outcome Post(Call call)
    {
        var files = FilesOf(call);
        Unsent.RemoveAll(files.Contains);
        var message = AddMessage(call);
        message.Files.AddRange(files);
        var thumbnail = (string?)call.Fields["thumbnails"]?[0]?["id"];
        if (files is [{ IsPicture: true }])
            message.Thumbnails.AddRange(
                Unsent.Where(file => file.Id == thumbnail && file.User == call.User && file.IsPicture)
            );
        Unsent.RemoveAll(message.Thumbnails.Contains);
        Mention(message);
        return message;
    }

    private Outcome SetData(Call call)
    {
        var set = Add("data", call.User);
        Data = set.Data = call.Text("data");
        return set;
    }

    private Entry Edit(Call call, Entry message)
    {
        message.FormerContent.Add(message.Text);
        message.Text = call.Text("text");
        Mention(message);
        message.LastEdit = Add("edited", call.User);
        message.LastEdit.Of = message;
        return message.LastEdit;
    }

    private bool AskedIn(Entry answer, string user) =>
        From(1)
            .Any(entry =>
                entry.Seq == Math.Max(answer.Reply, answer.Answers) && entry.Kind == "message" && entry.User == user
            );

    private Outcome Append(Call call)
    {
        if (Message(call.Number("seq")) is not { Draft: not null } message)
            return "NotOpen";
        if (message.User != call.User)
            return "NotAllowed";
        if (call.Number("piece") > message.Pieces + 1)
            return "WrongPiece";
        if (call.Number("piece") <= message.Pieces)
            return call.Text("text") == message.LastPiece ? Outcome.Done : "WrongPiece";
        message.LastPiece = call.Text("text");
        message.Pieces++;
        message.Draft += call.Text("text");
        if (call.Flag("last"))
            End(message);
        return Outcome.Done;
    }

    protected virtual Entry End(Entry message)
    {
        var end = Edit(new Call(message.User, "edit") { Fields = { ["text"] = message.Draft } }, message);
        message.Draft = null;
        message.EndSeq = end.Seq;
        return end;
    }

    private Outcome React(Call call, Entry message)
    {
        var reaction = (call.Text("text"), call.User);
        if (!(call.Flag("off") ? message.Reactions.Remove(reaction) : message.Reactions.Add(reaction)))
            return Outcome.Unchanged;
        var reacted = Add("reacted", call.User);
        reacted.Emoji = call.Text("text");
        return reacted;
    }

    private void Mention(Entry message) =>
        message.Mentioned = [
            .. message
                .Text.Split(' ')
                .Where(word => word is ['@' or '＠', ..])
                .Select(word => word[1..])
                .Concat(Kind == "direct" ? [] : WritersBefore(message))
                .Where(user => user != message.User && Stays.ContainsKey(user)),
        ];

    /// <summary>Those who have written in a reply's thread before it, during their present stay.</summary>
    private IEnumerable<string> WritersBefore(Entry reply) =>
        from entry in ThreadOf(reply.Reply)
        where entry.Seq < reply.Seq && Stays.TryGetValue(entry.User, out var stay) && entry.Seq > stay.Since
        select entry.User;
}
