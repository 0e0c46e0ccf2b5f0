namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>What the answer to a query must and may show.</summary>
internal sealed class Queries(World world, Call call)
{
    private string User => call.User;

    private RoomModel Room => call.Room!;

    private IEnumerable<ChatModel> OwnChats =>
        world.Rooms.OfType<ChatModel>().Where(room => room.Stays.ContainsKey(User));

    private bool MayDescribe => call.IsTrusted || Room.Stays.ContainsKey(User) || (call.IsAdmin && Room.Exists);

    private long? FirstReadable => call.IsTrusted ? Room.DeletedSeq + 1 : Room.ReadsFrom(User);

    /// <summary>Null if the call is no such query.</summary>
    public Outcome? Answer() =>
        call.Name switch
        {
            "history" => FirstReadable is { } first ? History(first) : "NotInRoom",
            "search" when call.Room is null => All(
                OwnChats.Where(room => world.Policy.Allows(call, room, "Read", "Search")).Select(Search)
            ),
            "search" => Room.ReadsFrom(User) is not null ? Search(Room)
            : call.IsTrusted ? new Facts()
            : "NotInRoom",
            "mentions" => All(OwnChats.Where(room => world.Policy.Allows(call, room, "Read")).Select(Mentions)),
            "pinnedMessages" => FirstReadable is { } first
                ? Items(Room, first, ((ChatModel)Room).Pinned.Contains)
                : "NotInRoom",
            "inviter" => new Facts().Allow(Room.Invited.TryGetValue(User, out var by) ? [$"invited by {by}"] : []),
            "threads" => FirstReadable is { } first ? Threads(first) : "NotInRoom",
            "answers" => FirstReadable is null ? "NotInRoom" : new Facts(), // The model's bots are no assistants.
            "info" when MayDescribe && call.IsAdmin => Info((ChatModel)Room, withData: true)
                .Require($"{Room.Label} is administered"),
            "info" => MayDescribe ? Info((ChatModel)Room, withData: true) : "NotInRoom",
            "members" => MayDescribe ? Members() : "NotInRoom",
            "receipts" => FirstReadable is null ? "NotInRoom" : Receipts(),
            "state" => State((ConferenceModel)Room),
            "rooms" => All(world.ListOf(User).Where(IsListed).Select(Own)),
            "directory" => All(
                world.Rooms.OfType<GroupModel>().Where(IsInDirectory).Select(room => Info(room, withData: false))
            ),
            "allRooms" => world.Policy.IsAdmin(User, PolicyModel.AllRooms) ? AllRooms() : "NotAllowed",
            "blocked" => new Facts().Require(
                world.Profiles.Keys.Where(other => world.HasBlocked(User, other)).Select(other => $"blocked {other}")
            ),
            "presence" => All(call.List("users").Select(Presence)),
            "users" => new Facts().Allow(
                call.List("users")
                    .Where(user => World.IsBot(user) || !IsStranger(user))
                    .SelectMany(user => Facts.Shows(user, world.Profiles[user].DisplayName))
            ),
            _ => null,
        };

    /// <summary>
    /// The export has what the user wrote and has not deleted, and besides it only the titles of their rooms.
    /// </summary>
    public Facts Export()
    {
        var profile = world.Profiles[User];
        var facts = new Facts()
            .Require(Facts.Shows("export", [profile.Status, .. profile.Notes, .. world.Reports.ExportOf(User)]))
            .Allow(Facts.Shows("export", profile.DisplayName));
        foreach (var room in world.Rooms)
        {
            var own = room.Log.FindAll(entry => entry.User == User && !entry.IsErased);
            var kept = own.Where(entry => entry.IsMessage && entry.Seq > Math.Max(room.ExpiredUpTo, room.DeletedSeq));
            facts.Require(Facts.Shows("export", kept.SelectMany(entry => entry.Content)));
            facts.Allow(Facts.Shows("export", own.SelectMany(entry => entry.Content.Append(entry.Title))));
            if (room is ConversationModel conversation)
                facts.Require(Facts.Shows("export", conversation.OfBotFor(User).SelectMany(entry => entry.Content)));
            if (room is not ChatModel chat)
                continue;
            var files = chat
                .Log.SelectMany(entry => entry.Files.Concat(entry.Thumbnails))
                .Concat([.. chat.Unsent, .. chat.Abandoned])
                .Where(file => file.User == User);
            facts.Allow(Facts.Shows("export", files.Select(file => file.Name)));
            if (chat.Stays.ContainsKey(User) || chat.Invited.ContainsKey(User))
                facts.Allow(Facts.Shows("export", chat.Title));
        }

        return facts;
    }

