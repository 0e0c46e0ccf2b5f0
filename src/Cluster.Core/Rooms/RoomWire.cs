using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Persistence;
using Google.Protobuf;

namespace ActorCluster.Rooms;

/// <summary>Bytes of all that rooms say and keep, by <c>rooms.proto</c>.</summary>
internal static class RoomWire
{
    public const string Created = "room.created.v1";
    public const string Joined = "room.joined.v1";
    public const string Left = "room.left.v1";
    public const string Message = "room.message.v1";
    public const string Managed = "room.managed.v1";
    public const string Edited = "room.edited.v1";
    public const string Deleted = "room.deleted.v1";
    public const string Reacted = "room.reacted.v1";
    public const string Snapshot = "room.snapshot.v1";

    /// <summary>For <see cref="WireSerializer"/>.</summary>
    public static IReadOnlyList<WireType> Types { get; } =
    [
        new(typeof(StoredEvent), [Created, Joined, Left, Message, Managed, Edited, Deleted, Reacted, ConferenceWire.Scheduled, ConferenceWire.Waits, ConferenceWire.Did, ConferenceWire.Placed], e => ManifestOf(((StoredEvent)e).Event), e => ToWire((StoredEvent)e).ToByteArray(), ReadEvent),
        WireType.Of<RoomSnapshot, Wire.RoomSnapshot>(Snapshot, Wire.RoomSnapshot.Parser, ToWire, From),
        WireType.Of<RoomCall, Wire.RoomCall>("room.call.v1", Wire.RoomCall.Parser, ToWire, From),
        WireType.Of<RoomCallBundle, Wire.RoomCallBundle>(
            "room.calls.v1", Wire.RoomCallBundle.Parser, b => new Wire.RoomCallBundle { Calls = { b.Calls.Select(ToWire) } }, b => new RoomCallBundle([.. b.Calls.Select(From)])),
        WireType.Of<RoomQuestion, Wire.RoomQuestion>("room.question.v1", Wire.RoomQuestion.Parser, q => new Wire.RoomQuestion { Room = q.Room, Number = q.Number, User = q.User, WithConference = q.WithConference }, q => new RoomQuestion(q.Room, q.Number, q.User, q.WithConference)),
        WireType.Of<RoomListen, Wire.RoomListen>("room.listen.v1", Wire.RoomListen.Parser, l => new Wire.RoomListen { Room = l.Room, Stop = l.Stop, Attending = { l.Attending } }, l => new RoomListen(l.Room, l.Stop) { Attending = l.Attending }),
        WireType.Of<RoomTyping, Wire.RoomTyping>("room.typing.v1", Wire.RoomTyping.Parser, t => new Wire.RoomTyping { Room = t.Room, User = t.User }, t => new RoomTyping(t.Room, t.User)),
        WireType.Of<RoomListening, Wire.RoomListening>("room.listening.v1", Wire.RoomListening.Parser, l => new Wire.RoomListening { Room = l.Room, Head = l.Head, Members = l.Members }, l => new RoomListening(l.Room, l.Head, l.Members)),
        WireType.Of<RoomAnswers, Wire.RoomAnswers>("room.answers.v1", Wire.RoomAnswers.Parser, a => new Wire.RoomAnswers { Items = { a.Items.Select(ToWire) } }, a => new RoomAnswers([.. a.Items.Select(From)])),
        WireType.Of<RoomNews, Wire.RoomNews>("room.news.v1", Wire.RoomNews.Parser, ToWire, From),
    ];

    /// <summary>Reads a row of the journal.</summary>
    /// <exception cref="InvalidDataException">A later release wrote it.</exception>
    public static StoredEvent ReadEvent(string manifest, byte[] bytes) => From(manifest, Wire.RoomEvent.Parser.ParseFrom(bytes));

    /// <exception cref="InvalidDataException">A later release wrote it.</exception>
    public static RoomSnapshot ReadSnapshot(string manifest, byte[] bytes) => manifest == Snapshot
        ? From(Wire.RoomSnapshot.Parser.ParseFrom(bytes))
        : throw new InvalidDataException($"A room knows no snapshot '{manifest}'; update this node.");

