using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>A kind of step, and how often it is taken in relation to the others.</summary>
internal sealed record Step(int Weight, Func<Task> TakeAsync);

/// <summary>What all steps use to choose who does what where.</summary>
internal abstract class Steps(Scene scene)
{
    protected Scene Scene => scene;

    protected World World => scene.World;

    protected Dice Dice => scene.Dice;

    protected List<string> Users => scene.Clients.ConvertAll(client => client.Name);

    /// <summary>The users but the guest.</summary>
    protected List<string> Accounts => [.. World.Profiles.Keys];

    protected RoomModel AnyRoom => Dice.Of(World.Rooms);

    protected ChatModel AnyChat => Dice.Of(World.Rooms.OfType<ChatModel>().ToList());

    /// <summary>Only its two users can name a conversation, and only a conference has guests.</summary>
    protected List<string> UsersOf(RoomModel room) =>
        room switch
        {
            ConversationModel direct => [.. direct.Users],
            ConferenceModel => Users,
            _ => Dice.Chance(5) ? Users : Accounts,
        };

    protected string Member(RoomModel room) => Dice.Mostly(UsersOf(room), room.Stays.ContainsKey);

    protected string Outsider(RoomModel room) => Dice.Mostly(UsersOf(room), user => !room.Stays.ContainsKey(user));

    protected string Leader(RoomModel room) =>
        Dice.Mostly(UsersOf(room), user =>
            room is ConversationModel
            || World.Policy.IsAdmin(user, room.Label)
            || room.Roles.Any(member => member.User == user && member.Role is "owner" or "moderator")
        );

    /// <summary>Null if the room has no message, also no deleted one.</summary>
    protected Entry? AnyMessage(RoomModel room, Func<Entry, bool>? fits = null) =>
        room.Log.FindAll(entry => entry.Kind == "message") is [_, ..] messages
            ? Dice.Mostly(messages, message =>
                message.IsMessage && message.Seq > room.ExpiredUpTo && fits?.Invoke(message) != false
            )
            : null;

    protected void ReplyTo(RoomModel room, Entry message, JsonObject fields)
    {
        fields["reply"] = message.Reply > 0 && Dice.Chance(80) ? message.Reply : message.Seq;
        if (room is ChatModel && Dice.Chance(60))
            fields["answers"] = message.Seq;
    }

    protected Task<Answer?> CallAsync(string user, string name, RoomModel? room = null, JsonObject? fields = null) =>
        scene.CallAsync(new Call(user, name, room) { Fields = fields ?? [] });

    protected Task OnAsync<T>(Func<T, Task> step)
        where T : RoomModel =>
        World.Rooms.OfType<T>().ToList() is [_, ..] rooms ? step(Dice.Of(rooms)) : Task.CompletedTask;
}
