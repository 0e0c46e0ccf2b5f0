using System.Text.Json.Nodes;
using ActorCluster.Commands;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>Opening, resuming and closing streams. A client may claim any cursor.</summary>
internal sealed class StreamSteps(Scene scene) : Steps(scene)
{
    public IEnumerable<Step> All =>
        [
            new(6, () => OnAsync<RoomModel>(room => ListenAsync(room, Member(room)))),
            new(7, () =>
                OnAsync<RoomModel>(room =>
                    ResumeAsync(room, Dice.Chance(70) ? Member(room) : Outsider(room), Claim(room))
                )
            ),
            new(2, CloseAsync),
        ];

    public Task ListenAsync(RoomModel room, string user, long? after = null) =>
        CallAsync(
            user,
            "listen",
            room,
            after is null && Dice.Chance(30) ? [] : new() { ["after"] = after ?? Claim(room) }
        );

    /// <summary>A new WebSocket whose hello names the room, perhaps with a join or a leave right behind it.</summary>
    public async Task ResumeAsync(RoomModel room, string user, long claimed)
    {
        var client = Scene.ClientOf(user);
        var before = ReadableStay(room, client);
        if (client.IsOffline || (client.Pass is not null && room is not ConferenceModel) || Scene.Findings.HasDiverged)
            return;
        if (room is ChatModel { IsClosed: true })
            return; // No system message could show that the stream has begun.
        var device = room is ConferenceModel call && claimed > 0 && claimed < before?.Since ? call.Of(user).Device : 0;
        if (device == Call.UnsureDevice)
            return;
        var hello = new Call(user, "hello", room) { Fields = new() { ["after"] = claimed } };
        var socket = await Scene.ConnectAsync(client, Addresses.FieldsOf(hello));
        var head = room.Head;
        var wasTakenOver = device != 0;
        var next = wasTakenOver ? null : Dice.Of("leave", "join", null, null);
        var answer = next is null
            ? null
            : await Scene.SendAsync(new Call(user, next, room), socket, before is null ? Call.UnsureDevice : 0);
        var inbox = socket.InboxOf(room.Label);
        if (wasTakenOver)
        {
            Scene.Subscriptions.Add(
                new Subscription(hello, socket, inbox, room.Head) { Stay = null, CutOff = "OtherDevice" }
            );
        }
        else if (next == "leave")
        {
            // Declining an invitation looks like a leave whose answer was lost. It may show only what a join would show
            // too.
            var mayCatchUp =
                room.Kind == "room" && room.Head > head && World.Policy.Allows(hello, room, "Read", "Join");
            var shown = before ?? (mayCatchUp ? new Stay(room.Head, from: room.DeletedSeq + 1) : null);
            Scene.Subscriptions.Add(
                new Subscription(hello, socket, inbox, room.Head) { Stay = shown, MayBeginAfter = 0 }
            );
            await Scene.CloseAsync(client, socket);
        }
        else if (ReadableStay(room, client) is not { } stay)
        {
            Scene.Subscriptions.Add(new Subscription(hello, socket, inbox, room.Head) { Stay = null, CutOff = "*" });
        }
        else
        {
            // The node may have told the user that they are no member before the join arrived, and then forgot the
            // cursor.
            var isForgotten = before is null && inbox.Peek()?.Name == "left" && inbox.Take() is not null;
            var after = claimed == 0 || isForgotten ? stay.Since : Math.Min(claimed, room.Head);
            var first = Math.Max(after, stay.From - 1);
            var cursor = answer is { IsAccepted: true } ? Math.Max(first, stay.Since) : first;
            Scene.Subscriptions.Add(
                new Subscription(hello, socket, inbox, cursor)
                {
                    MayBeginAfter = first,
                    AwaitsRewind = claimed > room.Head && !isForgotten,
                }
            );
            await Scene.CatchUpAsync();

            // Nothing else tells that the stream has begun.
            await CallAsync("", "say", room, new() { ["text"] = $"words {Dice.Marker()}" });
        }

        await Scene.CatchUpAsync();
    }

    /// <summary>
    /// Connects the watcher, unless it is connected, and waits until the node knows where to reach it.
    /// </summary>
    public async Task WatchAsync()
    {
        if (Scene.Watcher is not null)
            return;
        var client = Scene.Clients[1];
        var watcher = Scene.Watcher = new Watcher(await Scene.OpenAsync(client), World, Scene.Findings);
        var users = ApplicationTransport.ArrayOf(Accounts);
        await Scene.CallAsync(
            new Call(client.Name, "watch") { Fields = new JsonObject { ["users"] = users } },
            watcher.Socket
        );
        await watcher.BeginAsync(() => Scene.Node.Get<IChatHost>().NotifyRoomsChanged(client.Name));
    }

    private Stay? ReadableStay(RoomModel room, Client client) =>
        World.Policy.Allows(client.Name, "Read", room.Label) ? room.Stays.GetValueOrDefault(client.Name) : null;

    private long Claim(RoomModel room) => Dice.Chance(25) ? room.Head + 1 + Dice.Below(10) : Dice.Below(room.Head + 1);

    private Task CloseAsync()
    {
        if (Scene.Subscriptions.Count == 0)
            return Task.CompletedTask;
        var subscription = Dice.Of(Scene.Subscriptions);
        return subscription.Via is JsonSocket connection && (connection is SocketTransport || Dice.Chance(50))
            ? Scene.CloseAsync(Scene.ClientOf(subscription.User), connection)
            : Scene.CloseAsync(subscription);
    }
}
