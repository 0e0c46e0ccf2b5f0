using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>Why an assistant has not finished its answer to a question.</summary>
internal enum AnswerState
{
    Queued,
    Failed,
    Cancelled,
}

internal sealed record MissingAnswer(long Seq, string Assistant, AnswerState State);

internal interface IAnswerJobs
{
    /// <summary>Returns null if the message is no question to the assistant, or if its job has succeeded.</summary>
    /// <exception cref="CallFailedException">The database is unavailable.</exception>
    Task<AnswerState?> StateAsync(string room, RoomItem question, string assistant);
}

/// <summary>Returns the answers that assistants still owe to some messages, or have given up.</summary>
internal sealed record AnswersRequest(string Room, IReadOnlyList<long> Seqs) : Request<List<MissingAnswer>>(Room)
{
    private const int SeqsMax = 10;

    public override Rejection? Validate(Caller caller) =>
        Seqs.Count is < 1 or > SeqsMax
            ? Rejection.Invalid("seqs", $"answers: seqs must list 1 to {SeqsMax} sequence numbers.")
            : null;

    public override async Task<Result<List<MissingAnswer>>> HandleAsync(RequestContext context)
    {
        var (access, denied) = await new AccessRequest(Room!).HandleAsync(context).ConfigureAwait(false);
        if (denied is not null)
            return denied;
        List<MissingAnswer> found = [];
        if (context.Host.AnswerJobs is not { } jobs)
            return Result.Of(found);
        foreach (var seq in Seqs.Distinct().Where(access.Covers))
        {
            if (await context.Host.Store.ReadAsync(Room!, seq - 1, 1).ConfigureAwait(false) is not { } items)
                return Rejections.DatabaseUnavailable();
            if (items is not [{ Event: SaidEvent { IsDeleted: false } } question] || question.Seq != seq)
                continue;
            foreach (var bot in context.Host.Bots.Ids)
            {
                if (await jobs.StateAsync(Room!, question, bot).ConfigureAwait(false) is { } state)
                    found.Add(new(seq, bot, state));
            }
        }

        return Result.Of(found);
    }
}