    private static Facts All(IEnumerable<Facts> parts) => parts.Aggregate(new Facts(), (all, part) => all.Add(part));

    private static Facts Items(RoomModel room, long first, Func<Entry, bool> isWanted) =>
        All(
            room.From(first).Where(entry => entry.IsMessage && isWanted(entry)).Select(entry => room.Item(entry, first))
        );

    private static Facts Info(ChatModel room, bool withData) =>
        new Facts()
            .Require($"{room.Label} has {room.Stays.Count} members", $"{room.Label} ends at {room.Head}")
            .Require(Facts.Shows(room.Label, room.Title, room.Topic, withData ? room.Data : ""));

    private bool IsListed(RoomModel room) =>
        call.IsTrusted ? room is ChatModel : world.Policy.Allows(call, room, "List");

    private bool IsInDirectory(GroupModel room) =>
        room is { Kind: "room", Stays.Count: > 0 } && world.Policy.Allows(call, room, "List", "Join");

    private Facts AllRooms() =>
        All(
            world
                .Rooms.OfType<ChatModel>()
                .Where(room => room.Head > room.DeletedSeq && IsListed(room) && world.Policy.IsAdmin(User, room.Label))
                .Select(room => Info(room, withData: true))
        );

    private Facts History(long first)
    {
        var limit = (int)call.Number("limit")!.Value;
        var before = Math.Min(call.Number("before") ?? 0, Room.Head + 1);
        var page = call.Number("after") is { } after
            ? Room.From(first).Where(entry => entry.Seq > after).Take(limit)
            : Room.From(first).Where(entry => entry.Seq < before).TakeLast(limit);

        // The application gets a new room's topic from its description.
        return All(
            page.Select(entry =>
                call.IsTrusted && entry.Kind == "created" ? Room.Identity(entry) : Room.Item(entry, first)
            )
        );
    }

    /// <summary>An edit may take the index a few seconds, so its new text need not be found yet.</summary>
    private Facts Search(RoomModel room)
    {
        var text = call.Text("text");
        var first = room.ReadsFrom(User)!.Value;
        var isNewText = (Entry message) =>
            message.FormerContent.Any(former => !former.Contains(text, StringComparison.Ordinal));
        var matches = (Entry message) =>
            message
                .Files.Select(file => file.Name)
                .Append(message.Text)
                .Any(part => part.Contains(text, StringComparison.Ordinal))
            && call.Text("author") is var author
            && (author.Length == 0 || author == message.User)
            && (call.Number("reply") ?? message.Reply) == message.Reply;
        return Items(room, first, message => matches(message) && !isNewText(message))
            .Add(Items(room, first, matches), isRequired: false);
    }

    private Facts Mentions(ChatModel room) =>
        Items(room, room.Stays[User].From, message => world.Mentions(message, User));

    private Facts Threads(long first) =>
        new Facts().Require(
            from root in call.Fields["seqs"]!.AsArray().Select(seq => (long)seq!)
            where root >= first
            from entry in ((ChatModel)Room).ThreadOf(root)
            from fact in (string[])[$"#{root} has writer {entry.User}", $"#{root} has {entry.Seq} by {entry.User}"]
            where entry.Seq == root || entry.IsMessage || fact.Contains("writer", StringComparison.Ordinal)
            select fact
        );

