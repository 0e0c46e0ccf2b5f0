using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using Akka.Hosting;

/// <summary>A bot, a deleted room and a notice, as 0.4.0 has them.</summary>
internal static class Inbox
{
    private static readonly string s_deleted = RoomName.Private("deleted-0123456789abcdef");
    private static readonly string s_deploys = RoomName.Private("deploys-0123456789abcdef");

    public static AkkaConfigurationBuilder WithInbox(this AkkaConfigurationBuilder akka) =>
        akka.WithBot("deploy").WithNoticeHandler<Reminders>("reminders");

    public static void MapInbox(this WebApplication app)
    {
        app.MapPost("/inbox", async (IChatRooms rooms) =>
        {
            await rooms.CreateAsync(s_deploys, "sue");
            await rooms.DoAsync(s_deploys, "sue", RoomAct.Invite, "deploy");
            await rooms.SayAsync(s_deploys, "deploy", "Version 7 is live.");
            await rooms.CreateAsync(s_deleted, "vic");
            await rooms.SayAsync(s_deleted, "vic", "of the deleted room");
            return await rooms.DeleteRoomAsync(s_deleted, "vic");
        });
        app.MapGet("/inbox", async (IChatRooms rooms) => new
            {
                Notice = await Reminders.OfSue.Task.WaitAsync(TimeSpan.FromSeconds(60)),
                Members = await rooms.MembersAsync(s_deploys),
                RoomsOfVic = (await rooms.InboxOfAsync("vic")).Count,
                Successor = (await rooms.CreateAsync(s_deleted, "wim")).Seq,
                History = (await rooms.HistoryAsync(s_deleted)).Select(entry =>
                    $"{entry.Seq} {entry.Kind} {entry.User}"
                ),
            });
    }
}

internal sealed class Reminders : INoticeHandler
{
    public static readonly TaskCompletionSource<string> OfSue = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Task HandleAsync(UnreadNotice notice, CancellationToken cancel)
    {
        if (notice.User == "sue")
            OfSue.TrySetResult($"{notice.Id} {notice.Room.Unread} {notice.Message.User}: {notice.Message.Text}");
        return Task.CompletedTask;
    }
}
