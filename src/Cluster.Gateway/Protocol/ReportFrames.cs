using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Reports;

namespace ActorCluster.Gateway;

/// <summary>
/// The fields that only <c>report</c> and <c>decide</c> have. Other commands may carry fields of these names, which are
/// ignored.
/// </summary>
internal sealed record ReportFields(string Reason, long Report, bool Deletes, bool Bans, bool Removes)
{
    /// <summary><see cref="FieldCheck"/> rejects values of other types.</summary>
    public static ReportFields Parse(JsonElement root)
    {
        return new(
            Is("reason", JsonValueKind.String) ? root.GetProperty("reason").GetString()! : "",
            ClientFrame.NumberOf(root, "report", 0) ?? 0,
            Is("delete", JsonValueKind.True),
            Is("ban", JsonValueKind.True),
            Is("remove", JsonValueKind.True)
        );

        bool Is(string name, JsonValueKind kind) => root.TryGetProperty(name, out var value) && value.ValueKind == kind;
    }
}

/// <summary>Binds the commands about reports, and writes their replies.</summary>
internal static class ReportFrames
{
    private static readonly long s_timeMax = DateTimeOffset.MaxValue.ToUnixTimeMilliseconds();

    public static NewReportRequest BindReport(string? room, ClientFrame.Command frame) =>
        new(room!, frame.Fields.Seq, frame.Fields.Whom, frame.Report!.Reason);

    public static DecideRequest BindDecide(string? room, ClientFrame.Command frame) =>
        new(
            frame.Report!.Report,
            new()
            {
                Deletes = frame.Report.Deletes,
                Bans = frame.Report.Bans,
                Removes = frame.Report.Removes,
                Since = frame.Fields.Since > 0 ? TimeOf(frame.Fields.Since) : null,
                Until = frame.Fields.Until < long.MaxValue ? TimeOf(frame.Fields.Until) : null,
                Reason = frame.Report.Reason,
            }
        );

    /// <summary>
    /// Writes as many reports as fit a frame. Returns the id before which the next page begins; 0 for none.
    /// </summary>
    public static long WriteQueue(Utf8JsonWriter json, QueuePage page)
    {
        json.WriteNumber("open", page.Count);
        if (page.IsOfAdmin)
            json.WriteBoolean("admin", true);
        var written = WriteAll(json, "reports", page.Reports, report =>
        {
            RoomFrames.WriteAddressForAdmin(json, report.Room);
            ReportJson.WriteReport(json, report);
            json.WriteNumber("at", report.At.ToUnixTimeMilliseconds());
            WriteItem(json, report.Item);
            if (report.Count > 1)
                json.WriteNumber("count", report.Count);
            if (page.Gone.Contains(report.Id))
                json.WriteBoolean("gone", true);
        });
        return page.HasMore || written < page.Reports.Count ? page.Reports[written - 1].Id : 0;
    }

    /// <summary>
    /// A reporter does not learn what was done, and the reported user nothing of the report or the moderator.
    /// </summary>
    public static void WriteDecisions(Utf8JsonWriter json, IReadOnlyList<Report> decided, string user) =>
        WriteAll(json, "decisions", decided, report =>
        {
            ServerFrames.WriteAddress(json, RoomFrames.AddressFor(user, report.Room));
            json.WriteString("user", report.User);
            json.WriteNumber("at", report.DecidedAt!.Value.ToUnixTimeMilliseconds());
            if (report.User != user)
            {
                json.WriteNumber("report", report.Id);
                json.WriteBoolean("upheld", !report.Decision!.IsDismissal);
                return;
            }

            ReportJson.WriteDecision(json, report.Decision!);
            WriteItem(json, report.Decision!.Deletes ? InboxQueries.PreviewOf(report.Item) : null);
        });

    private static DateTimeOffset TimeOf(long unixMs) =>
        DateTimeOffset.FromUnixTimeMilliseconds(Math.Min(unixMs, s_timeMax));

    private static int WriteAll(Utf8JsonWriter json, string name, IReadOnlyList<Report> reports, Action<Report> write)
    {
        var count = 0;
        json.WriteStartArray(name);
        for (; count < reports.Count && json.BytesCommitted + json.BytesPending < GatewayLimits.FrameBytesSoft; count++)
        {
            json.WriteStartObject();
            write(reports[count]);
            if (reports[count].Title.Length > 0)
                json.WriteString("title", reports[count].Title);
            json.WriteEndObject();
        }

        json.WriteEndArray();
        return count;
    }

    private static void WriteItem(Utf8JsonWriter json, RoomItem? item)
    {
        if (item is null)
            return;
        json.WritePropertyName("item");
        json.WriteRawValue(ServerFrames.Item(item), skipInputValidation: true);
    }
}
