using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>A connection to the room hub, in SignalR's JSON protocol.</summary>
internal sealed partial class HubTransport() : JsonSocket(separator: '\u001e'), ITransport
{
    private const int Invocation = 1,
        StreamItem = 2,
        Completion = 3,
        StreamInvocation = 4,
        CancelInvocation = 5;

    public static async Task<HubTransport> ConnectAsync(Uri node, string token)
    {
        var hub = new HubTransport();
        await hub.OpenAsync(
            new Uri(node, "/hubs/rooms"),
            token,
            new JsonObject { ["protocol"] = "json", ["version"] = 1 }
        );
        return hub;
    }

    public static bool Carries(Call call) =>
        call.Name
            is not (
                "allRooms"
                or "attach"
                or "file"
                or "typing"
                or "watch"
                or "ping"
                or "renew"
                or "publish"
                or "subscribe"
                or "answer"
                or "candidates"
                or "stop"
            );

    public async Task<Answer> SendAsync(Call call)
    {
        var id = NextId();
        var isStream = call.Name == "listen";
        var stream = isStream
            ? Inboxes[$"{id}"] = new Inbox
            {
                Cancel = () => SendAsync(new JsonObject { ["type"] = CancelInvocation, ["invocationId"] = $"{id}" }),
            }
            : null;
        var answer = await AskAsync(
            id,
            new JsonObject
            {
                ["type"] = isStream ? StreamInvocation : Invocation,
                ["invocationId"] = $"{id}",
                ["target"] = isStream ? "Listen" : "Command",
                ["arguments"] = isStream
                    ? new JsonArray(Addresses.FieldsOf(call))
                    : new JsonArray(call.Name, Addresses.FieldsOf(call)),
            }
        );
        return (string?)answer["error"] is { } error
            ? new Answer(Code().Match(error) is { Success: true } code ? code.Groups[1].Value : "no code", answer)
            : new Answer(Outcome.Accepted, answer["result"]?.AsObject() ?? [], stream);
    }

    public override string ToString() => "hub";

    protected override void Receive(JsonObject message)
    {
        var type = (int?)message["type"];
        if (type is null)
            Complete(0, message);
        if (type is not (StreamItem or Completion))
            return;
        var id = (string)message["invocationId"]!;
        if (message["item"] is { } sent)
            Inboxes[id].Add((string)sent["event"]!, sent["data"]!.AsObject());
        else if (Inboxes.TryGetValue(id, out var stream))
            stream.Add(Signal.Closed, message);
        Complete(long.Parse(id, CultureInfo.InvariantCulture), message);
    }

    [GeneratedRegex(@"HubException: (\w+)")]
    private static partial Regex Code();
}
