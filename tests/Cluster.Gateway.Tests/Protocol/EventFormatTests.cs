using System.Buffers;
using System.Reflection;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Feed;
using ActorCluster.UserData;

namespace ActorCluster.Gateway.Tests;

/// <summary>Holds the protocol's items, webhook bodies and the user export to the same facts.</summary>
public sealed class EventFormatTests
{
    /// <summary>Properties of events that only the rooms need. Any other property must show in the formats.</summary>
    private static readonly string[] s_internal =
    [
        "IsAttended",
        "IsOwned",
        "IsByServer",
        "IsAdmin",
        "IsGuest",
        "IsReplaced",
        "Device",
        "UpTo",
        "IsOfAudience",
        "IsMove",
        "Zone",
        "EndedBy",
    ];

    private static readonly Type[] s_types =
    [
        .. typeof(RoomEvent)
            .Assembly.GetTypes()
            .Where(type => type.IsSubclassOf(typeof(RoomEvent)) && !type.IsAbstract),
    ];

    public static TheoryData<string> Types => [.. s_types.Select(type => type.Name)];

    [Theory]
    [MemberData(nameof(Types))]
    public void All_formats_have_the_same_facts(string type)
    {
        foreach (var happened in Samples(type, isFull: true).Concat(Samples(type, isFull: false)))
        {
            var item = Without(ItemOf(happened), "seq", "kind", "user", "at");
            var webhook = Without(WebhookOf(happened)["data"]!, "room", "seq", "user");
            var export = Without(ExportOf(happened), "room", "conference", "seq", "at", "kind");

            if (item["act"] is null)
                webhook.Remove("act");
            if (export["act"] is { } act)
                export["act"] = JsonNamingPolicy.CamelCase.ConvertName((string)act!);
            if (export["attachments"] is { } files)
                export["files"] = files.DeepClone();
            if (export["reply"] is not null)
                export.Remove("of");
            AssertSame(item, webhook);
            AssertSame(item, Without(export, "attachments"));
        }
    }

    [Theory]
    [MemberData(nameof(Types))]
    public void A_webhook_tells_each_change_of_a_room_by_its_act(string type) =>
        Assert.All(Samples(type, isFull: false).Select(WebhookOf), body =>
            Assert.Equal(
                ((string)body["type"]!).EndsWith(".changed", StringComparison.Ordinal),
                body["data"]!["act"] is not null
            )
        );

    [Theory]
    [MemberData(nameof(Types))]
    public void Every_property_of_an_event_shows_unless_it_is_internal(string type)
    {
        var properties = SettableOf(s_types.Single(known => known.Name == type));

        var hidden = properties.Where(property =>
            Samples(type, isFull: false)
                .All(happened =>
                {
                    var changed = happened with { };
                    property.SetValue(changed, ValueOf(property.PropertyType, "other", isFull: true));
                    return JsonNode.DeepEquals(ItemOf(happened), ItemOf(changed));
                })
        );

        Assert.Empty(hidden.Select(property => property.Name).Except(s_internal));
    }

    [Fact]
    public void Each_format_keeps_its_own_names_for_a_message()
    {
        var said = new SaidEvent("ann", "hi") { Reply = 3, Files = [new("9f", "a:b.png", "image/png", 5)] };
        const string Files = """[{"id":"9f","name":"a:b.png","type":"image/png","bytes":5}]""";

        AssertSame(
            $$"""{"seq":7,"kind":"message","user":"ann","text":"hi","reply":3,"files":{{Files}},"at":1500}""",
            ItemOf(said)
        );
        AssertSame(
            $$$"""
            {"type":"message.sent","timestamp":"1970-01-01T00:00:01.5Z",
             "data":{"room":{"kind":"public","name":"lobby"},"seq":7,"user":"ann","text":"hi","files":{{{Files}}},"reply":3}}
            """,
            WebhookOf(said)
        );
        AssertSame(
            $$"""
            {"room":"lobby","seq":7,"at":"1970-01-01T00:00:01.5+00:00","kind":"message","of":3,"reply":3,"text":"hi",
             "files":["files/9f/a_b.png"],"attachments":{{Files}}}
            """,
            ExportOf(said)
        );
    }

    [Fact]
    public void Webhooks_and_the_export_say_what_happened()
    {
        var plan = new ConferencePlan { Starts = DateTimeOffset.FromUnixTimeMilliseconds(9_000) };
        var muted = ExportOf(new ConferenceEvent.Did("ann", ConferenceAct.Mute, "bob", MediaKinds.None));

        Assert.Equal("blocked", (string?)WebhookOf(new BlockedEvent("ann", IsOff: false))["data"]!["act"]);
        Assert.Equal("setData", (string?)WebhookOf(new DataSetEvent("ann", "", ""))["data"]!["act"]);
        Assert.Equal(9_000, (long?)WebhookOf(new ConferenceEvent.Scheduled("ann", plan))["data"]!["starts"]);
        Assert.Equal("Budget", (string?)WebhookOf(new CreatedEvent("ann") { Title = "Budget" })["data"]!["title"]);
        Assert.Equal("", (string?)WebhookOf(new EditedEvent("ann", 3, ""))["data"]!["text"]);
        Assert.Null(WebhookOf(new EditedEvent("ann", 3, null))["data"]!["text"]);
        Assert.Equal(("Mute", "bob"), ((string?)muted["act"], (string?)muted["whom"]));
    }

