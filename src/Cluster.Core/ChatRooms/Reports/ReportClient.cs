using ActorCluster.ChatRooms;
using ActorCluster.Commands;

namespace ActorCluster.Reports;

/// <inheritdoc />
internal sealed class ReportClient(IChatHost host) : IReports
{
    private readonly TrustedCalls _calls = new(host);

    public Task<long> ReportMessageAsync(
        string room,
        string reporter,
        long seq,
        string reason,
        CancellationToken cancel = default
    ) => ReportAsync(reporter, new(_calls.KeyOf(room), seq, "", reason), cancel);

    public Task<long> ReportUserAsync(
        string room,
        string reporter,
        string user,
        string reason,
        CancellationToken cancel = default
    ) => ReportAsync(reporter, new(_calls.KeyOf(room), 0, user, reason), cancel);

    public async Task<IReadOnlyList<Report>> ListOpenAsync(
        string? room = null,
        long before = 0,
        int limit = 50,
        CancellationToken cancel = default
    ) =>
        (
            await _calls
                .SendAsync("", new QueueRequest(room is null ? null : _calls.KeyOf(room), before, limit), cancel)
                .ConfigureAwait(false)
        ).Reports;

    public Task DecideAsync(long report, ReportDecision decision, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(decision);
        return _calls.SendAsync("", new DecideRequest(report, decision), cancel, isQuery: false);
    }

    private Task<long> ReportAsync(string reporter, NewReportRequest request, CancellationToken cancel) =>
        ChatNames.IsUser(reporter)
            ? _calls.SendAsync(reporter, request, cancel, isQuery: false)
            : throw new ArgumentException("The reporter must be a user's id.", nameof(reporter));
}