    /// <summary>An event or a snapshot as its row keeps it.</summary>
    public static (int Serializer, string Manifest, byte[] Bytes) Stored(IWire value)
    {
        var type = Types.Single(known => known.Type == value.GetType());
        return (WireSerializer.Number, type.ManifestOf(value), type.Write(value));
    }

    private static string ManifestOf(RoomEvent happened) => happened switch
    {
        RoomEvent.Created => Created,
        RoomEvent.Joined => Joined,
        RoomEvent.Left => Left,
        RoomEvent.Managed => Managed,
        RoomEvent.Edited => Edited,
        RoomEvent.Deleted => Deleted,
        RoomEvent.Reacted => Reacted,
        ConferenceEvent.Scheduled => ConferenceWire.Scheduled,
        ConferenceEvent.Waits => ConferenceWire.Waits,
        ConferenceEvent.Did => ConferenceWire.Did,
        ConferenceEvent.Placed => ConferenceWire.Placed,
        _ => Message,
    };

    private static StoredEvent From(string manifest, Wire.RoomEvent wire) => new(
        manifest switch
        {
            Created => new RoomEvent.Created(wire.User) { IsAttended = wire.Attended, IsOwned = wire.Owned, Title = wire.Title, Topic = wire.Topic },
            Joined => new RoomEvent.Joined(wire.User) { IsAttended = wire.Attended },
            Left => new RoomEvent.Left(wire.User),
            Message => new RoomEvent.Said(wire.User, wire.Text)
            {
                Reply = wire.Of,
                EditedBy = wire.EditedBy,
                IsDeleted = wire.Deleted,
                Reactions = wire.Reactions.Count == 0 ? [] : [.. wire.Reactions.Select(r => new Reaction(r.Emoji, [.. r.Users]))],
                Files = wire.Files.Count == 0 ? [] : [.. wire.Files.Select(f => new RoomFile(f.Id, f.Name, f.Type, f.Bytes))],
            },
            Managed => new RoomEvent.Managed(wire.User, ActOf(wire.Act), wire.Whom, wire.Text),
            Edited => new RoomEvent.Edited(wire.User, wire.Of, wire.HasText ? wire.Text : null),
            Deleted => new RoomEvent.Deleted(wire.User, wire.Of),
            Reacted => new RoomEvent.Reacted(wire.User, wire.Of, wire.Text, wire.Off),
            ConferenceWire.Scheduled => new ConferenceEvent.Scheduled(wire.User, ConferenceWire.From(wire.Plan)),
            ConferenceWire.Waits => new ConferenceEvent.Waits(wire.User),
            ConferenceWire.Did => new ConferenceEvent.Did(wire.User, ConferenceWire.ActOf(wire.Deed), wire.Deed.Whom, (MediaKinds)wire.Deed.Sends),
            ConferenceWire.Placed => new ConferenceEvent.Placed(ConferenceWire.From(wire.Place)),
            _ => throw new InvalidDataException($"A room knows no event '{manifest}'; update this node."),
        },
        wire.AtUnixMs,
        new CommandId(Client(wire.ClientHigh, wire.ClientLow), wire.ClientSeq),
        wire.HasMembers ? wire.Members : null)
    {
        Messages = wire.HasMessages ? wire.Messages : null,
        Mark = wire.Mark,
    };

    /// <exception cref="InvalidDataException">A later release wrote it.</exception>
    private static RoomAct ActOf(int act) => Enum.IsDefined((RoomAct)act) ? (RoomAct)act : throw new InvalidDataException($"A room knows no act {act}; update this node.");

    private static Wire.RoomEvent ToWire(StoredEvent stored)
    {
        var wire = ToWire(stored.Event, stored.AtUnixMs, stored.Members);
        (wire.ClientHigh, wire.ClientLow, wire.ClientSeq, wire.Mark) = (High(stored.Command.Client), Low(stored.Command.Client), stored.Command.Sequence, stored.Mark);
        if (stored.Messages is { } messages) wire.Messages = messages;
        if (stored.Event is RoomEvent.Edited) wire.ClearText(); // It stands in the message, and goes when that is changed again.
        return wire;
    }

