using System.Text.Json.Nodes;

namespace ActorCluster.Media.Janus;

/// <summary>A place at the VideoRoom plugin, for one connection of one person.</summary>
internal sealed record JanusHandle(JanusLife Life, long Session, long Id)
{
    private static readonly TimeSpan s_detachMax = TimeSpan.FromSeconds(2);

    public static async Task<JanusHandle> AttachAsync(JanusLife life, long session, CancellationToken cancel)
    {
        var made = await life.AskAsync(JanusRequest.Attach(session), cancel).ConfigureAwait(false);
        return new(life, session, made.NewId());
    }

    public Task<JanusMessage> AskAsync(JsonObject body, CancellationToken cancel) =>
        Life.AskAsync(JanusRequest.Message(Session, Id, body), cancel);

    /// <summary>Asks with a session description, or for one.</summary>
    public Task<JanusMessage> AskAsync(JsonObject body, string type, string sdp, CancellationToken cancel) =>
        Life.AskAsync(JanusRequest.Message(Session, Id, body, type, sdp), cancel);

    public Task TrickleAsync(IReadOnlyCollection<string> candidates, CancellationToken cancel) =>
        Life.AskAsync(JanusRequest.Trickle(Session, Id, candidates), cancel);

    /// <summary>Ends the connection. Where that fails it ends with the room's session.</summary>
    public async Task DetachAsync()
    {
        using var limit = new CancellationTokenSource(s_detachMax);
        try
        {
            await Life.AskAsync(JanusRequest.Detach(Session, Id), limit.Token).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is MediaException or OperationCanceledException)
        { /* As said. */
        }
    }
}
