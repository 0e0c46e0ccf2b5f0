using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Rooms;

/// <summary>
/// A room's commands that need a row first: changes of a message, and messages with files. Each is looked up once the one before it is
/// committed.
/// </summary>
/// <remarks>Belongs to the room's actor, and is used on its turn only.</remarks>
internal sealed class MessageLookups(string room, RoomJournal journal, IActorRef actor)
{
    public const int WaitingMax = 1_000;

    private readonly Queue<(RoomCall Call, IActorRef Caller)> _waiting = new();
    private bool _isReading;

    /// <summary>The room's newest event when the last of them was decided.</summary>
    public long DecidedAt { get; set; }

    public static bool IsNeeded(RoomCommand command) => command is ChangeCommand or SayCommand { Files.Count: > 0 };

    public bool Has(RoomCommand command) => _waiting.Any(waiting => waiting.Call.Command == command);

    public bool TryAdd(RoomCall call, IActorRef caller)
    {
        if (_waiting.Count >= WaitingMax)
            return false;
        _waiting.Enqueue((call, caller));
        return true;
    }

    /// <summary>Begins the next lookup, if it is its turn. The actor gets a <see cref="Found"/>.</summary>
    public void ReadNext(long committed)
    {
        if (_isReading || committed < DecidedAt || !_waiting.TryPeek(out var next))
            return;
        _isReading = true;
        ReadAsync(next.Call.Command)
            .PipeTo(actor, actor, failure: cause => new Found(next.Call.Command) { Cause = cause });
    }

    /// <summary>Takes out the oldest call, which a <see cref="Found"/> belongs to.</summary>
    public bool TryTake(out (RoomCall Call, IActorRef Caller) oldest)
    {
        _isReading = false;
        return _waiting.TryDequeue(out oldest);
    }

    private async Task<Found> ReadAsync(RoomCommand command)
    {
        if (command is SayCommand say)
            return new Found(
                say with
                {
                    Found = await journal.Files.WaitingAsync(room, say.User, say.Files).ConfigureAwait(false),
                }
            );
        var change = (ChangeCommand)command;
        var row = await journal.FindAsync(room, change.Of).ConfigureAwait(false);
        change = change with { Original = row?.Event as SaidEvent };
        return new Found(change is EndStreamCommand end ? await WithDraftAsync(end).ConfigureAwait(false) : change)
        {
            Message = row,
        };
    }

    private async Task<EndStreamCommand> WithDraftAsync(EndStreamCommand end)
    {
        if (await journal.Drafts.FindAsync(room, end.Of).ConfigureAwait(false) is [var draft])
            end = end with { Draft = draft };
        if (end is not { How: ChatRooms.StreamState.Stopped, Original.Reply: > 0 })
            return end;
        var question = await journal.FindAsync(room, end.Original.Reply).ConfigureAwait(false);
        return end with { Asker = (question?.Event as SaidEvent)?.User };
    }

    /// <param name="Command">With what was looked up.</param>
    public sealed record Found(RoomCommand Command) : INoSerializationVerificationNeeded, IDeadLetterSuppression
    {
        /// <summary>The row of the message that is to change; null for none.</summary>
        public StoredEvent? Message { get; init; }

        /// <summary>Why it could not be read.</summary>
        public Exception? Cause { get; init; }
    }
}
