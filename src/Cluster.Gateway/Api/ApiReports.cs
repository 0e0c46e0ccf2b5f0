using System.Globalization;
using ActorCluster.Reports;

namespace ActorCluster.Gateway;

/// <summary>The queries of the HTTP API about reports.</summary>
internal static class ApiReports
{
    public static async Task QueueAsync(ApiCall call)
    {
        var room = call.Input.Address is null ? null : await call.ResolveRoomAsync().ConfigureAwait(false);
        var page = await call.DispatchAsync(new QueueRequest(room, ApiQueries.BeforeOf(call), ApiQueries.LimitOf(call)))
            .ConfigureAwait(false);
        await call.ReplyAsync(json =>
            {
                if (ReportFrames.WriteQueue(json, page) is > 0 and var before)
                    ApiQueries.WriteNext(json, before.ToString(CultureInfo.InvariantCulture));
            })
            .ConfigureAwait(false);
    }

    public static ClientFrame.Command WithReport(ApiInput input, ClientFrame.Command command)
    {
        var id = ApiInput.ParseNumber("report", input.Segment("report"));
        return command.Report!.Report is 0 || command.Report.Report == id
            ? command with
            {
                Report = command.Report with { Report = id },
            }
            : throw ApiProblem.Invalid("report in the body contradicts the path.");
    }
}