    private static Wire.RoomEvent ToWire(RoomEvent happened, long atUnixMs, int? members)
    {
        var wire = new Wire.RoomEvent { User = happened.User, AtUnixMs = atUnixMs };
        if (members is { } known) wire.Members = known;
        switch (happened)
        {
            case RoomEvent.Created created:
                (wire.Attended, wire.Owned, wire.Title, wire.Topic) = (created.IsAttended, created.IsOwned, created.Title, created.Topic);
                break;
            case RoomEvent.Joined joined:
                wire.Attended = joined.IsAttended;
                break;
            case RoomEvent.Said said:
                if (said.Text.Length > 0) wire.Text = said.Text;
                (wire.Of, wire.EditedBy, wire.Deleted) = (said.Reply, said.EditedBy, said.IsDeleted);
                foreach (var (emoji, users) in said.Reactions) wire.Reactions.Add(new Wire.RoomEvent.Types.Reaction { Emoji = emoji, Users = { users } });
                foreach (var (id, name, type, bytes) in said.Files) wire.Files.Add(new Wire.RoomEvent.Types.File { Id = id, Name = name, Type = type, Bytes = bytes });
                break;
            case RoomEvent.Managed managed:
                (wire.Act, wire.Whom) = ((int)managed.Act, managed.Whom);
                if (managed.Text.Length > 0) wire.Text = managed.Text;
                break;
            case RoomEvent.Edited edited:
                wire.Of = edited.Of;
                if (edited.Text is { } text) wire.Text = text;
                break;
            case RoomEvent.Deleted deleted:
                wire.Of = deleted.Of;
                break;
            case RoomEvent.Reacted reacted:
                (wire.Of, wire.Text, wire.Off) = (reacted.Of, reacted.Emoji, reacted.IsOff);
                break;
            case ConferenceEvent.Scheduled(_, var plan):
                wire.Plan = ConferenceWire.ToWire(plan);
                break;
            case ConferenceEvent.Did(_, var act, var whom, var sends):
                wire.Deed = ConferenceWire.ToWire(act, whom, sends);
                break;
            case ConferenceEvent.Placed(var media):
                wire.Place = ConferenceWire.ToWire(media);
                break;
        }
        return wire;
    }

    private static Wire.RoomSnapshot ToWire(RoomSnapshot snapshot)
    {
        var wire = new Wire.RoomSnapshot { CreatedBy = snapshot.CreatedBy ?? "", Conference = snapshot.Conference is { } conference ? ConferenceWire.ToWire(conference) : null };
        wire.Messages = snapshot.Messages;
        if (snapshot.Charter is var charter && charter != RoomCharter.None)
            wire.Charter = new Wire.RoomSnapshot.Types.Charter { Owned = charter.IsOwned, Closed = charter.IsClosed, Banned = { charter.Banned }, Invited = { charter.Invited } };
        foreach (var (user, seq, role) in snapshot.Members) wire.Members.Add(new Wire.RoomSnapshot.Types.Member { User = user, JoinedSeq = seq, Role = role - RoomRole.Member });
        foreach (var saved in snapshot.Clients)
        {
            var client = new Wire.RoomSnapshot.Types.Client { High = High(saved.Client), Low = Low(saved.Client), LowWater = saved.LowWater, LastUnixMs = saved.LastUnixMs };
            var hasMarks = saved.Commands.Any(c => c.Mark != 0);
            foreach (var (sequence, seq, members, mark) in saved.Commands)
            {
                client.Commands.Add(sequence);
                client.Seqs.Add(seq);
                client.Members.Add(members);
                if (hasMarks) client.Marks.Add(mark);
            }
            wire.Clients.Add(client);
        }
        return wire;
    }

