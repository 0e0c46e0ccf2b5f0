using ActorCluster.Entities;
using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The actor of a public room, a private room or a direct conversation. It adds streamed messages to
/// <see cref="RoomActor"/>: it keeps their drafts, broadcasts each piece, and interrupts messages whose writers have
/// timed out.
/// </summary>
internal sealed class ChatRoomActor : RoomActor
{
    private static readonly TimeSpan s_reviewEvery = TimeSpan.FromSeconds(1);

    private readonly RoomActorSetup _setup;
    private readonly ChatRoom _room;
    private RoomDrafts? _drafts;

    /// <summary>
    /// Runs while a message is open. With <see cref="IWithTimers"/>, each room would pay for a scheduler.
    /// </summary>
    private ICancelable? _reviews;

    public ChatRoomActor(string room, RoomActorSetup setup)
        : this(room, setup, new ChatRoom(room, setup.Journal.Bots)) { }

    private ChatRoomActor(string key, RoomActorSetup setup, ChatRoom room)
        : base(key, setup, room)
    {
        _setup = setup;
        _room = room;
    }

    public static Props PropsOf(string room, RoomActorSetup setup) =>
        EntitySetup.PropsOf(() => new ChatRoomActor(room, setup));

    protected override void Serve(object message, IActorRef sender)
    {
        switch (message)
        {
            case RoomCall { Command: AppendCommand } call:
                if (TryAdmit(call, sender))
                    Append(call, sender, mayLoad: true);
                break;
            case RoomReceipt receipt:
                var read = Math.Min(receipt.Read, CommittedSeq);
                if (_room.ShowsReceipt(receipt.User, read))
                    Outbox.Broadcast(receipt with { Read = read });
                break;
            case Loaded loaded:
                HandleLoaded(loaded);
                break;
            case Saved saved:
                _drafts?.RecordStored(saved.MessageSeq, saved.Draft);
                Outbox.Reply(saved.Caller, saved.Reply);
                break;
            case DraftWanted wanted:
                if (_drafts?.Find(wanted.MessageSeq) is { } draft)
                    Outbox.Broadcast(WholeTextSignal(wanted.MessageSeq, draft));
                break;
            case EntitySubscribe when _drafts is not null:
                base.Serve(message, sender);
                foreach (var (messageSeq, open) in _drafts.Loaded)
                    Outbox.Broadcast(WholeTextSignal(messageSeq, open with { Text = "" }) with { IsReminder = true });
                break;
            case Review when _drafts is not null:
                ReviewDrafts();
                break;
            default:
                base.Serve(message, sender);
                StartTrackingDrafts();
                break;
        }
    }

    protected override void OnRecovered()
    {
        base.OnRecovered();
        StartTrackingDrafts();
        if (_drafts is null)
            return;
        foreach (var messageSeq in _room.OpenMessages.Authors.Keys)
            Load(messageSeq, null, ActorRefs.Nobody);
    }

    protected override void PostStop()
    {
        _reviews?.Cancel();
        base.PostStop();
    }

    protected override RoomCommand WithMemory(RoomCommand found) =>
        found is EndStreamCommand end ? end with { Draft = end.Draft.OrNewer(_drafts?.Find(end.MessageSeq)) } : found;

    private void StartTrackingDrafts()
    {
        if (_drafts is not null || _room.OpenMessages.Authors.Count == 0)
            return;
        _drafts = new RoomDrafts(_room, _setup.Entities.Time);
        _reviews = Context.System.Scheduler.ScheduleTellRepeatedlyCancelable(
            s_reviewEvery,
            s_reviewEvery,
            Self,
            Review.Instance,
            Self
        );
    }

    /// <summary>Interrupts overdue messages, and stops the timer once no message is open.</summary>
    private void ReviewDrafts()
    {
        if (_room.OpenMessages.Authors.Count == 0)
        {
            _reviews?.Cancel();
            _drafts = null;
        }
        else if (_setup.Journal.IsUnavailable())
        {
            _drafts!.RestartTimeouts();
        }
        else
        {
            // The lookup would not find a message that is yet to be committed.
            foreach (var messageSeq in _drafts!.Review().Where(messageSeq => messageSeq <= CommittedSeq))
                ExecuteOwnChange(new EndStreamCommand("", messageSeq, StreamState.Interrupted));
        }
    }

