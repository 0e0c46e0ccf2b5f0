using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>Returns who has replied to some messages. Those that the caller may not read are left out.</summary>
internal sealed record ThreadsRequest(string Room, IReadOnlyList<long> Seqs)
    : Request<IReadOnlyList<MessageThread>>(Room)
{
    public override Rejection? Validate(Caller caller) =>
        Seqs.Count is < 1 or > ThreadReader.ThreadsMax
            ? Rejection.Invalid("seqs", $"threads: seqs must list 1 to {ThreadReader.ThreadsMax} sequence numbers.")
            : null;

    public override async Task<Result<IReadOnlyList<MessageThread>>> HandleAsync(RequestContext context)
    {
        var (access, denied) = await new AccessRequest(Room!).HandleAsync(context).ConfigureAwait(false);
        if (denied is not null)
            return denied;
        var threads = await context
            .Host.Store.ThreadsAsync(Room!, [.. Seqs.Where(access.Covers)], access.Head)
            .ConfigureAwait(false);
        return threads is null ? Rejections.DatabaseUnavailable() : Result.Of(threads);
    }
}