    private static RoomSnapshot From(Wire.RoomSnapshot wire) => new(
        wire.CreatedBy.Length > 0 ? wire.CreatedBy : null,
        [.. wire.Members.Select(m => new RoomMember(m.User, m.JoinedSeq, RoomRole.Member + m.Role))],
        [.. wire.Clients.Select(c => new ClientCommands(Client(c.High, c.Low), c.LowWater, c.LastUnixMs, [.. c.Commands.Select((sequence, i) => new ExecutedCommand(sequence, c.Seqs[i], c.Members[i], c.Marks.Count > i ? c.Marks[i] : 0))]))],
        wire.Conference is { } conference ? ConferenceWire.From(conference) : null)
    {
        Messages = wire.Messages,
        Charter = wire.Charter is { } charter ? new RoomCharter(charter.Owned, charter.Closed, [.. charter.Banned], [.. charter.Invited]) : RoomCharter.None,
    };

    private static Wire.RoomCall ToWire(RoomCall call)
    {
        var wire = new Wire.RoomCall
        {
            Room = call.Room,
            Number = call.Number,
            User = call.Command.User,
            Admin = call.Command.IsAdmin,
            ClientHigh = High(call.Id.Client),
            ClientLow = Low(call.Id.Client),
            ClientSeq = call.Id.Sequence,
            After = call.After,
            Trace = call.Trace,
        };
        if (call.Command is RoomCommand.Change change) wire.Of = change.Of;
        switch (call.Command)
        {
            case RoomCommand.Create create:
                (wire.Kind, wire.Attended, wire.Title, wire.Topic) = (Wire.RoomCall.Types.Kind.Create, create.IsAttended, create.Title, create.Topic);
                break;
            case RoomCommand.Join join:
                (wire.Kind, wire.Attended) = (Wire.RoomCall.Types.Kind.Join, join.IsAttended);
                break;
            case RoomCommand.Leave:
                wire.Kind = Wire.RoomCall.Types.Kind.Leave;
                break;
            case RoomCommand.Say say:
                (wire.Kind, wire.Text, wire.Of) = (Wire.RoomCall.Types.Kind.Say, say.Text, say.Reply);
                wire.Files.Add(say.Files);
                break;
            case RoomCommand.Manage manage:
                (wire.Kind, wire.Act, wire.Whom, wire.Text) = (Wire.RoomCall.Types.Kind.Manage, (int)manage.Act, manage.Whom, manage.Text);
                break;
            case RoomCommand.Edit edit:
                (wire.Kind, wire.Text) = (Wire.RoomCall.Types.Kind.Edit, edit.Text);
                break;
            case RoomCommand.Delete:
                wire.Kind = Wire.RoomCall.Types.Kind.Delete;
                break;
            case RoomCommand.React react:
                (wire.Kind, wire.Text, wire.Off) = (Wire.RoomCall.Types.Kind.React, react.Emoji, react.IsOff);
                break;
            case ConferenceCommand.Schedule schedule:
                (wire.Kind, wire.Plan) = (Wire.RoomCall.Types.Kind.Schedule, ConferenceWire.ToWire(schedule.Plan));
                break;
            case ConferenceCommand.Do deed:
                (wire.Kind, wire.Deed) = (Wire.RoomCall.Types.Kind.Do, ConferenceWire.ToWire(deed.Act, deed.Whom, deed.Sends));
                break;
            default:
                throw new System.Diagnostics.UnreachableException($"{call.Command} is never sent.");
        }
        return wire;
    }

    private static RoomCall From(Wire.RoomCall wire)
    {
        RoomCommand command = wire.Kind switch
        {
            Wire.RoomCall.Types.Kind.Create => new RoomCommand.Create(wire.User) { IsAttended = wire.Attended, Title = wire.Title, Topic = wire.Topic },
            Wire.RoomCall.Types.Kind.Join => new RoomCommand.Join(wire.User) { IsAttended = wire.Attended },
            Wire.RoomCall.Types.Kind.Leave => new RoomCommand.Leave(wire.User),
            Wire.RoomCall.Types.Kind.Say => new RoomCommand.Say(wire.User, wire.Text) { Reply = wire.Of, Files = wire.Files.Count == 0 ? [] : [.. wire.Files] },
            Wire.RoomCall.Types.Kind.Manage => new RoomCommand.Manage(wire.User, ActOf(wire.Act), wire.Whom, wire.Text),
            Wire.RoomCall.Types.Kind.Edit => new RoomCommand.Edit(wire.User, wire.Of, wire.Text),
            Wire.RoomCall.Types.Kind.Delete => new RoomCommand.Delete(wire.User, wire.Of),
            Wire.RoomCall.Types.Kind.React => new RoomCommand.React(wire.User, wire.Of, wire.Text, wire.Off),
            Wire.RoomCall.Types.Kind.Schedule => new ConferenceCommand.Schedule(wire.User, ConferenceWire.From(wire.Plan)),
            Wire.RoomCall.Types.Kind.Do => new ConferenceCommand.Do(wire.User, ConferenceWire.ActOf(wire.Deed), wire.Deed.Whom, (MediaKinds)wire.Deed.Sends),
            _ => throw new InvalidDataException($"A room knows no command {wire.Kind}; update this node."),
        };
        return new RoomCall(wire.Room, wire.Number, wire.Admin ? command with { IsAdmin = true } : command, new CommandId(Client(wire.ClientHigh, wire.ClientLow), wire.ClientSeq), wire.After) { Trace = wire.Trace };
    }

