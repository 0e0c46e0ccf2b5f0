namespace ActorCluster.Media.Janus;

/// <summary>A request that waits for its answer.</summary>
internal sealed class PendingRequest(JanusRequest request)
{
    // Whoever awaits it must not run on the loop that reads.
    private readonly TaskCompletionSource<JanusMessage> _source = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );

    public Task<JanusMessage> Answer => _source.Task;

    /// <summary>Takes the answer. False where it is another session's or handle's, or none that could be: then the request waits on.</summary>
    public bool Take(JanusMessage message)
    {
        if (!IsOurs(message))
            return false;
        if (message.Type == "ack" && request.EndsInEvent)
            return true;
        return _source.TrySetResult(message);
    }

    public void Fail(string reason) => _source.TrySetException(new MediaException(MediaFailure.Unavailable, reason));

    private bool IsOurs(JanusMessage message) =>
        message.Type is "ack" or "success" or "event" or "error"
        && (request.Session == 0 || message.Session == request.Session || message is { Type: "error", Session: 0 })
        && (request.Handle == 0 || message.Sender == request.Handle || message.Type != "event");
}
