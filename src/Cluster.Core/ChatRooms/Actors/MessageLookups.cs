using Akka.Actor;
using Akka.Event;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The queue of a room's commands that need data from the database before they can be decided: changes of a message,
/// replies, and messages with files. Each lookup starts only after the previous command is committed.
/// </summary>
/// <remarks>It belongs to the room's actor, and may be used only while that actor handles a message.</remarks>
internal sealed class MessageLookups(string room, RoomJournal journal, IActorRef actor)
{
    /// <summary>The maximum number of commands in the queue.</summary>
    public const int WaitingMax = 1_000;

    private readonly Queue<(RoomCall Call, IActorRef Caller)> _waiting = new();
    private bool _isReading;

    /// <summary>The sequence number of the room's newest event when the last queued command was decided.</summary>
    public long DecidedAt { get; set; }

    public static bool IsNeeded(RoomCommand command) =>
        command is ChangeCommand or SayCommand { Files.Count: > 0 } or SayCommand { Reply: > 0 };

    public bool Has(RoomCommand command) => _waiting.Any(waiting => waiting.Call.Command == command);

    public bool TryAdd(RoomCall call, IActorRef caller)
    {
        if (_waiting.Count >= WaitingMax)
            return false;
        _waiting.Enqueue((call, caller));
        return true;
    }

    /// <summary>
    /// Starts the next lookup, unless one is running or the previous command is uncommitted. The actor then receives a
    /// <see cref="Result"/>.
    /// </summary>
    public void ReadNext(long committed)
    {
        if (_isReading || committed < DecidedAt || !_waiting.TryPeek(out var next))
            return;
        _isReading = true;
        ReadAsync(next.Call.Command)
            .PipeTo(actor, actor, failure: cause => new Result(next.Call.Command) { Cause = cause });
    }

    /// <summary>Dequeues the oldest call, which is the one that a <see cref="Result"/> belongs to.</summary>
    public bool TryTake(out (RoomCall Call, IActorRef Caller) oldest)
    {
        _isReading = false;
        return _waiting.TryDequeue(out oldest);
    }

    private async Task<Result> ReadAsync(RoomCommand command)
    {
        if (command is SayCommand say)
        {
            say = await WithReplyAsync(say).ConfigureAwait(false);
            return new Result(await WithFilesAsync(say).ConfigureAwait(false));
        }

        var change = (ChangeCommand)command;
        var row = await journal.FindAsync(room, change.MessageSeq).ConfigureAwait(false);
        change = change with { Original = row?.Event as SaidEvent };
        if (change.NeedsFirstKept && await journal.ReadAsync(room, after: 0, 1).ConfigureAwait(false) is [var first])
            change = change with { FirstKept = first.Seq };
        return new Result(change is EndStreamCommand end ? await WithDraftAsync(end).ConfigureAwait(false) : change)
        {
            Message = row,
        };
    }

    private async Task<SayCommand> WithReplyAsync(SayCommand say) =>
        say.Reply > 0 && await journal.FindAsync(room, say.Reply).ConfigureAwait(false) is { Event: not SaidEvent }
            ? say with
            {
                RepliesToOtherEvent = true,
            }
            : say;

    private async Task<SayCommand> WithFilesAsync(SayCommand say)
    {
        if (say.Files.Count == 0)
            return say;
        List<string> ids = [.. say.Files.Union(say.Thumbnails.Values.Select(thumbnail => thumbnail.Id))];
        var attachable = await journal.Files.FindAttachableAsync(room, say.User, ids).ConfigureAwait(false);
        return say with { AttachableFiles = Thumbnail.Assign(say.Files, say.Thumbnails, attachable) };
    }

    private async Task<EndStreamCommand> WithDraftAsync(EndStreamCommand end)
    {
        if (await journal.Drafts.FindAsync(room, end.MessageSeq).ConfigureAwait(false) is [var draft])
            end = end with { Draft = draft };
        if (end is not { How: ChatRooms.StreamState.Stopped, Original.Reply: > 0 })
            return end;
        var repliedTo = await journal.FindAsync(room, end.Original.Target).ConfigureAwait(false);
        return end with { RepliedToUser = (repliedTo?.Event as SaidEvent)?.User };
    }

    /// <summary>The result of a lookup.</summary>
    /// <param name="Command">The command, completed with the data that was looked up.</param>
    public sealed record Result(RoomCommand Command) : INoSerializationVerificationNeeded, IDeadLetterSuppression
    {
        /// <summary>The row of the message that is to change; null for none.</summary>
        public StoredEvent? Message { get; init; }

        /// <summary>Why the lookup failed; null if it succeeded.</summary>
        public Exception? Cause { get; init; }
    }
}
