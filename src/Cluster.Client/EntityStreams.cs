namespace ActorCluster.Client;

/// <summary>One call of <see cref="ClientEntity.FollowAsync"/>. As with a command, the driver completes it, and the session does not.</summary>
internal sealed class FollowedEntity(
    CommandFields address,
    long after,
    Action<EntityEvent> onEvent,
    Action<long>? onRewound,
    CancellationToken cancel
) : TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
{
    /// <summary>The last sequence number that was delivered, and the time of that event or 0.</summary>
    public (long After, long At) Cursor { get; set; } = (after, 0);

    /// <summary>Its <c>follow</c> on this connection, whose id the stream's frames have.</summary>
    public PendingCommand? Command { get; set; }

    /// <summary>That command is answered.</summary>
    public bool IsOpen { get; set; }

    /// <exception cref="ArgumentException">The address holds half of a surrogate pair.</exception>
    public byte[] Body() =>
        ClientFrames.Body(CommandKind.Follow, "", address with { After = Cursor.After, At = Cursor.At });

    public void Deliver(EntityEvent happened)
    {
        if (!cancel.IsCancellationRequested)
            onEvent(happened);
    }

    public void Rewind(long to)
    {
        if (!cancel.IsCancellationRequested)
            onRewound?.Invoke(to);
    }
}

/// <summary>The entities that a session follows (docs/client-protocol.md, "Entities").</summary>
internal sealed class EntityStreams(CommandWindow commands)
{
    private readonly List<FollowedEntity> _streams = [];

    public void Follow(FollowedEntity stream, List<ClientEffect> effects)
    {
        _streams.Add(stream);
        if (commands.IsOpen)
            Ask(stream);
        commands.Advance(effects);
    }

    /// <summary>A stream that is still opening is ended when its answer comes.</summary>
    public void Unfollow(FollowedEntity stream, List<ClientEffect> effects)
    {
        if (!_streams.Remove(stream) || !stream.IsOpen || !commands.IsOpen)
            return;
        AskToEnd(stream.Command!.Id);
        commands.Advance(effects);
    }

    /// <summary>A new connection follows each entity from its cursor.</summary>
    public void Resume() => _streams.ForEach(Ask);

    /// <summary>Forgets all streams, and returns them.</summary>
    public IReadOnlyList<FollowedEntity> Clear()
    {
        FollowedEntity[] all = [.. _streams];
        _streams.Clear();
        return all;
    }

    public void Opened(ServerFrame ok, List<ClientEffect> effects)
    {
        if (Find(ok.Id) is not { } stream)
        {
            AskToEnd(ok.Id);
            return;
        }

        var after = ok.After ?? 0;
        if (after < stream.Cursor.After)
            effects.Add(new ClientEffect.RewindEntity(stream, after));
        stream.IsOpen = true;
        stream.Cursor = (after, ok.AtUnixMs);
    }

    public void Event(ServerFrame frame, List<ClientEffect> effects)
    {
        if (Find(frame.Id) is not { } stream)
            return;
        if (frame.Seq <= stream.Cursor.After)
            effects.Add(new ClientEffect.RewindEntity(stream, frame.Seq - 1));
        stream.Cursor = (frame.Seq, frame.AtUnixMs);
        effects.Add(new ClientEffect.DeliverEvent(stream, frame.ToEntityEvent()));
    }

    /// <summary>The server has rejected a <c>follow</c> for good, or has ended its stream.</summary>
    public void Ended(ServerFrame frame, List<ClientEffect> effects)
    {
        if (Find(frame.Id) is not { } stream)
            return;
        if (frame.Retry)
        {
            Ask(stream);
            return;
        }

        _streams.Remove(stream);
        effects.Add(new ClientEffect.EndEntity(stream, frame.Code, frame.Message));
    }

    private FollowedEntity? Find(long id) => _streams.Find(stream => stream.Command?.Id == id);

    private void Ask(FollowedEntity stream)
    {
        stream.IsOpen = false;
        stream.Command = commands.First(CommandKind.Follow, "", stream.Body());
    }

    private void AskToEnd(long id) =>
        commands.First(CommandKind.Unfollow, "", ClientFrames.Body(CommandKind.Unfollow, "", new() { Stream = id }));
}