    [Theory]
    [InlineData("会議\u3000Grüße 👍🏽 <b>", "会議\u3000Grüße 👍🏽 <b>")]
    [InlineData("\\u4F1A \\会 \"", """\\u4F1A \\会 \" """)]
    [InlineData("\0\n\u0085\u2028", """\u0000\n\u0085\u2028""")]
    public void A_webhook_escapes_only_what_cannot_stand_in_a_line_of_JSON(string text, string sent)
    {
        var body = WebhookBody.Build(FeedEvent.Of("lobby", new RoomItem(7, new SaidEvent("ann", text), 1_500)));

        Assert.Contains($"\"text\":\"{sent.TrimEnd(' ')}\"", body, StringComparison.Ordinal);
        Assert.Equal(text, (string?)JsonNode.Parse(body)!["data"]!["text"]);
    }

    [Fact]
    public void A_feed_event_equals_one_that_the_application_makes()
    {
        var read = FeedEvent.Of("lobby", new RoomItem(7, new SaidEvent("ann", "hi"), 1_500));

        Assert.Equal(new FeedEvent("lobby", read.Entry), read);
    }

    private static string RoomOf(RoomEvent happened) =>
        happened is ConferenceEvent ? ConferenceKey.Of("call") : "lobby";

    private static JsonNode ItemOf(RoomEvent happened) =>
        JsonNode.Parse(ServerFrames.Item(new RoomItem(7, happened, 1_500)))!;

    private static JsonNode WebhookOf(RoomEvent happened) =>
        JsonNode.Parse(WebhookBody.Build(FeedEvent.Of(RoomOf(happened), new RoomItem(7, happened, 1_500))))!;

    private static JsonNode ExportOf(RoomEvent happened)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var json = new Utf8JsonWriter(buffer))
            ExportJson.WriteEvent(json, RoomOf(happened), new RoomItem(7, happened, 1_500));
        return JsonNode.Parse(buffer.WrittenSpan)!;
    }

    private static JsonObject Without(JsonNode node, params string[] fields)
    {
        foreach (var field in fields)
            node.AsObject().Remove(field);
        return node.AsObject();
    }

    private static void AssertSame(string expected, JsonNode found) => AssertSame(JsonNode.Parse(expected)!, found);

    private static void AssertSame(JsonNode expected, JsonNode found) =>
        Assert.True(
            JsonNode.DeepEquals(expected, found),
            $"Expected {expected.ToJsonString()}; found {found.ToJsonString()}"
        );

    /// <summary>An event with all properties set or all empty, once for each of its acts.</summary>
    private static List<RoomEvent> Samples(string type, bool isFull)
    {
        var sample = (RoomEvent)ValueOf(s_types.Single(known => known.Name == type), "", isFull);
        if (sample.GetType().GetProperty("Act") is not { } act)
            return [sample];
        return
        [
            .. Enum.GetValues(act.PropertyType)
                .Cast<object>()
                .Select(value =>
                {
                    var copy = sample with { };
                    act.SetValue(copy, value);
                    return copy;
                }),
        ];
    }

    private static IEnumerable<PropertyInfo> SettableOf(Type type) =>
        type.GetProperties().Where(property => property.CanWrite);

    /// <summary>Texts are JSON, because some properties hold that.</summary>
    private static object ValueOf(Type declared, string name, bool isFull)
    {
        var type = Nullable.GetUnderlyingType(declared) ?? declared;
        if (type == typeof(string))
            return isFull ? $"\"{name}\"" : "";
        if (type == typeof(DateTimeOffset))
            return DateTimeOffset.FromUnixTimeMilliseconds(isFull ? 9_000 : 0);
        if (type.IsEnum)
            return Enum.ToObject(type, isFull ? 1 : 0);
        if (type.IsPrimitive)
            return Convert.ChangeType(isFull ? name.Length : 0, type, null);
        if (type.IsInterface)
        {
            var list = Array.CreateInstance(type.GenericTypeArguments[0], isFull ? 1 : 0);
            if (isFull)
                list.SetValue(ValueOf(type.GenericTypeArguments[0], name, isFull), 0);
            return list;
        }

        var constructor = type.GetConstructors()[0];
        var value = constructor.Invoke([
            .. constructor.GetParameters().Select(one => ValueOf(one.ParameterType, one.Name!, isFull)),
        ]);
        foreach (var property in SettableOf(type))
            property.SetValue(value, ValueOf(property.PropertyType, property.Name, isFull));
        return value;
    }
}
