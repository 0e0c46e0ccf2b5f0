using System.Net.ServerSentEvents;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>The HTTP API, with server-sent events.</summary>
internal sealed class HttpTransport(ModelNode node, string token) : ITransport
{
    public static bool Carries(Call call) => RouteOf(call) is not null;

    public async Task<Answer> SendAsync(Call call)
    {
        var answer = await RequestAsync(call, cursor: null);

        // Other sequences have rooms too, so this list has pages of which the policy leaves nothing.
        for (var page = answer; call.Name == "allRooms" && (string?)page.Body["next"] is { } next; )
        {
            page = await RequestAsync(call, next);
            foreach (var room in page.Body["rooms"]!.AsArray())
                answer.Body["rooms"]!.AsArray().Add(room!.DeepClone());
        }

        return answer;
    }

    public override string ToString() => "HTTP";

    /// <summary>
    /// In a path, <c>~</c> is the room, and a name in braces takes that field. The other fields go into the query or
    /// the body.
    /// </summary>
    private static string? RouteOf(Call call) =>
        call.Name switch
        {
            "rooms" or "directory" or "blocked" or "users" or "presence" or "mentions" => $"GET {call.Name}",
            "allRooms" => "GET all-rooms",
            "search" => call.Room is null ? "GET search" : "GET ~/search",
            "report" => call.Number("seq") is null ? "POST ~/reports" : "POST ~/messages/{seq}/reports",
            "reports" => call.Room is null ? "GET reports" : "GET ~/reports",
            "decide" => "POST reports/{report}/decision",
            "decisions" => "GET decisions",
            "status" => "PUT presence",
            "create" when call.Room is not ConferenceModel => "POST ~",
            "schedule" => "POST ~",
            "info" or "state" => "GET ~",
            "setData" => "PUT ~/data",
            "do" => "POST ~/actions",
            "members" => call.Flag("invited") ? "GET ~/invitations" : "GET ~/members",
            "block" => call.Flag("off") ? "DELETE ~/block" : "PUT ~/block",
            "reschedule" => "PUT ~/start",
            "guestLink" => "POST ~/guest-links",
            "join" => "PUT ~/members/me",
            "leave" => "DELETE ~/members/me",
            "history" => "GET ~/messages",
            "say" => "POST ~/messages",
            "append" => "POST ~/messages/{seq}/pieces",
            "stopMessage" => "POST ~/messages/{seq}/stop",
            "edit" => "PATCH ~/messages/{seq}",
            "delete" => "DELETE ~/messages/{seq}",
            "react" => $"{(call.Flag("off") ? "DELETE" : "PUT")} ~/messages/{{seq}}/reactions/{{text}}",
            "pinnedMessages" => "GET ~/pins",
            "pinMessage" => "PUT ~/pins/{seq}",
            "unpinMessage" => "DELETE ~/pins/{seq}",
            "deleteRoom" => "POST ~/deletion",
            "receipts" => "GET ~/receipts",
            "notify" => "PATCH ~/notify",
            "read" => "PUT ~/read",
            "listen" => "GET ~/events",
            _ => null,
        };

    private static string PathOf(RoomModel room, string user) =>
        $"{(room.Kind is "room" or "conference" ? $"{room.Kind}s" : room.Kind)}/{room.NameFor(user)}";

    private static async Task PumpAsync(HttpResponseMessage response, Inbox stream, CancellationToken stop)
    {
        try
        {
            await foreach (
                var sent in SseParser.Create(await response.Content.ReadAsStreamAsync(stop)).EnumerateAsync(stop)
            )
                stream.Add(sent.EventType, JsonNode.Parse(sent.Data)!.AsObject());
        }
        catch (Exception cause) when (cause is OperationCanceledException or IOException or ObjectDisposedException)
        {
            // The subscription learns of it below.
        }

        stream.Add(Signal.Closed);
        response.Dispose();
    }

    private async Task<Answer> RequestAsync(Call call, string? cursor)
    {
        using var request = RequestOf(call, cursor);
        var response = await node.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
        if (call.Name == "listen" && response.IsSuccessStatusCode)
        {
            var stop = new CancellationTokenSource();
            var stream = new Inbox { Cancel = stop.CancelAsync };
            _ = PumpAsync(response, stream, stop.Token);
            return new Answer(Outcome.Accepted, [], stream);
        }

        using (response)
        {
            var body = await response.Content.ReadAsStringAsync() is { Length: > 0 } text
                ? JsonNode.Parse(text)!.AsObject()
                : [];
            return new Answer(
                response.IsSuccessStatusCode ? Outcome.Accepted : (string?)body["code"] ?? "no code",
                body
            );
        }
    }

    private HttpRequestMessage RequestOf(Call call, string? cursor)
    {
        var route = RouteOf(call)!.Split(' ');
        var method = HttpMethod.Parse(route[0]);
        var path = call.Room is { } room
            ? route[1].Replace("~", PathOf(room, call.User), StringComparison.Ordinal)
            : route[1];
        var fields = call.Fields.DeepClone().AsObject();
        foreach (var (name, value) in call.Fields)
        {
            if (name is "off" or "invited" or "newest" || path.Contains($"{{{name}}}", StringComparison.Ordinal))
                fields.Remove(name);
            path = path.Replace($"{{{name}}}", Uri.EscapeDataString($"{value}"), StringComparison.Ordinal);
        }

        if (cursor is not null)
            fields["cursor"] = cursor;
        var query = fields.SelectMany(field =>
            (field.Value as IEnumerable<JsonNode?> ?? [field.Value]).Select(value =>
                $"{field.Key}={Uri.EscapeDataString($"{value}")}"
            )
        );
        var isGet = method == HttpMethod.Get;
        return new HttpRequestMessage(
            method,
            new Uri(node.Url, $"/api/chat/{path}{(isGet ? $"?{string.Join('&', query)}" : "")}")
        )
        {
            Headers = { Authorization = new("Bearer", token) },
            Content =
                isGet || method == HttpMethod.Delete
                    ? null
                    : new StringContent(fields.ToJsonString(), Encoding.UTF8, "application/json"),
        };
    }
}
