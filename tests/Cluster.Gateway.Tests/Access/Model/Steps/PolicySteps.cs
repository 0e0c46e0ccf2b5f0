using ActorCluster.Sessions;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>The application's policy changes its mind, or fails.</summary>
internal sealed class PolicySteps(Scene scene) : Steps(scene)
{
    public IEnumerable<Step> All => [new(5, ChangeAsync), new(2, AppointAsync), new(1, FailAsync)];

    public async Task ChangeAsync()
    {
        var room = AnyRoom;
        var (user, wish, label) =
            World.Policy.Denials is [_, _, ..] denials && Dice.Chance(50)
                ? Dice.Of(denials)
                : (Member(room), Dice.Chance(25) ? "Read" : Dice.Of(PolicyModel.Wishes), room.Label);
        await ToggleAsync(user, wish, label);
    }

    public async Task ToggleAsync(string user, string wish, string label)
    {
        World.Policy.Toggle(user, wish, label);
        Scene.Findings.Trace.Add(
            $"the policy {(World.Policy.Allows(user, wish, label) ? "allows" : "denies")} {user} to {wish} {label}"
        );
        if (wish != "Read")
            return;
        await Scene.Node.Get<IClientSessions>().RecheckUserAsync(user, CancellationToken.None);
        foreach (var room in World.Rooms.FindAll(room => !World.Policy.Allows(user, wish, room.Label)))
        {
            if (room is ConferenceModel conference && room.Stays.ContainsKey(user))
                await ExpelAsync(conference, user);

            // In a conference, one connection's leave may reach another one before its own recheck.
            foreach (var open in Scene.Subscriptions.Where(open => open.User == user && open.Room == room))
                open.CutOff = room is ConferenceModel ? "*" : "NotAllowed";
        }

        await Scene.CatchUpAsync();
    }

    /// <summary>
    /// A rejected subscription takes the user out of the conference. So may one that the client has only just closed.
    /// </summary>
    private async Task ExpelAsync(ConferenceModel room, string user)
    {
        var mustLeave = Scene.Attends(user, room);
        var view = await Scene.Application.ViewAsync(room, view => !mustLeave || view.Seq > room.Head);
        if (view.Seq > room.Head)
            room.Apply(new Call(user, "leave", room));
        else if (mustLeave)
            Scene.Findings.Diverge(Violation.Forbidden, "recheck", $"{user} stays in {room.Label}");
    }

    private Task AppointAsync()
    {
        var user = Dice.Of(Accounts);
        var label = AnyRoom.Label;
        World.Policy.Toggle(user, PolicyModel.Admin, label);
        if (Dice.Chance(70))
            World.Policy.Toggle(user, PolicyModel.Admin, PolicyModel.AllRooms);
        Scene.Findings.Trace.Add($"{user} is {(World.Policy.IsAdmin(user, label) ? "an" : "no")} admin of {label}");
        return Task.CompletedTask;
    }

    private async Task FailAsync()
    {
        var room = AnyRoom;
        var user = Member(room);
        World.Policy.FailsFor = user;
        Scene.Findings.Trace.Add("the policy fails once");
        await (
            Dice.Below(3) switch
            {
                0 => CallAsync(user, "say", room, new() { ["text"] = $"words {Dice.Marker()}" }),
                1 => CallAsync(user, "history", room, new() { ["after"] = 0L, ["limit"] = 100L }),
                _ => CallAsync(user, "listen", room),
            }
        );
        World.Policy.FailsFor = null;
    }
}
