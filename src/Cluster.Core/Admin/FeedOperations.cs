using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Feed;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>Shows the stuck events of feed handlers, and asks a handler's node, through the database, to retry or skip one.</summary>
internal sealed class FeedOperations(NodeState node)
{
    private const string WebhookIdPrefix = "evt_";

    private static readonly TimeSpan s_lookEvery = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_answersWithin = TimeSpan.FromSeconds(10);

    private readonly StuckTable _table = new(node.Store);

    public async Task<JsonObject> ViewAsync(StoreSession db, int most) =>
        new()
        {
            ["handlers"] = Shown.Table(await HandlerState.ReadAllAsync(db, node.Store).ConfigureAwait(false), handler =>
                new()
                {
                    ["handler"] = handler.Name,
                    ["node"] = HolderOf(handler)?.Name ?? "",
                    ["since"] = Shown.Time(handler.Since),
                }
            ),
            ["stuck"] = Shown.Table(await _table.OldestAsync(db, most).ConfigureAwait(false), stuck => new()
                {
                    ["handler"] = stuck.Handler,
                    ["room"] = stuck.Event.Room,
                    ["seq"] = stuck.Event.Seq,
                    ["event"] = $"{stuck.Event.Id}",
                    ["since"] = Shown.Time(stuck.Event.Since),
                    ["attempts"] = stuck.Event.Attempts,
                    ["cause"] = stuck.Event.Cause,
                }),
        };

    /// <summary>Its words for the audit log, and the action itself, not yet begun.</summary>
    /// <param name="request"><see cref="StuckRequest.Retry"/> or <see cref="StuckRequest.Skip"/>.</param>
    /// <param name="asked">Has <c>handler</c> and <c>event</c>.</param>
    /// <exception cref="ArgumentException">One of them is missing or malformed.</exception>
    public (string What, Func<Task<Outcome>> Act) Request(string request, Asked asked)
    {
        var handler = asked.Needed("handler").ToLowerInvariant();
        var typed = asked.Needed("event");
        var text = typed.StartsWith(WebhookIdPrefix, StringComparison.Ordinal)
            ? typed[WebhookIdPrefix.Length..]
            : typed;
        if (!Guid.TryParse(text, out var id))
            throw new ArgumentException(
                $"event is '{typed}'; give the event's whole id, as 'actorcluster feed' shows it."
            );
        return ($"{request} event {id} of feed handler {handler}", () => RequestAsync(request, handler, id));
    }

    private Incarnation? HolderOf(HandlerState handler) =>
        node.Snapshot.Members.FirstOrDefault(incarnation => incarnation.Id == handler.IncarnationId);

    /// <summary>Null if the handler runs on a node that takes requests.</summary>
    /// <exception cref="ArgumentException">There is no such handler.</exception>
    private async Task<string?> WhyUnreachableAsync(string name)
    {
        var known = await node
            .AdminLine.ReadAsync(db => HandlerState.ReadAllAsync(db, node.Store))
            .ConfigureAwait(false);
        var handler = known.Find(one => one.Name == name)
            ?? throw new ArgumentException(
                $"There is no feed handler '{name}'; there are {string.Join(", ", known.Select(one => one.Name).DefaultIfEmpty("none"))}."
            );
        if (HolderOf(handler) is not { } holder)
            return $"Feed handler {name} runs on no node at the moment.";
        return holder.Has(FeedFeature.Capability)
            ? null
            : $"Feed handler {name} runs on {holder.Name}, which has 0.2.1 and cannot retry or skip. Update that node, or run: "
                + $"actorcluster switch {FeedFeature.ControllerPrefix}{name} --to NODE";
    }

    private async Task<Outcome> RequestAsync(string request, string handler, Guid id)
    {
        var line = node.AdminLine;
        if (await WhyUnreachableAsync(handler).ConfigureAwait(false) is { } why)
            return new(false, why);
        if (await line.ReadAsync(db => _table.FindAsync(db, handler, id)).ConfigureAwait(false) is not { } stuck)
            return new(false, $"Event {id} is not among the stuck events of {handler}.");

        var named = $"Event {id} ({stuck.Room}, seq {stuck.Seq})";
        if (!await SetAsync(StuckRequest.None, request).ConfigureAwait(false))
            return new(false, $"{named} is no longer stuck, or another request for it is under way.");

        var began = Stopwatch.GetTimestamp();
        string? answer;
        while (
            (answer = await line.ReadAsync(db => _table.RequestOfAsync(db, handler, id)).ConfigureAwait(false))
            == request
        )
        {
            if (
                Stopwatch.GetElapsedTime(began) > s_answersWithin
                && await SetAsync(request, StuckRequest.None).ConfigureAwait(false)
            )
                return new(
                    false,
                    $"The request is withdrawn, as the node that runs {handler} does not answer. Try again."
                );
            await Task.Delay(s_lookEvery).ConfigureAwait(false);
        }

        if (request == StuckRequest.Retry)
            return new(true, answer is null ? $"{named} is no longer stuck." : $"{named} is tried again now.");
        if (answer != StuckRequest.Skipped)
            return new(false, $"{named} was no longer stuck, and is not skipped.");
        await line.TransactAsync(db => _table.DeleteSkippedAsync(db, handler, id)).ConfigureAwait(false);
        return new(true, $"{named} is skipped, and the later events of its room follow.");

        Task<bool> SetAsync(string from, string to) =>
            line.WriteAsync(db => _table.TrySetAsync(db, handler, id, from, to));
    }
}
