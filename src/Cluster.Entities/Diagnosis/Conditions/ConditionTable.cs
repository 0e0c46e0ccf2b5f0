using ActorCluster.Events;
using ActorCluster.Storage;

namespace ActorCluster.Diagnosis;

/// <summary>
/// The table of the open and recently closed conditions. Its columns are those of a <see cref="Condition"/>.
/// </summary>
internal sealed class ConditionTable(StoreAddress store, StoreSession db)
{
    private const string Name = "ac_condition";

    private readonly string _table = store.Table(Name);

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    code TEXT NOT NULL, subject TEXT NOT NULL, is_fault INTEGER NOT NULL, said TEXT NOT NULL,
                    nodes TEXT NOT NULL, opened_at BIGINT NOT NULL, quiet_since BIGINT NOT NULL,
                    closed_at BIGINT NOT NULL, flaps INTEGER NOT NULL, PRIMARY KEY(code, subject))
                """,
        ];

    public Task<List<Condition>> ReadAsync() =>
        db.ReadAsync(
            row => new Condition(
                new Finding(row.GetString(0), row.GetInt32(2) != 0, row.GetString(3)) { Subject = row.GetString(1) },
                row.GetString(4)
            )
            {
                OpenedAt = row.GetInt64(5),
                QuietSince = row.GetInt64(6),
                ClosedAt = row.GetInt64(7),
                Flaps = row.GetInt32(8),
            },
            $"SELECT code, subject, is_fault, said, nodes, opened_at, quiet_since, closed_at, flaps FROM {_table}"
        );

    /// <summary>
    /// Stores a change, and an event if it opens or closes the condition. It does nothing if another node has opened or
    /// closed it meanwhile. Call it in a transaction, so that each event is stored exactly once.
    /// </summary>
    public async Task ChangeAsync(Condition? known, Condition? next)
    {
        var (code, subject) = (next ?? known)!.Key;
        (string, object?)[] before =
        [
            ("code", code),
            ("subject", subject),
            ("wasOpenedAt", known?.OpenedAt ?? 0),
            ("wasClosedAt", known?.ClosedAt ?? 0),
        ];
        const string IsUnchanged = "known.opened_at = @wasOpenedAt AND known.closed_at = @wasClosedAt";
        if (next is null)
        {
            await db.RunAsync(
                    $"DELETE FROM {_table} AS known WHERE code = @code AND subject = @subject AND {IsUnchanged}",
                    before
                )
                .ConfigureAwait(false);
            return;
        }

        var changed = await db.RunAsync(
                $"""
                INSERT INTO {_table} AS known(
                    code, subject, is_fault, said, nodes, opened_at, quiet_since, closed_at, flaps)
                VALUES(@code, @subject, @fault, @said, @nodes, @opened, @quiet, @closed, @flaps)
                ON CONFLICT (code, subject) DO UPDATE
                SET is_fault = @fault, said = @said, nodes = @nodes, opened_at = @opened, quiet_since = @quiet,
                    closed_at = @closed, flaps = @flaps
                WHERE {IsUnchanged}
                """,
                [
                    .. before,
                    ("fault", next.Finding.IsFault ? 1 : 0),
                    ("said", next.Finding.Text),
                    ("nodes", next.Nodes),
                    ("opened", next.OpenedAt),
                    ("quiet", next.QuietSince),
                    ("closed", next.ClosedAt),
                    ("flaps", next.Flaps),
                ]
            )
            .ConfigureAwait(false);
        if (changed == 0 || next.IsOpen == (known?.IsOpen ?? false))
            return;
        var events = new EventTable(store, db);
        await events.AddAsync(EventOf(next)).ConfigureAwait(false);
        await events.TrimAsync().ConfigureAwait(false);
    }

    private static ClusterEvent EventOf(Condition condition)
    {
        var finding = condition.Finding;
        var opened = DateTimeOffset.FromUnixTimeMilliseconds(condition.OpenedAt);
        var text = condition.IsOpen
            ? $"{(finding.IsFault ? "Fault" : "Warning")} {finding.Code}: {finding.Text}"
            : $"Closed {finding.Code}, open since {opened:u}. It was: {finding.Text}";
        var change = new ConditionChange(
            finding.Code,
            finding.Severity,
            condition.IsOpen ? ConditionChange.Open : ConditionChange.Closed
        );
        return ClusterEvent.New(ClusterEvent.Condition, condition.Nodes.Split(',')[0], text) with
        {
            Inputs = change.Stored,
        };
    }
}
