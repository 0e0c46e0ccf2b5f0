namespace ActorCluster.Media.Janus;

/// <summary>A request to Janus that awaits its reply.</summary>
internal sealed class PendingRequest(JanusRequest request)
{
    // Continuations must not run on the connection's read loop.
    private readonly TaskCompletionSource<JanusMessage> _source = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );

    public Task<JanusMessage> Reply => _source.Task;

    /// <summary>
    /// Accepts an acknowledgement or the reply. Returns false, and keeps waiting, if the message is not a reply or
    /// belongs to another session or handle.
    /// </summary>
    public bool TryAccept(JanusMessage message)
    {
        if (!IsReplyToRequest(message))
            return false;
        if (message.Type == "ack" && request.EndsInEvent)
            return true;
        return _source.TrySetResult(message);
    }

    public void Fail(string reason) => _source.TrySetException(new MediaException(MediaFailure.Unavailable, reason));

    private bool IsReplyToRequest(JanusMessage message) =>
        message.Type is "ack" or "success" or "event" or "error"
        && (request.Session == 0 || message.Session == request.Session || message is { Type: "error", Session: 0 })
        && (request.Handle == 0 || message.Sender == request.Handle || message.Type != "event");
}
