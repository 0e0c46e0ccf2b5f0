using System.Text.Json.Nodes;

namespace ActorCluster.Media.Janus;

/// <summary>
/// A Janus handle: an attachment of a session to the VideoRoom plugin, which carries one peer connection.
/// </summary>
internal sealed record JanusHandle(JanusInstance Instance, long Session, long Id)
{
    private static readonly TimeSpan s_detachTimeout = TimeSpan.FromSeconds(2);

    public static async Task<JanusHandle> AttachAsync(JanusInstance janus, long session, CancellationToken cancel)
    {
        var attached = await janus.AskAsync(JanusRequest.Attach(session), cancel).ConfigureAwait(false);
        return new(janus, session, attached.NewId());
    }

    public Task<JanusMessage> AskAsync(JsonObject body, CancellationToken cancel) =>
        Instance.AskAsync(JanusRequest.Message(Session, Id, body), cancel);

    /// <summary>Sends a request with an SDP offer or answer.</summary>
    public Task<JanusMessage> AskAsync(JsonObject body, string type, string sdp, CancellationToken cancel) =>
        Instance.AskAsync(JanusRequest.Message(Session, Id, body, type, sdp), cancel);

    public Task TrickleAsync(IReadOnlyCollection<string> candidates, CancellationToken cancel) =>
        Instance.AskAsync(JanusRequest.Trickle(Session, Id, candidates), cancel);

    /// <summary>Ends the connection, and ignores failures.</summary>
    public async Task DetachAsync()
    {
        using var limit = new CancellationTokenSource(s_detachTimeout);
        try
        {
            await Instance.AskAsync(JanusRequest.Detach(Session, Id), limit.Token).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is MediaException or OperationCanceledException)
        {
            // The handle then ends with the room's session.
        }
    }
}
