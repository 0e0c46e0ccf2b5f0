namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// The feed must bring every event in its room's order, and tell of missed messages. It runs behind the steps, so it
/// may show what held at any moment since an event, and must show what has held all the time. Only an erasure ends that
/// at once.
/// </summary>
/// <param name="world">The model.</param>
/// <param name="feed">What the handlers got.</param>
/// <param name="findings">Gets the violations.</param>
/// <param name="offline">A user who never opens a connection.</param>
internal sealed class FeedCheck(World world, FeedRecorder feed, Findings findings, string offline)
{
    private readonly NoticeCheck _notices = new(world);
    private readonly Dictionary<RoomModel, long> _delivered = [];
    private readonly Dictionary<(Entry Message, string User), bool> _isAlwaysDue = [];
    private readonly HashSet<(Entry Message, string User)> _everDue = [];
    private readonly HashSet<(Entry Message, string User)> _told = [];

    public void AfterStep()
    {
        foreach (var room in world.Rooms.OfType<ChatModel>())
        {
            foreach (var message in room.Log.Where(entry => entry.Kind == "message"))
            {
                _notices.AfterStep(room, message);
                var missers = room.Stays.Keys.Where(user => Misses(room, message, user)).ToList();
                _everDue.UnionWith(missers.Select(user => (message, user)));
                var key = (message, offline);
                _isAlwaysDue[key] =
                    _isAlwaysDue.GetValueOrDefault(key, true)
                    && missers.Contains(offline)
                    && !world.HasBlocked(offline, message.User);
            }
        }
    }

    /// <summary>Checks what has come so far.</summary>
    /// <param name="erased">
    /// The user whose erasure has just run. Meanwhile their messages may have lost their content already, and the
    /// erasure's own events may name the reactions that they take back.
    /// </param>
    public void Drain(string? erased = null)
    {
        foreach (var room in world.Rooms)
        {
            while (feed.Of(room.Label).Take() is { } signal)
                Check(room, signal, erased);
        }
    }

    public async Task CatchUpAsync(bool withMissed)
    {
        foreach (var room in world.Rooms)
        {
            while (!findings.HasDiverged && Awaited(room, withMissed) is { } awaited)
            {
                if (await feed.Of(room.Label).NextAsync() is { } signal)
                    Check(room, signal);
                else
                    findings.Diverge(Violation.Missed, "feed", awaited);
            }
        }

        Drain();
    }

    private bool Misses(ChatModel room, Entry message, string user) =>
        room.Stays[user].HasNotRead(message)
        && !World.IsBot(user)
        && world.Policy.Allows(user, "Read", room.Label)
        && room.Choices.GetValueOrDefault(user) is { IsMuted: false, Level: not "none" }
        && (room is ConversationModel ? message.IsMessage && message.User != user : world.Mentions(message, user));

    private string? Awaited(RoomModel room, bool withMissed) =>
        _delivered.GetValueOrDefault(room) < room.Head ? $"{room.Label} #{_delivered.GetValueOrDefault(room) + 1}"
        : withMissed
        && room.Log.Find(entry => _isAlwaysDue.GetValueOrDefault((entry, offline)) && !_told.Contains((entry, offline)))
            is { } missed
            ? $"{offline} has missed {room.Label} #{missed.Seq}"
        : withMissed ? _notices.Awaited(room)
        : null;

    private void Check(RoomModel room, Signal signal, string? erased = null)
    {
        var seq = (long)signal.Data["seq"]!;
        if (room.Log.ElementAtOrDefault((int)seq - 1) is not { } entry)
        {
            findings.Diverge(Violation.Forbidden, "feed", $"an event that the model lacks: {signal}");
            return;
        }

        var subject = $"{room.Label} #{seq}";
        var content = entry.Of ?? entry;
        var shown = new Facts().Allow(
            Facts.Shows(subject, [entry.Title, .. content.Content, .. content.FormerContent])
        );
        var isBeingErased =
            entry.User == erased
            || (erased is not null && (room as ConversationModel)?.OfBotFor(erased).Contains(entry) == true);
        if (entry is { IsMessage: true, LastEdit: null } && !isBeingErased)
            shown.Require(Facts.Shows(subject, entry.Content));
        if (entry.Kind == "message" || (erased is not null && entry.Kind == Entry.Unknown))
            shown.AllowAny($"{subject} has ");
        if (entry.Emoji.Length > 0)
            shown.Require($"{subject} has {entry.Emoji} of {entry.User}");

        // A handler's entry has one kind for all that only conferences have.
        var kind = entry.Kind is "scheduled" or "waits" ? "did" : entry.Kind;
        findings.Compare(
            "feed",
            shown.Add(room.Identity(new Entry(seq, kind, entry.User) { Answers = entry.Answers })),
            Observed.Item(room.Label, signal.Data)
        );
        if ((string?)signal.Data["notified"] is { } notified)
        {
            if (!_notices.Take(room, entry, notified))
                findings.Add(Violation.Forbidden, "notices", $"{notified} is told of {subject}");
            return;
        }

        if ((string?)signal.Data["recipient"] is { } user)
        {
            _told.Add((entry, user));
            if (!_everDue.Contains((entry, user)))
                findings.Add(Violation.Forbidden, "missed messages", $"{user} is told of {subject}");
            return;
        }

        var delivered = _delivered.GetValueOrDefault(room);
        if (seq > delivered + 1)
            findings.Diverge(Violation.Missed, "feed", $"a gap before {subject}");
        _delivered[room] = Math.Max(delivered, seq);
    }
}
