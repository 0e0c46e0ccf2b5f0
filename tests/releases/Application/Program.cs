using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Hosting;
using Akka.Persistence;
using Akka.Persistence.Journal;
using Akka.Persistence.Query;
using Akka.Streams;
using Akka.Streams.Dsl;
using Microsoft.AspNetCore.DataProtection;

// An application on the public API, which stores what the sample cannot: Data Protection keys, a system message, an
// actor of its own, entities with timers and effects, and delayed jobs.
// With --HoldsBack=true, it leaves effects and a notice waiting.
return await ClusterHost.RunAsync(args, args =>
{
    var builder = WebApplication.CreateBuilder(args);
    builder.WebHost.UseStaticWebAssets();
    builder.Services.AddDataProtection().PersistKeysToCluster();
    builder.Services.AddClusterGateway(gateway => gateway.UserIdClaim = "Identity.Name");
    var holdsBack = builder.Configuration.GetValue<bool>("HoldsBack");
    builder.Configuration["Cluster:Inbox:NoticeDelay"] = holdsBack ? "01:00:00" : "00:00:01";
    builder.Services.AddAkka("collab", akka =>
        akka.WithClusterNode(builder.Configuration.GetSection("Cluster"))
            .WithPresence()
            .WithChatRooms()
            .WithConferences()
            .WithEntities("alarm", new AlarmRules())
            .WithBookings(holdsBack)
            .WithInbox()
            .WithJob<Remind>("remind")
    );

    var app = builder.Build();
    app.UseStaticFiles();
    app.MapClusterHealth();
    app.MapPost("/store", async (IChatRooms rooms, IDataProtectionProvider keys, ActorSystem system) =>
    {
        var diary = system.ActorOf(Props.Create(() => new Diary()));
        foreach (var entry in (string[])["before the snapshot", "after the snapshot"])
            await diary.Ask(entry);
        var shipment = JsonSerializer.SerializeToElement(new { parcel = 17 });
        await rooms.PostSystemMessageAsync(
            "hooks",
            new ChatMessage("Your order has shipped, @uma") { Type = "shipment", Data = shipment }
        );
        return new { Protected = keys.CreateProtector("promise").Protect("a protected text") };
    });
    app.MapGet("/stored", async (string text, IChatRooms rooms, IDataProtectionProvider keys, ActorSystem system) => new
        {
            Unprotected = keys.CreateProtector("promise").Unprotect(text),
            System = (await rooms.HistoryBeforeAsync("hooks", limit: 1)).Select(entry => new
            {
                entry.IsSystem,
                entry.Text,
                entry.Type,
                entry.Data,
            }),
            Diary = await system.ActorOf(Props.Create(() => new Diary())).Ask<string[]>(new Diary.Read()),
            Tagged = await PersistenceQuery
                .Get(system)
                .ReadJournalFor<ClusterReadJournal>(ClusterReadJournal.Identifier)
                .CurrentEventsByTag("diary", Offset.NoOffset())
                .Select(found => $"{found.SequenceNr} {found.Event}")
                .RunWith(Sink.Seq<string>(), system.Materializer()),
        });
    app.MapPost("/entities", async (IEntities<Alarm, AlarmCommand, AlarmEvent> alarms) =>
    {
        await alarms.SendAsync("rung", new SetAlarm(DateTimeOffset.UnixEpoch.AddYears(50)), user: "ann");
        var far = DateTimeOffset.UnixEpoch.AddYears(129);
        for (var i = 0; i < 300; i++)
            await alarms.SendAsync("far", new SetAlarm(far.AddDays(i)), user: "bob", once: Guid.NewGuid());
        await alarms.GetAsync("rung");

        // It becomes due while no node runs.
        return await alarms.SendAsync("soon", new SetAlarm(DateTimeOffset.UtcNow.AddSeconds(20)));
    });
    app.MapGet("/entities", async (IEntities<Alarm, AlarmCommand, AlarmEvent> alarms) => new
        {
            Rung = await alarms.GetAsync("rung"),
            Far = await alarms.GetAsync("far"),
            Soon = await alarms.GetAsync("soon"),
            Events = await alarms
                .ListenAsync("rung", after: 0)
                .Take(2)
                .Select(entry => $"{entry.Seq} {entry.Event}")
                .ToListAsync(),
        });
    app.MapBookings();
    app.MapInbox();
    app.MapReminders();
    return app;
});

internal sealed class Diary : ReceivePersistentActor
{
    private readonly List<string> _entries = [];

    public Diary()
    {
        Recover<SnapshotOffer>(offer => _entries.Add($"snapshot: {offer.Snapshot}"));
        Recover<string>(_entries.Add);
        Command<Read>(_ => Sender.Tell(_entries.ToArray()));
        Command<SaveSnapshotSuccess>(_ => { });
        Command<string>(entry => Persist(new Tagged(entry, ["diary"]), _ =>
            {
                if (LastSequenceNr == 1)
                    SaveSnapshot(entry);
                Sender.Tell(LastSequenceNr);
            }));
    }

    public override string PersistenceId => "diary";

    public sealed record Read;
}