    private static Wire.RoomAnswers.Types.Item ToWire(RoomAnswer answer) => answer switch
    {
        { Reply: { } reply } => ToWire(answer.Number, reply),
        { Standing: { } standing } => new()
        {
            Number = answer.Number,
            IsStanding = true,
            Seq = standing.JoinedSeq,
            Head = standing.Head,
            Members = standing.Members,
            ReadsFrom = standing.ReadsFrom == 1 ? 0 : standing.ReadsFrom,
            Closed = standing.IsClosed,
            HeadAt = standing.HeadAt,
            Conference = standing.Conference is { } conference ? ConferenceWire.ToWire(conference) : null,
        },
        _ => new() { Number = answer.Number, Failure = (int)answer.Failure!.Kind + 1, Text = answer.Failure.Text },
    };

    private static Wire.RoomAnswers.Types.Item ToWire(long number, RoomReply reply)
    {
        var wire = new Wire.RoomAnswers.Types.Item { Number = number, Refusal = (int)reply.Refusal, Seq = reply.Seq, Members = reply.Members, Head = reply.Head == reply.Seq ? 0 : reply.Head };
        wire.ReadsFrom = reply.ReadsFrom;
        if (reply.Since != reply.Seq) wire.Since = reply.Since;
        return wire;
    }

    private static RoomAnswer From(Wire.RoomAnswers.Types.Item wire) =>
        wire.Failure > 0 ? new RoomAnswer(wire.Number, null, null, new RoomFailure((HostFailure)(wire.Failure - 1), wire.Text))
        : wire.IsStanding ? new RoomAnswer(wire.Number, null, new RoomStanding(wire.Seq, wire.Head, wire.Members, wire.Conference is { } conference
            ? ConferenceWire.From(conference) : null)
        { ReadsFrom = wire.ReadsFrom == 0 ? 1 : wire.ReadsFrom, IsClosed = wire.Closed, HeadAt = wire.HeadAt })
        : new RoomAnswer(wire.Number, new RoomReply((RoomRefusal)wire.Refusal, wire.Seq,
            wire.Members)
        { Head = wire.Head == 0 ? wire.Seq : wire.Head, Since = wire.HasSince ? wire.Since : wire.Seq, ReadsFrom = wire.ReadsFrom });

    private static Wire.RoomNews ToWire(RoomNews news)
    {
        var wire = new Wire.RoomNews { Room = news.Room, First = news.Items[0].Seq };
        foreach (var item in news.Items)
            wire.Items.Add(new Wire.RoomNews.Types.Item { Manifest = ManifestOf(item.Event), Event = ToWire(item.Event, item.AtUnixMs, item.MembersAfter) });
        return wire;
    }

    private static RoomNews From(Wire.RoomNews wire) => new(wire.Room, [.. wire.Items.Select((item, i) => From(item.Manifest, item.Event).ToItem(wire.First + i))]);

    private static ClientId Client(ulong high, ulong low) => new(new UInt128(high, low));

    private static ulong High(ClientId client) => (ulong)(client.Value >> 64);

    private static ulong Low(ClientId client) => (ulong)client.Value;
}
