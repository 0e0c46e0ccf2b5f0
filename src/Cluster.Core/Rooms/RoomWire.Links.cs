using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Persistence;

namespace ActorCluster.Rooms;

/// <summary>What crosses links, and is never stored.</summary>
internal static partial class RoomWire
{
    private static Wire.RoomMail ToWire(EntityBatch mail)
    {
        var wire = new Wire.RoomMail { Number = mail.Number, Items = { Capacity = mail.Items.Count } };
        foreach (var item in mail.Items)
        {
            wire.Items.Add(item switch
            {
                EntityEvents news => new Wire.RoomMail.Types.Item { News = news.Encoded ??= ToWire(news) },
                EntityAnswers answers => new() { Answers = ToWire(answers) },
                RoomCall call => new() { Call = ToWire(call) },
                EntityCallBundle calls => new() { Calls = ToWire(calls) },
                RoomQuestion question => new() { Question = ToWire(question) },
                EntitySubscribe listen => new() { Listen = ToWire(listen) },
                EntitySubscribed listening => new() { Listening = ToWire(listening) },
                RoomTyping typing => new() { Typing = ToWire(typing) },
                LocateEntity locate => new() { Locate = locate.Room },
                _ => new() { Gone = ((SubscriptionEnded)item).Room },
            });
        }
        return wire;
    }

    /// <summary>An item of a newer release is left out, as it would be if it came alone.</summary>
    private static EntityBatch From(Wire.RoomMail wire)
    {
        var items = new List<IWire>(wire.Items.Count);
        foreach (var item in wire.Items)
        {
            try
            {
                if (From(item) is { } known) items.Add(known);
            }
            catch (InvalidDataException)
            {
                // A call is repeated, and a gap in a room's events is read from the journal, which names the cause.
            }
        }
        return new EntityBatch(wire.Number, items);
    }

    private static IWire? From(Wire.RoomMail.Types.Item item) => item switch
    {
        { News: { } news } => From(news),
        { Answers: { } answers } => From(answers),
        { Call: { } call } => From(call),
        { Calls: { } calls } => From(calls),
        { Question: { } question } => From(question),
        { Listen: { } listen } => From(listen),
        { Listening: { } listening } => From(listening),
        { Typing: { } typing } => From(typing),
        { HasGone: true } => new SubscriptionEnded(item.Gone),
        { HasLocate: true } => new LocateEntity(item.Locate),
        _ => null,
    };

    private static Wire.RoomCallBundle ToWire(EntityCallBundle bundle) => new() { Calls = { bundle.Calls.Select(ToWire) } };

    private static EntityCallBundle From(Wire.RoomCallBundle wire) => new([.. wire.Calls.Select(From)]);

    private static Wire.RoomQuestion ToWire(RoomQuestion question) =>
        new() { Room = question.Room, Number = question.Number, User = question.User, WithState = question.WithState };

    private static RoomQuestion From(Wire.RoomQuestion wire) => new(wire.Room, wire.Number, wire.User, wire.WithState);

    private static Wire.RoomListen ToWire(EntitySubscribe listen) =>
        new() { Room = listen.Room, Stop = listen.Stop, Attending = { listen.Attending }, Watching = { listen.Watching } };

    private static EntitySubscribe From(Wire.RoomListen wire) => new(wire.Room, wire.Stop) { Attending = wire.Attending, Watching = wire.Watching };

    private static Wire.RoomTyping ToWire(RoomTyping typing) => new() { Room = typing.Room, User = typing.User };

    private static RoomTyping From(Wire.RoomTyping wire) => new(wire.Room, wire.User);

    private static Wire.RoomListening ToWire(EntitySubscribed listening) => new() { Room = listening.Room, Head = listening.Head, Members = listening.Members };

    private static EntitySubscribed From(Wire.RoomListening wire) => new(wire.Room, wire.Head, wire.Members);

    private static Wire.RoomAnswers ToWire(EntityAnswers answers)
    {
        var wire = new Wire.RoomAnswers { Items = { Capacity = answers.Items.Count } };
        for (var i = 0; i < answers.Items.Count; i++) wire.Items.Add(ToWire(answers.Items[i]));
        return wire;
    }

    private static EntityAnswers From(Wire.RoomAnswers wire)
    {
        var items = new EntityAnswer[wire.Items.Count];
        for (var i = 0; i < items.Length; i++) items[i] = From(wire.Items[i]);
        return new EntityAnswers(items);
    }

