using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Feed;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>
/// Lists the stuck events of feed handlers, which are events for which the handler keeps failing. It also asks a
/// handler's node, through the database, to retry or skip such an event.
/// </summary>
internal sealed class FeedOperations(NodeState node)
{
    /// <summary>The prefix of an event's id in webhook requests. Operators may paste an id with it.</summary>
    private const string WebhookIdPrefix = "evt_";

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_replyTimeout = TimeSpan.FromSeconds(10);

    private readonly StuckEventTable _table = new(node.Store);

    public async Task<JsonObject> ViewAsync(StoreSession db, int limit) =>
        new()
        {
            ["handlers"] = ViewFormat.Table(
                await HandlerState.ReadAllAsync(db, node.Store).ConfigureAwait(false),
                handler =>
                    new()
                    {
                        ["handler"] = handler.Name,
                        ["node"] = FindHostOf(handler)?.Name ?? "",
                        ["since"] = ViewFormat.Time(handler.Since),
                    }
            ),
            ["stuck"] = ViewFormat.Table(await _table.OldestAsync(db, limit).ConfigureAwait(false), stuck => new()
                {
                    ["handler"] = stuck.Handler,
                    ["room"] = stuck.Event.Room,
                    ["seq"] = stuck.Event.Seq,
                    ["event"] = $"{stuck.Event.Id}",
                    ["since"] = ViewFormat.Time(stuck.Event.Since),
                    ["attempts"] = stuck.Event.Attempts,
                    ["cause"] = stuck.Event.Cause,
                }),
        };

    /// <summary>
    /// Prepares a retry or skip. Returns its description for the audit log, and a function that runs it.
    /// </summary>
    /// <param name="request"><see cref="StuckRequest.Retry"/> or <see cref="StuckRequest.Skip"/>.</param>
    /// <param name="arguments">The arguments <c>handler</c> and <c>event</c>.</param>
    /// <exception cref="ArgumentException">An argument is missing or malformed.</exception>
    public (string Description, Func<Task<Outcome>> Run) Prepare(string request, AdminArguments arguments)
    {
        var handler = arguments.Required("handler").ToLowerInvariant();
        var typed = arguments.Required("event");
        var text = typed.StartsWith(WebhookIdPrefix, StringComparison.Ordinal)
            ? typed[WebhookIdPrefix.Length..]
            : typed;
        if (!Guid.TryParse(text, out var id))
            throw new ArgumentException(
                $"event is '{typed}'; give the event's whole id, as 'actorcluster feed' shows it."
            );
        return ($"{request} event {id} of feed handler {handler}", () => RequestAsync(request, handler, id));
    }

    private Incarnation? FindHostOf(HandlerState handler) =>
        node.Snapshot.Members.FirstOrDefault(incarnation => incarnation.Id == handler.IncarnationId);

    /// <summary>
    /// Returns the reason why a handler cannot receive requests; null if it runs on a node.
    /// </summary>
    /// <exception cref="ArgumentException">There is no such handler.</exception>
    private async Task<string?> CheckReachableAsync(string name)
    {
        var handlers = await node
            .AdminConnection.ReadAsync(db => HandlerState.ReadAllAsync(db, node.Store))
            .ConfigureAwait(false);
        var handler = handlers.Find(candidate => candidate.Name == name)
            ?? throw new ArgumentException(
                $"There is no feed handler '{name}'; the handlers are "
                    + $"{string.Join(", ", handlers.Select(candidate => candidate.Name).DefaultIfEmpty("none"))}."
            );
        return FindHostOf(handler) is null ? $"Feed handler {name} is not running on any node." : null;
    }

    private async Task<Outcome> RequestAsync(string request, string handler, Guid id)
    {
        var connection = node.AdminConnection;
        if (await CheckReachableAsync(handler).ConfigureAwait(false) is { } reason)
            return new(false, reason);
        if (await connection.ReadAsync(db => _table.FindAsync(db, handler, id)).ConfigureAwait(false) is not { } stuck)
            return new(false, $"Event {id} is not among the stuck events of {handler}.");

        var eventName = $"Event {id} ({stuck.Room}, seq {stuck.Seq})";
        if (!await SetAsync(StuckRequest.None, request).ConfigureAwait(false))
            return new(false, $"{eventName} is no longer stuck, or another request for it is under way.");

        // Wait until the handler's node changes the request's state or deletes the row.
        var startedAt = Stopwatch.GetTimestamp();
        string? state;
        while (
            (state = await connection.ReadAsync(db => _table.RequestOfAsync(db, handler, id)).ConfigureAwait(false))
            == request
        )
        {
            if (
                Stopwatch.GetElapsedTime(startedAt) > s_replyTimeout
                && await SetAsync(request, StuckRequest.None).ConfigureAwait(false)
            )
                return new(
                    false,
                    $"The request was withdrawn, because the node that runs {handler} does not respond. Try again."
                );
            await Task.Delay(s_pollInterval).ConfigureAwait(false);
        }

        if (request == StuckRequest.Retry)
            return new(true, state is null ? $"{eventName} is no longer stuck." : $"{eventName} is being retried.");
        if (state != StuckRequest.Skipped)
            return new(false, $"{eventName} was no longer stuck, and is not skipped.");
        await connection.TransactAsync(db => _table.DeleteSkippedAsync(db, handler, id)).ConfigureAwait(false);
        return new(true, $"{eventName} is skipped, and the later events of its room or entity follow.");

        Task<bool> SetAsync(string from, string to) =>
            connection.WriteAsync(db => _table.TrySetAsync(db, handler, id, from, to));
    }
}
