using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Jobs;
using ActorCluster.Storage;

namespace ActorCluster.Feed;

/// <summary>Finds an assistant's job by the id that the feed derives from its question.</summary>
internal sealed class AnswerJobs(StoreAddress store) : IAnswerJobs
{
    private readonly StoreReader _reader = new(store, connectionsMax: 1);

    public Task<AnswerState?> StateAsync(string room, RoomItem question, string assistant) =>
        CallFailedException.OfStoreAsync<AnswerState?>(async () =>
        {
            var id = FeedEvent.IdOf(room, question.Seq, question.AtUnixMs, assistant);
            return (await JobTable.FindAsync(store, _reader, id).ConfigureAwait(false))?.State switch
            {
                JobState.Queued or JobState.Running => AnswerState.Queued,
                JobState.Failed => AnswerState.Failed,
                JobState.Cancelled => AnswerState.Cancelled,
                _ => null,
            };
        });
}
