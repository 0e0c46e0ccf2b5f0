using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>The tables that all kinds of rooms share, and their retention.</summary>
internal sealed class RoomsFeature(NodeState node, RoomServices rooms, JournalStore writer, IReadOnlyList<RoomKindFeature> kinds) : NodeFeature
{
    public static readonly IReadOnlyList<Migration> Tables =
    [
        new("rooms", 1, RoomSchema.Statements), new("rooms", 2, RoomSchema.ForApplications), new("rooms", 3, RoomSchema.ForConversations),
        new("files", 1, FileTables.Statements), new("files", 2, FileTables.ForStores),
        new("drafts", 1, DraftTable.Statements),
        new("mentions", 1, store => new MentionTables(store).Statements),
    ];

    /// <summary>From a node's start until it looks for expired events, and from a room's snapshot until its events are deleted.</summary>
    private static readonly TimeSpan s_soon = TimeSpan.FromSeconds(15);

    public RoomJournal Journal => rooms.Journal;

    public override IReadOnlyList<Migration> Migrations => Tables;

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (rooms.Settings.JournalAge > TimeSpan.Zero && kinds.Any(kind => kind.Plan is not null))
            context.WhileServing.Start(stop => ExpireAsync(context, stop), context.Log);
    }

    public override Task StoppedAsync()
    {
        Journal.Dispose();
        return Task.CompletedTask;
    }

    /// <summary>Applies <c>Retention:JournalAge</c> to the kinds that this node hosts. Together the members make about one pass an hour.</summary>
    private async Task ExpireAsync(NodeContext context, CancellationToken stop)
    {
        var expiry = new RoomExpiry(writer.EndingWith(context.System), rooms.Settings.JournalAge, s_soon, node.Clock);
        for (var pause = s_soon; ;)
        {
            await Task.Delay(pause, node.Clock, stop).ConfigureAwait(false);
            pause = s_soon;
            if (Journal.IsAway()) continue;
            try
            {
                var pass = await expiry.PassAsync(RulesOf, stop).ConfigureAwait(false);
                if (pass.Rooms > 0) context.Log.Expired(pass.Events, pass.Rooms);
                if (pass.Rooms > 0) await RoomFiles.QuietlyAsync(() => Journal.Files.TidyAsync(stop)).ConfigureAwait(false);
                if (!pass.IsUnfinished) pause = TimeSpan.FromHours(Math.Max(1, node.Snapshot.Members.Count()));
            }
            catch (Exception cause) when (cause is HostException || StoreErrors.IsOfTheStore(cause))
            {
                // The node reports that the database fails; the next pass goes on where this one stopped.
            }
        }
    }

    private IRoomRules? RulesOf(string key) =>
        kinds.Where(kind => kind.Plan is not null).Select(kind => kind.NewRules(key)).FirstOrDefault(rules => rules is not null);
}