    private Facts Receipts() =>
        new Facts().Require(
            from member in Room.Stays
            where member.Value.ReadTo > member.Value.Since && Room is not ConversationModel { Blockers.Count: > 0 }
            where !IsBlockedBy(member.Key)
            select $"{member.Key} has read {member.Value.ReadTo}"
        );

    private Facts Members() =>
        new Facts().Require(
            call.Flag("invited")
                ? Room.Invited.Keys.Select(user => $"{user} is member")
                : Room.Roles.Select(member => $"{member.User} is {member.Role}")
        );

    private Outcome State(ConferenceModel room)
    {
        if (!room.Stays.ContainsKey(User) && !room.Of(User).IsHost)
            return "NotInRoom";
        return new Facts()
            .Require(room.Stays.Keys.Where(IsShown).Select(user => $"{user} is here"))
            .Require(room.People.Where(person => person.IsHost).Select(person => $"{person.Name} is among the hosts"))
            .Require(
                room.People.Where(person => person.Is == ConferenceModel.Standing.Waiting && IsShown(person.Name))
                    .Select(person => $"{person.Name} is among the waiting")
            )
            .Require(room.IsWebinar ? [$"{room.Stays.Count} take part"] : []);

        bool IsShown(string user) => user == User || room.IsListed(room.Of(user));
    }

    private Facts Own(RoomModel room)
    {
        var role = room.Roles.FirstOrDefault(member => member.User == User).Role ?? "invited";
        var facts = new Facts()
            .Require($"{room.Label} as {role}")
            .Require(Facts.Shows(room.Label, (room as ChatModel)?.Title));
        if (room is ConferenceModel)
            return facts.AllowAny($"{room.Label} has unread");
        if (room.Choices.GetValueOrDefault(User) is var choice && choice != default)
            facts.Require($"{room.Label} has {choice}");
        if (!room.Stays.TryGetValue(User, out var stay))
            return facts;
        var last = room.From(stay.From).LastOrDefault(entry => entry.IsMessage && !IsHidden(entry));
        if (last is not null && call.Flag("withLast") && world.Policy.Allows(call, room, "Read"))
            facts
                .Require($"{room.Label} has last {last.Seq}")
                .Require(Facts.Shows(room.Label, last.Text))
                .Allow(Facts.Shows(room.Label, last.Files.Select(file => file.Name)));
        var unread = room.From(1)
            .Where(entry => stay.HasNotRead(entry) && entry.IsMessage && entry.User != User && !IsHidden(entry))
            .ToList();
        if (unread.Count > 0)
            facts.Require($"{room.Label} has unread {unread.Count}");
        if (unread.Count(message => world.Mentions(message, User)) is > 0 and var mentions)
            facts.Require($"{room.Label} has mentions {mentions}");
        return facts;

        bool IsHidden(Entry message) => room is GroupModel && world.HasBlocked(User, message.User);
    }

    private bool IsBlockedBy(string other) => !call.IsTrusted && world.HasBlocked(other, User);

    private bool MayConverseWith(string other) =>
        call.IsTrusted || other == User || world.Policy.Allows(User, "Read", Addresses.Direct([User, other]));

    private bool IsStranger(string other) =>
        !MayConverseWith(other)
        && !world.Rooms.Exists(room =>
            new[] { User, other }.All(user =>
                room.Invited.ContainsKey(user) || room.Roles.Any(member => member.User == user)
            )
        );

    private Facts Presence(string user)
    {
        var profile = world.Profiles[user];
        var facts = new Facts();
        if (IsBlockedBy(user) || IsStranger(user))
            return facts;
        if (profile is { IsOnline: true, IsInvisible: false } && MayConverseWith(user))
            facts.Require($"{user} is online");
        if (profile is { MayBeOnline: true, IsInvisible: false })
            facts.Allow($"{user} is online").Allow(Facts.Shows(user, profile.Status));
        return profile.MayHaveBeenSeen ? facts.Allow($"{user} was seen") : facts;
    }
}