    /// <summary>
    /// Appends a piece to a draft. If <paramref name="mayLoad"/> is set, it may first load the draft from the database
    /// and then run again.
    /// </summary>
    private void Append(RoomCall call, IActorRef caller, bool mayLoad)
    {
        var append = (AppendCommand)call.Command;
        var rejection = append.MessageSeq > CommittedSeq ? RoomRefusal.NotOpen : _room.Decide(append).Refusal;
        var before = _drafts?.Find(append.MessageSeq);
        if (rejection == RoomRefusal.None && before is not null)
            rejection = _drafts!.WasWrong(call.Id) ? RoomRefusal.WrongPiece : _drafts.Append(append);

        // Load the draft if it is not in memory yet, or if a piece is missing: the room's previous actor may have
        // stored and acknowledged that piece.
        var isNotLoaded = rejection == RoomRefusal.None && before is null;
        var mayLackStoredPiece = rejection == RoomRefusal.WrongPiece && append.WaitsUntilStored;
        if (mayLoad && (isNotLoaded || mayLackStoredPiece))
        {
            Load(append.MessageSeq, call, caller);
            return;
        }

        if (rejection == RoomRefusal.WrongPiece)
            _drafts?.RecordWrong(call.Id);
        var reply = new CallReply(call.Number, new RoomReply(rejection, 0, 0));
        if (rejection != RoomRefusal.None)
        {
            ReplyAfterConfirmation(caller, reply);
            return;
        }

        var draft = _drafts!.Find(append.MessageSeq)!;
        if (!ReferenceEquals(draft, before))
            Outbox.Broadcast(new DraftChanged(Key, append.MessageSeq, CommittedSeq, append.Piece));
        if (append.WaitsUntilStored && !_drafts.IsStored(append.MessageSeq))
            Save(new Saved(append.MessageSeq, draft, caller, reply));
        else
            Outbox.Reply(caller, reply);
    }

    private void Load(long messageSeq, RoomCall? call, IActorRef caller) =>
        _setup
            .Journal.Drafts.FindAsync(Key, messageSeq)
            .PipeTo(
                Self,
                Self,
                rows => new Loaded(messageSeq, call, caller) { Draft = rows is [var row] ? row : Draft.Empty },
                cause => new Loaded(messageSeq, call, caller) { Cause = cause }
            );

    private void HandleLoaded(Loaded loaded)
    {
        if (loaded.Cause is { } cause)
        {
            if (loaded.Call is { } failed)
                Outbox.Reply(loaded.Caller, CallReply.Failed(failed.Number, EntityFailure.OfStore(cause)));
            return;
        }

        var before = _drafts?.Find(loaded.MessageSeq);
        _drafts?.RecordStored(loaded.MessageSeq, loaded.Draft);
        if (_drafts?.Find(loaded.MessageSeq) is { Version: > 0 } draft && draft != before)
            Outbox.Broadcast(WholeTextSignal(loaded.MessageSeq, draft));
        if (loaded.Call is { } call)
            Append(call, loaded.Caller, mayLoad: false);
    }

    private void Save(Saved saved)
    {
        var work = new StatementWork(
            _setup.Journal.Drafts.Save(Key, saved.MessageSeq, saved.Draft),
            CancellationToken.None
        );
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
                        MessageSeq = 0,
                        Reply = CallReply.Failed(saved.Reply.Number, EntityFailure.OfStore(cause)),
                    }
            );
    }

    private DraftChanged WholeTextSignal(long messageSeq, Draft draft) =>
        new(Key, messageSeq, CommittedSeq, new Piece(draft.Version, Keep: 0, draft.Text));

    /// <summary>The result of reading a draft from the database, with the call that waits for it, if any.</summary>
    private sealed record Loaded(long MessageSeq, RoomCall? Call, IActorRef Caller)
        : INoSerializationVerificationNeeded,
            IDeadLetterSuppression
    {
        public Draft Draft { get; init; } = Draft.Empty;

        public Exception? Cause { get; init; }
    }

    /// <summary>The result of writing a draft. The message's sequence number is 0 if the write failed.</summary>
    private sealed record Saved(long MessageSeq, Draft Draft, IActorRef Caller, CallReply Reply)
        : INoSerializationVerificationNeeded,
            IDeadLetterSuppression;

    /// <summary>The timer's message, which triggers <see cref="ReviewDrafts"/>.</summary>
    private sealed class Review : INoSerializationVerificationNeeded, IDeadLetterSuppression
    {
        public static readonly Review Instance = new();
    }
}
