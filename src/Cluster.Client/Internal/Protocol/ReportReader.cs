using System.Text;
using System.Text.Json;

namespace ActorCluster.Client;

/// <summary>Reads the lists of reports and decisions. Each method expects the reader on the opening bracket.</summary>
internal static class ReportReader
{
    public static List<OpenReport> ReadReports(ref Utf8JsonReader json) =>
        [
            .. from report in JsonElement.ParseValue(ref json).EnumerateArray()
            select new OpenReport(
                report.GetProperty("report").GetInt64(),
                TimeOf(report, "at")!.Value,
                RoomOf(report),
                TextOf(report, "user"),
                TextOf(report, "reporter"),
                TextOf(report, "reason")
            )
            {
                Title = TextOf(report, "title"),
                Count = report.TryGetProperty("count", out var count) ? count.GetInt32() : 1,
                Message = ItemOf(report),
            },
        ];

    public static List<ReportOutcome> ReadOutcomes(ref Utf8JsonReader json) =>
        [
            .. from outcome in JsonElement.ParseValue(ref json).EnumerateArray()
            let report = outcome.TryGetProperty("report", out var id) ? id.GetInt64() : 0
            select new ReportOutcome(TimeOf(outcome, "at")!.Value, RoomOf(outcome), TextOf(outcome, "user"))
            {
                Title = TextOf(outcome, "title"),
                Report = report,
                IsUpheld = report == 0 || Is(outcome, "upheld"),
                Decision = report == 0 ? DecisionOf(outcome) : null,
                Message = ItemOf(outcome),
            },
        ];

    private static ModeratorDecision DecisionOf(JsonElement outcome) =>
        new()
        {
            Deletes = Is(outcome, "delete"),
            Bans = Is(outcome, "ban"),
            Removes = Is(outcome, "remove"),
            Since = TimeOf(outcome, "since"),
            Until = TimeOf(outcome, "until"),
            Reason = TextOf(outcome, "reason"),
        };

    private static bool Is(JsonElement parent, string name) =>
        parent.TryGetProperty(name, out var value) && value.GetBoolean();

    private static string TextOf(JsonElement parent, string name) =>
        parent.TryGetProperty(name, out var value) ? value.ToString() : "";

    private static DateTimeOffset? TimeOf(JsonElement parent, string name) =>
        parent.TryGetProperty(name, out var value) ? RoomItemReader.FromUnixMs(value.GetInt64()) : null;

    private static string RoomOf(JsonElement parent) =>
        TextOf(parent, "private") is { Length: > 0 } id ? RoomAddress.Private(id)
        : TextOf(parent, "direct") is { Length: > 0 } user ? RoomAddress.Direct(user)
        : TextOf(parent, "room");

    private static RoomItem? ItemOf(JsonElement parent)
    {
        if (!parent.TryGetProperty("item", out var item))
            return null;
        var json = new Utf8JsonReader(
            Encoding.UTF8.GetBytes(item.GetRawText()),
            new JsonReaderOptions { MaxDepth = int.MaxValue }
        );
        json.Read();
        return RoomItemReader.ReadItem(ref json);
    }
}
