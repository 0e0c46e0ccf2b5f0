using System.Globalization;
using ActorCluster.Common;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Jobs;

namespace ActorCluster.Reports;

/// <summary>
/// Tells handlers and webhooks of reports. Each call is a job that is queued in the report's transaction. Its input has
/// only the report's id, so an erasure need not reach it.
/// </summary>
internal sealed class ReportEvents(JobsFeature jobs)
{
    public const string Opened = WebhookBody.ReportOpened;
    public const string Decided = WebhookBody.ReportDecided;

    private readonly Dictionary<string, Receiver> _receivers = [];

    /// <summary>Gets the services of the job's scope, the job's id, the event's type and the report.</summary>
    public delegate Task Handler(IServiceProvider scope, Guid id, string type, Report report, CancellationToken cancel);

    public bool HasReceivers => _receivers.Count > 0;

    /// <exception cref="ClusterStartException">The name is invalid or in use.</exception>
    public void Add(string name, IReadOnlyList<string> types, Handler handle)
    {
        var kind = $"report-{name.ToLowerInvariant()}";
        if (!PlainName.IsValid(kind) || !jobs.Kinds.TryAdd(kind, typeof(Delivery)))
            throw new ClusterStartException(
                $"Report handler '{name}': give it a name of its own; {PlainName.FixHint}."
            );
        jobs.KindOptions[kind] = new() { Attempts = 150 }; // That is about a day.
        _receivers[kind] = new(types, handle);
    }

    public void AddWebhook(string name, RoomWebhookOptions options)
    {
        if (options.Types.Intersect([Opened, Decided]).ToList() is not [_, ..] types)
            return;
        var webhook = new RoomWebhook(options);
        Add($"webhook-{name}", types, async (_, id, type, report, cancel) =>
        {
            using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancel);
            limit.CancelAfter(options.Timeout);
            await webhook.PostAsync(id, BodyOf(type, report), limit.Token).ConfigureAwait(false);
        });
    }

    public IEnumerable<NewJob> JobsFor(long report, string type) =>
        from receiver in _receivers
        where receiver.Value.Types.Contains(type)
        select new NewJob(
            Guid.CreateVersion7(),
            receiver.Key,
            FormattableString.Invariant($"{receiver.Key} {type} {report}")
        );

    private static string BodyOf(string type, Report report) =>
        WebhookBody.Build(type, type == Decided ? report.DecidedAt!.Value : report.At, json =>
        {
            WebhookBody.WriteRoom(json, report.Room);
            ReportJson.WriteReport(json, report);
            if (report.Item is { } message)
            {
                json.WriteNumber("seq", message.Seq);
                message.Event.Describe().Write(json);
            }

            if (type != Decided)
                return;
            json.WriteStartObject("decision");
            json.WriteString("moderator", report.Moderator);
            ReportJson.WriteDecision(json, report.Decision!);
            json.WriteEndObject();
        });

    private sealed record Receiver(IReadOnlyList<string> Types, Handler Handle);

    private sealed class Delivery(ReportsFeature reports, IServiceProvider scope) : IJob
    {
        public async Task<string> RunAsync(JobRun run, CancellationToken stop)
        {
            if (
                run.Input.Split(' ') is not [var kind, var type, var text]
                || !long.TryParse(text, CultureInfo.InvariantCulture, out var id)
                || !reports.Events._receivers.TryGetValue(kind, out var receiver)
            )
                throw new PermanentJobException("Only a report can submit this job.");
            if (await reports.Store.FindAsync(id).ConfigureAwait(false) is not { } report)
                return "The report has expired, or was erased.";
            await receiver.Handle(scope, run.Id, type, report, stop).ConfigureAwait(false);
            return "";
        }
    }
}
