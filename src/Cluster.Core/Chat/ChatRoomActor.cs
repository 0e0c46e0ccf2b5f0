using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Chat;

/// <summary>The actor of a public room, a private room or a direct conversation. It adds streamed messages to what all rooms do.</summary>
internal sealed class ChatRoomActor : RoomActor, IWithTimers
{
    private static readonly TimeSpan s_reviewEvery = TimeSpan.FromSeconds(1);

    private readonly RoomOwnerSetup _setup;
    private readonly ChatRoom _room;
    private RoomDrafts? _drafts;

    public ChatRoomActor(string room, RoomOwnerSetup setup)
        : this(room, setup, new ChatRoom(room)) { }

    private ChatRoomActor(string key, RoomOwnerSetup setup, ChatRoom room)
        : base(key, setup, room)
    {
        _setup = setup;
        _room = room;
    }

    public ITimerScheduler Timers { get; set; } = null!;

    public static Props PropsOf(string room, RoomOwnerSetup setup) =>
        EntitySetup.PropsOf(() => new ChatRoomActor(room, setup));

    protected override void Serve(object message, IActorRef sender)
    {
        switch (message)
        {
            case RoomCall { Command: AppendCommand } call:
                if (Admit(call, sender))
                    Append(call, sender, mayLoad: true);
                break;
            case Loaded loaded:
                Take(loaded);
                break;
            case Saved saved:
                _drafts?.Stored(saved.Of, saved.Draft);
                Outbox.Answer(saved.Caller, saved.Answer);
                break;
            case DraftWanted wanted:
                if (_drafts?.Find(wanted.Of) is { } draft)
                    Outbox.Broadcast(WholeOf(wanted.Of, draft));
                break;
            case EntitySubscribe when _drafts is not null:
                base.Serve(message, sender);
                foreach (var (of, open) in _drafts.Loaded)
                    Outbox.Broadcast(WholeOf(of, open with { Text = "" }) with { IsReminder = true });
                break;
            case Review:
                ReviewDrafts();
                break;
            default:
                base.Serve(message, sender);
                BeginDrafts();
                break;
        }
    }

    protected override void OnRecovered()
    {
        base.OnRecovered();
        BeginDrafts();
        if (_drafts is null)
            return;
        foreach (var of in _room.Open.Authors.Keys)
            Load(of, null, ActorRefs.Nobody);
    }

    protected override RoomCommand WithMemory(RoomCommand found) =>
        found is EndStreamCommand end ? end with { Draft = end.Draft.OrNewer(_drafts?.Find(end.Of)) } : found;

    private void BeginDrafts()
    {
        if (_drafts is not null || _room.Open.Authors.Count == 0)
            return;
        _drafts = new RoomDrafts(_room, _setup.Entities.Time);
        Timers.StartPeriodicTimer(nameof(Review), Review.Instance, s_reviewEvery);
    }

    private void ReviewDrafts()
    {
        if (_room.Open.Authors.Count == 0)
        {
            Timers.Cancel(nameof(Review));
            _drafts = null;
        }
        else if (_setup.Journal.IsAway())
        {
            _drafts!.ExcuseSilence();
        }
        else
        {
            // The lookup would not find a message that is yet to be committed.
            foreach (var of in _drafts!.Review().Where(of => of <= LastSequenceNr))
                ActOnMessage(new EndStreamCommand("", of, StreamState.Interrupted));
        }
    }

    private void Append(RoomCall call, IActorRef caller, bool mayLoad)
    {
        var append = (AppendCommand)call.Command;
        var refusal = append.Of > LastSequenceNr ? RoomRefusal.NotOpen : _room.Decide(append).Refusal;
        var before = _drafts?.Find(append.Of);
        if (refusal == RoomRefusal.None && before is not null)
            refusal = _drafts!.Append(append);

        // A former owner may have stored and acknowledged the missing piece.
        if (
            mayLoad
            && (refusal == RoomRefusal.None ? before is null : refusal == RoomRefusal.WrongPiece && append.IsStored)
        )
        {
            Load(append.Of, call, caller);
            return;
        }

        var answer = new EntityAnswer(call.Number, new RoomReply(refusal, 0, 0));
        if (refusal != RoomRefusal.None)
        {
            ReplyAfterConfirmation(caller, answer);
            return;
        }

        var draft = _drafts!.Find(append.Of)!;
        if (!ReferenceEquals(draft, before))
            Outbox.Broadcast(new DraftChanged(Key, append.Of, LastSequenceNr, append.Piece));
        if (append.IsStored && !_drafts.IsStored(append.Of))
            Save(new Saved(append.Of, draft, caller, answer));
        else
            Outbox.Answer(caller, answer);
    }

    private void Load(long of, RoomCall? call, IActorRef caller) =>
        _setup
            .Journal.Drafts.FindAsync(Key, of)
            .PipeTo(
                Self,
                Self,
                rows => new Loaded(of, call, caller) { Draft = rows is [var row] ? row : Draft.Empty },
                cause => new Loaded(of, call, caller) { Cause = cause }
            );

    private void Take(Loaded loaded)
    {
        if (loaded.Cause is { } cause)
        {
            if (loaded.Call is { } failed)
                Outbox.Answer(loaded.Caller, EntityAnswer.Failed(failed.Number, EntityFailure.OfStore(cause)));
            return;
        }

        var before = _drafts?.Find(loaded.Of);
        _drafts?.Stored(loaded.Of, loaded.Draft);
        if (_drafts?.Find(loaded.Of) is { Version: > 0 } draft && draft != before)
            Outbox.Broadcast(WholeOf(loaded.Of, draft));
        if (loaded.Call is { } call)
            Append(call, loaded.Caller, mayLoad: false);
    }

    private void Save(Saved saved)
    {
        var work = new StatementWork(_setup.Journal.Drafts.Save(Key, saved.Of, saved.Draft), CancellationToken.None);
        JournalStore
            .Of(Context.System)
            .WriteAsync(work)
            .PipeTo(
                Self,
                Self,
                () => saved,
                cause =>
                    saved with
                    {
                        Of = 0,
                        Answer = EntityAnswer.Failed(saved.Answer.Number, EntityFailure.OfStore(cause)),
                    }
            );
    }

    private DraftChanged WholeOf(long of, Draft draft) =>
        new(Key, of, LastSequenceNr, new Piece(draft.Version, Keep: 0, draft.Text));

    private sealed record Loaded(long Of, RoomCall? Call, IActorRef Caller)
        : INoSerializationVerificationNeeded,
            IDeadLetterSuppression
    {
        public Draft Draft { get; init; } = Draft.Empty;

        public Exception? Cause { get; init; }
    }

    /// <summary>A draft was written; <c>Of</c> is 0 if that has failed.</summary>
    private sealed record Saved(long Of, Draft Draft, IActorRef Caller, EntityAnswer Answer)
        : INoSerializationVerificationNeeded,
            IDeadLetterSuppression;

    private sealed class Review : INoSerializationVerificationNeeded, IDeadLetterSuppression
    {
        public static readonly Review Instance = new();
    }
}