    private static Wire.RoomCall ToWire(RoomCall call)
    {
        var codec = RoomCodecs.All.Of(call.Command);
        var wire = codec.Write(call.Command);
        wire.Kind = codec.Kind;
        wire.Room = call.Room;
        wire.Number = call.Number;
        wire.User = call.Command.User;
        wire.Admin = call.Command.IsAdmin;
        wire.ClientHigh = High(call.Id.Client);
        wire.ClientLow = Low(call.Id.Client);
        wire.ClientSeq = call.Id.Sequence;
        wire.After = call.After;
        wire.Trace = call.Trace;
        wire.Fingerprint = call.Command.MarkAsSent;
        wire.HasKey = call.Command.HasKey;
        return wire;
    }

    private static RoomCall From(Wire.RoomCall wire)
    {
        var command = RoomCodecs.All.OfCommand(wire.Kind).Read(wire);
        var id = new CommandId(Client(wire.ClientHigh, wire.ClientLow), wire.ClientSeq);
        if (wire.Admin || wire.Fingerprint != 0) command = command with { IsAdmin = wire.Admin, MarkAsSent = wire.Fingerprint, HasKey = wire.HasKey };
        return new RoomCall(wire.Room, wire.Number, command, id, wire.After) { Trace = wire.Trace };
    }

    private static Wire.RoomAnswers.Types.Item ToWire(EntityAnswer answer) => answer switch
    {
        { Reply: { } reply } => ToWire(answer.Number, reply),
        { Standing: { } standing } => ToWire(answer.Number, standing),
        _ => new() { Number = answer.Number, Failure = (int)answer.Failure!.Kind + 1, Text = answer.Failure.Text },
    };

    private static Wire.RoomAnswers.Types.Item ToWire(long number, RoomStanding standing)
    {
        var wire = new Wire.RoomAnswers.Types.Item
        {
            Number = number,
            IsStanding = true,
            Seq = standing.JoinedSeq,
            Head = standing.Head,
            Members = standing.Members,
            ReadsFrom = standing.ReadsFrom == 1 ? 0 : standing.ReadsFrom,
            Closed = standing.IsClosed,
            HeadAt = standing.HeadAt,
            ReadsAfterEnd = standing.ReadsAfterEnd,
        };
        var state = ToWire(standing.State);
        if (state is { Manifest: UnnamedState }) wire.Conference = state.Content;
        else wire.State = state;
        return wire;
    }

    private static Wire.RoomAnswers.Types.Item ToWire(long number, RoomReply reply)
    {
        var wire = new Wire.RoomAnswers.Types.Item { Number = number, Refusal = (int)reply.Refusal, Seq = reply.Seq, Members = reply.Members };
        wire.Head = reply.Head == reply.Seq ? 0 : reply.Head;
        wire.ReadsFrom = reply.ReadsFrom;
        wire.Remark = (int)reply.Remark;
        if (reply.Since != reply.Seq) wire.Since = reply.Since;
        return wire;
    }

    private static EntityAnswer From(Wire.RoomAnswers.Types.Item wire) =>
        wire.Failure > 0 ? new EntityAnswer(wire.Number, null, null, new EntityFailure((HostFailure)(wire.Failure - 1), wire.Text))
        : wire.IsStanding ? new EntityAnswer(wire.Number, null, StandingFrom(wire))
        : new EntityAnswer(wire.Number, ReplyFrom(wire));

    private static RoomStanding StandingFrom(Wire.RoomAnswers.Types.Item wire) =>
        new(wire.Seq, wire.Head, wire.Members, StateFrom(wire.State, wire.HasConference ? wire.Conference : null))
        {
            ReadsFrom = wire.ReadsFrom == 0 ? 1 : wire.ReadsFrom,
            IsClosed = wire.Closed,
            HeadAt = wire.HeadAt,
            ReadsAfterEnd = wire.ReadsAfterEnd,
        };

    private static RoomReply ReplyFrom(Wire.RoomAnswers.Types.Item wire) => new((RoomRefusal)wire.Refusal, wire.Seq, wire.Members)
    {
        Head = wire.Head == 0 ? wire.Seq : wire.Head,
        Since = wire.HasSince ? wire.Since : wire.Seq,
        ReadsFrom = wire.ReadsFrom,
        Remark = (ReplyRemark)wire.Remark,
    };

    private static Wire.RoomNews ToWire(EntityEvents news)
    {
        var wire = new Wire.RoomNews { Room = news.Room, First = news.Items[0].Seq, Items = { Capacity = news.Items.Count } };
        foreach (var item in news.Items)
            wire.Items.Add(new Wire.RoomNews.Types.Item { Manifest = ManifestOf(item.Event), Event = ToWire(item.Event, item.AtUnixMs, item.MembersAfter) });
        return wire;
    }

    private static EntityEvents From(Wire.RoomNews wire)
    {
        var items = new RoomItem[wire.Items.Count];
        for (var i = 0; i < items.Length; i++) items[i] = From(wire.Items[i].Manifest, wire.Items[i].Event).ToItem(wire.First + i);
        return new EntityEvents(wire.Room, items);
    }
}
