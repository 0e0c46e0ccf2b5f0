namespace ActorCluster.Client;

/// <summary>
/// A subscription to an entity's events, created by one call to <see cref="ClientEntity.FollowAsync"/>. Its task fails
/// when the server ends the subscription or the client ends. The session never fails the task itself: the
/// <see cref="ClientDriver"/> does so, outside the session's lock.
/// </summary>
internal sealed class EntitySubscription(
    CommandFields address,
    long after,
    Action<EntityEvent> onEvent,
    Action<long>? onRewound,
    CancellationToken cancel
) : TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously)
{
    /// <summary>
    /// The sequence number of the last delivered event, and that event's time in Unix milliseconds or 0 if it is
    /// unknown.
    /// </summary>
    public (long After, long At) Cursor { get; set; } = (after, 0);

    /// <summary>
    /// The <c>follow</c> command on the current connection. The subscription's frames carry that command's id.
    /// </summary>
    public PendingCommand? Command { get; set; }

    /// <summary>Returns the body of a <c>follow</c> command that continues after the cursor.</summary>
    /// <exception cref="ArgumentException">The address contains half of a surrogate pair.</exception>
    public byte[] Body() =>
        ClientFrames.Body(CommandKind.Follow, "", address with { After = Cursor.After, At = Cursor.At });

    public void Deliver(EntityEvent entityEvent)
    {
        if (!cancel.IsCancellationRequested)
            onEvent(entityEvent);
    }

    public void Rewind(long to)
    {
        if (!cancel.IsCancellationRequested)
            onRewound?.Invoke(to);
    }
}

/// <summary>A session's subscriptions to entities (docs/client-protocol.md, "Entities").</summary>
internal sealed class EntityStreams(CommandWindow commands)
{
    private readonly List<EntitySubscription> _streams = [];

    public void Subscribe(EntitySubscription stream, List<ClientEffect> effects)
    {
        _streams.Add(stream);
        if (commands.IsOpen)
            EnqueueFollow(stream);
        commands.Advance(effects);
    }

    public void Unsubscribe(EntitySubscription stream, List<ClientEffect> effects)
    {
        if (!_streams.Remove(stream) || stream.Command is not { } follow || !commands.IsOpen)
            return;
        follow.IsAbandoned = true;
        if (follow.Id > 0)
            EnqueueUnfollow(follow.Id);
        commands.Advance(effects);
    }

    /// <summary>Resubscribes to each entity from its cursor after a reconnect.</summary>
    public void Resume() => _streams.ForEach(EnqueueFollow);

    /// <summary>Removes all subscriptions and returns them.</summary>
    public IReadOnlyList<EntitySubscription> Clear()
    {
        EntitySubscription[] all = [.. _streams];
        _streams.Clear();
        return all;
    }

    /// <summary>Handles the successful reply to a <c>follow</c> command.</summary>
    public void OnOpened(ServerFrame ok, List<ClientEffect> effects)
    {
        if (Find(ok.Id) is not { } stream)
        {
            // The application has unsubscribed, but that request may have overtaken the follow.
            EnqueueUnfollow(ok.Id);
            return;
        }

        var after = ok.After ?? 0;
        if (after < stream.Cursor.After)
            effects.Add(new ClientEffect.RewindEntity(stream, after));
        stream.Cursor = (after, ok.AtUnixMs);
    }

    /// <summary>
    /// Delivers an event. If its sequence number was already delivered, the database has lost events, so the subscriber
    /// is first told to rewind.
    /// </summary>
    public void OnEvent(ServerFrame frame, List<ClientEffect> effects)
    {
        if (Find(frame.Id) is not { } stream)
            return;
        if (frame.Seq <= stream.Cursor.After)
            effects.Add(new ClientEffect.RewindEntity(stream, frame.Seq - 1));
        stream.Cursor = (frame.Seq, frame.AtUnixMs);
        effects.Add(new ClientEffect.DeliverEvent(stream, frame.ToEntityEvent()));
    }

    /// <summary>
    /// Handles a subscription that the server has rejected or ended. It is resubscribed if the server allows a retry,
    /// and fails otherwise.
    /// </summary>
    public void OnEnded(ServerFrame frame, List<ClientEffect> effects)
    {
        if (Find(frame.Id) is not { } stream)
            return;
        if (frame.Retry)
        {
            EnqueueFollow(stream);
            return;
        }

        _streams.Remove(stream);
        effects.Add(new ClientEffect.EndEntity(stream, frame.Code, frame.Message));
    }

    private EntitySubscription? Find(long id) => _streams.Find(stream => stream.Command?.Id == id);

    private void EnqueueFollow(EntitySubscription stream) =>
        stream.Command = commands.EnqueuePriority(CommandKind.Follow, "", stream.Body());

    private void EnqueueUnfollow(long id) =>
        commands.EnqueuePriority(
            CommandKind.Unfollow,
            "",
            ClientFrames.Body(CommandKind.Unfollow, "", new() { Stream = id })
        );
}
