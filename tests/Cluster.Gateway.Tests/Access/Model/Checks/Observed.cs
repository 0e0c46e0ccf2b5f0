using System.Text.Json.Nodes;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>
/// Reads an answer as the sentences that <see cref="Facts"/> has. A marker counts in whichever field it stands.
/// </summary>
internal static class Observed
{
    public static IEnumerable<string> In(Call call, Answer answer)
    {
        var body = answer.Body;
        var label = call.Room?.Label ?? "";
        var labelOf = (JsonNode entry) => Addresses.LabelIn(entry, call.User)!;
        return (answer.IsAccepted ? call.Name : "") switch
        {
            "history" => Each(body, "items", item => Item(label, item)),
            "search" or "mentions" or "pinnedMessages" => Each(body, "found", found =>
                Item(labelOf(found), found["item"]!)
            ),
            "inviter" => $"{body["inviter"]}" is { Length: > 0 } inviter ? [$"invited by {inviter}"] : [],
            "threads" => Each(body, "threads", Thread),
            "answers" => Each(body, "answers", answer => [$"#{answer["seq"]} awaits {answer["user"]}"]),
            "info" when body["admin"] is not null => Info(label, body).Append($"{label} is administered"),
            "info" => Info(label, body),
            "directory" => Each(body, "listed", room => Info(labelOf(room), room)),
            "allRooms" => Each(body, "rooms", room => Info(labelOf(room), room)),
            "rooms" => Each(body, "rooms", room => Own(labelOf(room), room)),
            "members" => Each(body, "members", member => [$"{member["user"]} is {member["role"]}"]),
            "receipts" => Each(body, "receipts", receipt => [$"{receipt["user"]} has read {receipt["read"]}"]),
            "reports" => Each(body, "reports", report =>
                    Shows($"report {report["report"]}", Untitled(report))
                        .Append($"report {report["report"]} of {report["user"]} by {report["reporter"]}")
                )
                .Append($"{body["open"]} are open"),
            "decisions" => Each(body, "decisions", Decision),
            "blocked" => Each(body, "blocked", user => [$"blocked {user}"]),
            "users" => Each(body, "profiles", profile => Shows($"{profile["user"]}", profile)),
            "presence" => Each(body, "online", user => [$"{user} is online"]).Concat(Each(body, "people", Presence)),
            "state" => Each(body["state"]!, "people", person => [$"{person["user"]} is here"])
                .Concat(Each(body["state"]!, "hosts", host => [$"{host} is among the hosts"]))
                .Concat(Each(body["state"]!, "waiting", user => [$"{user} is among the waiting"]))
                .Concat(body["state"]!["members"] is { } members ? [$"{members} take part"] : []),
            _ => Shows("the answer", body),
        };
    }

    private static IEnumerable<string> Decision(JsonNode decision) =>
        Shows("a decision", Untitled(decision))
            .Concat(
                decision["report"] is { } id
                    ? [$"report {id} is {((bool)decision["upheld"]! ? "upheld" : "dismissed")}"]
                    : []
            )
            .Concat(((string[])["reporter", "moderator"]).Where(name => decision[name] is not null));

    /// <summary>A report has the title of its own time, which the model does not keep.</summary>
    private static JsonNode Untitled(JsonNode report)
    {
        var copy = report.DeepClone().AsObject();
        copy.Remove("title");
        return copy;
    }

    private static IEnumerable<string> Thread(JsonNode thread) =>
        [
            $"#{thread["seq"]} has writer {thread["user"]}",
            $"#{thread["seq"]} has {thread["seq"]} by {thread["user"]}",
            .. Each(thread, "writers", writer =>
                Each(writer, "seqs", seq => [$"#{thread["seq"]} has {seq} by {writer["user"]}"])
                    .Append($"#{thread["seq"]} has writer {writer["user"]}")
            ),
        ];

    public static IEnumerable<string> Item(string label, JsonNode item)
    {
        var subject = $"{label} #{item["seq"]}";
        List<string> facts = [subject, $"{subject} is {item["kind"]} by {item["user"]}", .. Shows(subject, item)];
        if ((long?)item["answers"] > 0)
            facts.Add($"{subject} answers {item["answers"]}");
        if ($"{item["kind"]}" == "reacted" && $"{item["text"]}".Length > 0)
            facts.Add($"{subject} has {item["text"]} of {item["user"]}");
        foreach (var (emoji, users) in item["reactions"]?.AsObject() ?? [])
            facts.AddRange(users!.AsArray().Select(user => $"{subject} has {emoji} of {user}"));
        return facts;
    }

    private static IEnumerable<string> Presence(JsonNode person)
    {
        if ((bool)person["online"]!)
            yield return $"{person["user"]} is online";
        if (person["seen"] is not null)
            yield return $"{person["user"]} was seen";
        foreach (var fact in Shows($"{person["user"]}", person))
            yield return fact;
    }

    private static IEnumerable<string> Info(string label, JsonNode room) =>
        [$"{label} has {room["members"]} members", $"{label} ends at {room["head"]}", .. Shows(label, room)];

    private static IEnumerable<string> Own(string label, JsonNode room)
    {
        yield return $"{label} as {room["role"] ?? "invited"}";
        if (new Choice((string?)room["notify"], room["mutedUntil"] is not null) is var choice && choice != default)
            yield return $"{label} has {choice}";
        if (room["last"] is { } last)
            yield return $"{label} has last {last["seq"]}";
        if ((long?)room["unread"] > 0)
            yield return $"{label} has unread {room["unread"]}";
        if ((long?)room["mentions"] > 0)
            yield return $"{label} has mentions {room["mentions"]}";
        foreach (var fact in Shows(label, room))
            yield return fact;
    }

    private static IEnumerable<string> Shows(string subject, JsonNode json) =>
        Facts.Shows(subject, json.ToJsonString());

    private static IEnumerable<string> Each(JsonNode json, string list, Func<JsonNode, IEnumerable<string>> read) =>
        json[list]?.AsArray().SelectMany(entry => read(entry!)) ?? [];
}
