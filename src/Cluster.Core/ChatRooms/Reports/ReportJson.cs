using System.Text.Json;

namespace ActorCluster.Reports;

/// <summary>The fields that webhooks and the client protocol share.</summary>
internal static class ReportJson
{
    /// <summary>Writes what only moderators and the application may see.</summary>
    public static void WriteReport(Utf8JsonWriter json, Report report)
    {
        json.WriteNumber("report", report.Id);
        json.WriteString("user", report.User);
        json.WriteString("reporter", report.Reporter);
        json.WriteString("reason", report.Reason);
    }

    public static void WriteDecision(Utf8JsonWriter json, ReportDecision decision)
    {
        json.WriteBoolean("delete", decision.Deletes);
        json.WriteBoolean("ban", decision.Bans);
        json.WriteBoolean("remove", decision.Removes);
        if (decision.Since is { } since)
            json.WriteNumber("since", since.ToUnixTimeMilliseconds());
        if (decision.Until is { } until)
            json.WriteNumber("until", until.ToUnixTimeMilliseconds());
        json.WriteString("reason", decision.Reason);
    }
}
