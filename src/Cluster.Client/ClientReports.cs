namespace ActorCluster.Client;

/// <summary>The reports of a <see cref="ClusterClient"/>'s user. Its calls fail as those of the client do.</summary>
/// <remarks>After a new report or a decision, the client signals that the user's list of rooms has changed.</remarks>
public sealed class ClientReports
{
    private readonly CommandSender _sender;

    internal ClientReports(CommandSender sender) => _sender = sender;

    /// <summary>Reports a message, with a reason of 1 to 1,000 characters. Returns the report's id.</summary>
    public Task<long> ReportMessageAsync(string room, long seq, string reason, CancellationToken cancel = default) =>
        _sender.SendForResultAsync<long>(
            CommandKind.Report,
            Require.Room(room),
            new() { Seq = seq, Reason = reason },
            cancel
        );

    /// <summary>Reports another member of a room, by their id. Returns the report's id.</summary>
    public Task<long> ReportUserAsync(string room, string user, string reason, CancellationToken cancel = default) =>
        _sender.SendForResultAsync<long>(
            CommandKind.Report,
            Require.Room(room),
            new() { Whom = user, Reason = reason },
            cancel
        );

    /// <summary>
    /// Returns a page of up to 100 of the open reports that the user may decide, in one room or in all.
    /// </summary>
    public Task<ReportPage> ListOpenAsync(
        string? room = null,
        long before = 0,
        int limit = 50,
        CancellationToken cancel = default
    ) =>
        _sender.SendForResultAsync<ReportPage>(
            CommandKind.Reports,
            room ?? "",
            new() { Before = before, Limit = limit },
            cancel
        );

    /// <summary>Decides an open report. A removal goes on after this has returned.</summary>
    public Task DecideAsync(long report, ModeratorDecision decision, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(decision);
        (string Name, bool IsSet)[] flags =
        [
            ("delete", decision.Deletes),
            ("ban", decision.Bans),
            ("remove", decision.Removes),
        ];
        var fields = new CommandFields
        {
            Report = report,
            Flags = flags.Where(flag => flag.IsSet).Select(flag => flag.Name),
            Since = decision.Since,
            Until = decision.Until,
            Reason = decision.Reason,
        };
        return _sender.SendAsync(CommandKind.Decide, "", fields, cancel);
    }

    /// <summary>Returns the newest 50 decisions of the user's reports, and against the user.</summary>
    public Task<IReadOnlyList<ReportOutcome>> DecisionsAsync(CancellationToken cancel = default) =>
        _sender.SendForResultAsync<IReadOnlyList<ReportOutcome>>(CommandKind.Decisions, "", default, cancel);
}
