using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>A connection of the client protocol.</summary>
internal sealed class SocketTransport() : JsonSocket(separator: null), ITransport
{
    private static int s_devices;

    public int Device { get; } = Interlocked.Increment(ref s_devices);

    /// <summary>As the welcome names them.</summary>
    public string User { get; private set; } = "";

    public Inbox ListChanges { get; } = new();

    public Inbox Presence { get; } = new();

    /// <summary>Notifications for which the model has no rule.</summary>
    public Inbox Unknown { get; } = new();

    /// <param name="url">The gateway's, or that for guests.</param>
    /// <param name="token">The user's.</param>
    /// <param name="resumed">The room and cursor for the hello, if any.</param>
    public static async Task<SocketTransport> ConnectAsync(Uri url, string token, JsonObject? resumed = null)
    {
        var socket = new SocketTransport();
        var hello = new JsonObject
        {
            ["op"] = "hello",
            ["v"] = 1,
            ["rooms"] = resumed is null ? new JsonArray() : new JsonArray(resumed),
        };
        var first = await socket.OpenAsync(url, token, hello);
        return (string?)first["op"] == "welcome"
            ? socket
            : throw new IOException($"Expected a welcome; found {first.ToJsonString()}");
    }

    public Inbox InboxOf(string label) => Inboxes.GetOrAdd(label, _ => new Inbox());

    public static bool Carries(Call call) => call.Name is not ("listen" or "allRooms");

    public async Task<Answer> SendAsync(Call call)
    {
        var id = NextId();
        var frame = Addresses.FieldsOf(call);
        frame["op"] = "cmd";
        frame["id"] = id;
        frame["cmd"] = call.Name;
        var answer = await AskAsync(id, frame);
        return new Answer((string?)answer["code"] ?? Outcome.Accepted, answer);
    }

    public override string ToString() => $"WebSocket {Device}";

    protected override void Receive(JsonObject message)
    {
        switch ((string)message["op"]!)
        {
            case "welcome" or "bye":
                User = (string?)message["user"] ?? User;
                Complete(0, message);
                break;
            case "ok" or "err":
                Complete((long)message["id"]!, message);
                break;
            case "rooms":
                ListChanges.Add("rooms");
                break;
            case "presence":
                Presence.Add("presence", message);
                break;
            case "items":
                foreach (var item in message["items"]!.AsArray())
                    InboxOf(Addresses.LabelIn(message, User)!).Add("item", item!.AsObject());
                break;
            case var op when Addresses.LabelIn(message, User) is { } label:
                InboxOf(label).Add(op, message);
                break;
            case not ("token" or "spread") and var op:
                Unknown.Add(op, message);
                break;
        }
    }
}
