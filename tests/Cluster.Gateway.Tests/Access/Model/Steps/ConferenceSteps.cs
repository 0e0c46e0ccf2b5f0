using System.Buffers.Text;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>What only conferences have: hosts, guests and media.</summary>
internal sealed class ConferenceSteps(Scene scene, RoomSteps rooms) : Steps(scene)
{
    private static readonly DateTimeOffset s_began = DateTimeOffset.UtcNow;

    public IEnumerable<Step> All =>
        World
            .Rooms.OfType<ConferenceModel>()
            .SelectMany(room =>
                new Step[]
                {
                    new(2, () => ScheduleAsync(room)),
                    new(2, () => CallAsync(Leader(room), "reschedule", room, new() { ["starts"] = Later() })),
                    new(5, () =>
                        DoAsync(
                            room,
                            Leader(room),
                            Dice.Of("admit", "invite", "remove", "host", "unhost"),
                            Dice.Of(Users)
                        )
                    ),
                    new(3, () =>
                        DoAsync(
                            room,
                            Leader(room),
                            Dice.Of("start", "end", "lock", "unlock", "pin", "unpin", "revokeLinks")
                        )
                    ),
                    new(2, () =>
                        DoAsync(
                            room,
                            Member(room),
                            Dice.Of("mute", "unmute", "hand", "unhand", "send"),
                            Dice.Chance(30) ? Member(room) : null
                        )
                    ),
                    new(3, () => StageAsync(room)),
                    new(3, () => InviteGuestAsync(room)),
                    new(2, () => CallAsync(Member(room), "state", room)),
                    new(1, () => MediaAsync(room)),
                }
            );

    public Task ScheduleAsync(ConferenceModel room)
    {
        var plan = new JsonObject { ["lobby"] = Dice.Chance(60), ["webinar"] = Dice.Chance(40) };
        if (Dice.Chance(20))
            plan["starts"] = Later();
        return Dice.Chance(80)
            ? CallAsync(Leader(room), "schedule", room, plan)
            : CallAsync(Leader(room), Dice.Of("create", "join"), room);
    }

    /// <summary>One of two times that are still to come when the retention has passed.</summary>
    private long Later() => s_began.AddDays(60 + Dice.Below(2)).ToUnixTimeMilliseconds();

    private Task<Answer?> DoAsync(RoomModel room, string user, string act, string? whom = null)
    {
        var fields = new JsonObject { ["act"] = act };
        if (whom is not null)
            fields["whom"] = whom;
        if (act == "send")
            fields["media"] = new JsonArray("audio");
        return CallAsync(user, "do", room, fields);
    }

    private async Task StageAsync(ConferenceModel room)
    {
        var user = Member(room);
        if (Dice.Chance(70))
            await DoAsync(room, user, "hand");
        await DoAsync(room, Leader(room), Dice.Of("stage", "stage", "unstage"), user);
        await DoAsync(room, user, Dice.Of("send", "mute", "unstage"));
    }

    private async Task InviteGuestAsync(ConferenceModel room)
    {
        if (
            await CallAsync(Leader(room), "guestLink", room, new() { ["until"] = Later() })
            is not { IsAccepted: true } link
        )
            return;
        var name = Base64Url.EncodeToString(Encoding.UTF8.GetBytes($"kim{Dice.Tag}"));
        var pass = (Token: $"{link.Body["token"]}.the-secret-of-this-guest.{name}", Link: room.Revocations);
        if (Scene.Clients.Find(client => client.Pass is not null) is not { } guest)
        {
            await using var probe = await SocketTransport.ConnectAsync(
                new Uri(Scene.Node.Url, "/ws/guest"),
                pass.Token
            );
            Scene.Clients.Add(guest = new Client(probe.User));
        }

        await Scene.DisconnectAsync(guest);
        guest.Pass = pass;
        await rooms.EnterAsync(room, guest.Name);
    }

    private async Task MediaAsync(ConferenceModel room)
    {
        var user = Member(room);
        await CallAsync(user, "publish", room, new() { ["sdp"] = "v=0", ["kinds"] = new JsonArray("audio") });
        await CallAsync(user, "subscribe", room, new() { ["streams"] = new JsonArray() });
        await CallAsync(user, "answer", room, new() { ["sdp"] = "v=0" });
        await CallAsync(user, "candidates", room, new() { ["way"] = "send", ["candidates"] = new JsonArray() });
        await CallAsync(user, "stop", room);
    }
}
