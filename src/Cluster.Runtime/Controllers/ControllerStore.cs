using System.Collections.Immutable;
using ActorCluster.Storage;

namespace ActorCluster.Controllers;

/// <summary>The rows of <c>ac_controller</c>, and who has which. Each change of a row is one statement that holds only if the row is as it was seen: of two hosts the first wins.</summary>
/// <remarks>Thread-safe. It has its own connection, because membership decisions may take seconds.</remarks>
internal sealed class ControllerStore : IAsyncDisposable
{
    private readonly StoreLine _line;
    private readonly string _rows;
    private readonly string _hosts;
    private readonly string _incarnations;
    private readonly string _isMember;

    public ControllerStore(StoreAddress store)
    {
        _line = new StoreLine(store, async db => Timeline = await store.Engine.TimelineAsync(db).ConfigureAwait(false));
        (_rows, _hosts, _incarnations) = (
            store.Table("ac_controller"),
            store.Table("ac_controller_host"),
            store.Table("ac_life")
        );
        _isMember = $"EXISTS (SELECT 1 FROM {_incarnations} WHERE id = @life AND state = 'In')";
    }

    /// <summary>Of the database that answered last: changes where a standby has taken its place, which breaks each connection; empty where that cannot be told.</summary>
    public string Timeline { get; private set; } = "";

    /// <exception cref="StoreUnavailableException">The store did not answer.</exception>
    public Task<ImmutableArray<ControllerRow>> ReadAsync() =>
        _line.ReadAsync(async db =>
        {
            var rows = ImmutableArray.CreateBuilder<ControllerRow>();
            var read = await db.ReadAsync(
                    row =>
                        (
                            Row: new ControllerRow(
                                row.GetString(0),
                                row.GetString(1),
                                row.GetInt64(2),
                                row.GetInt64(3),
                                row.GetInt64(4),
                                row.GetString(5),
                                row.GetString(6)
                            ),
                            Host: row.IsDBNull(7) ? (long?)null : row.GetInt64(7)
                        ),
                    $"""
                    SELECT c.name, node, c.life, token, renewal, wanted, timeline, h.life
                    FROM {_rows} c LEFT JOIN {_hosts} h ON h.name = c.name
                    ORDER BY c.name, h.life
                    """
                )
                .ConfigureAwait(false);
            foreach (var (row, host) in read)
            {
                if (rows.Count == 0 || rows[^1].Name != row.Name)
                    rows.Add(row);
                if (host is { } incarnationId)
                    rows[^1] = rows[^1] with { Hosts = rows[^1].Hosts.Add(incarnationId) };
            }

            return rows.ToImmutable();
        });

    /// <summary>
    /// Announces that this incarnation can run a controller, which may be new. Returns false if it has done so already,
    /// or is no member.
    /// </summary>
    /// <exception cref="StoreUnavailableException">The store did not answer; to be asked again.</exception>
    public async Task<bool> EnterAsync(string name, long incarnationId)
    {
        await ChangeAsync($"DELETE FROM {_hosts} WHERE life NOT IN (SELECT id FROM {_incarnations} WHERE state = 'In')")
            .ConfigureAwait(false);
        await ChangeAsync(
                $"INSERT INTO {_rows} VALUES(@name, '', 0, 0, 0, '', '') ON CONFLICT DO NOTHING",
                ("name", name)
            )
            .ConfigureAwait(false);
        return await ChangeAsync(
                $"INSERT INTO {_hosts} SELECT @name, @life WHERE {_isMember} ON CONFLICT DO NOTHING",
                ("name", name),
                ("life", incarnationId)
            )
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Announces that this incarnation will not run the controller again, so that no other node waits for it.
    /// </summary>
    /// <exception cref="StoreUnavailableException">The store did not answer; to be asked again.</exception>
    public Task<bool> LeaveAsync(string name, long incarnationId) =>
        ChangeAsync(
            $"DELETE FROM {_hosts} WHERE name = @name AND life = @life",
            ("name", name),
            ("life", incarnationId)
        );

    /// <summary>
    /// Begins the next term with this incarnation as its holder. Returns false if the row has changed since it was
    /// read, or the incarnation is no member.
    /// </summary>
    /// <exception cref="StoreUnavailableException">The store did not answer; the row may be taken.</exception>
    public Task<bool> TakeAsync(ControllerRow seen, string node, long incarnationId) =>
        ChangeAsync(
            $"""
            UPDATE {_rows} SET node = @node, life = @life, token = @next, renewal = renewal + 1, wanted = '', timeline = @timeline
            WHERE name = @name AND token = @token AND renewal = @renewal AND {_isMember}
            """,
            ("name", seen.Name),
            ("token", seen.Token),
            ("renewal", seen.Renewal),
            ("next", seen.NextToken(Timeline)),
            ("timeline", Timeline),
            ("node", node),
            ("life", incarnationId)
        );

    /// <summary>Renews the term. Returns false if the holder has lost the row, or was downed.</summary>
    /// <exception cref="StoreUnavailableException">The store did not answer; the row may be renewed.</exception>
    public Task<bool> RenewAsync(string name, long token, long incarnationId) =>
        ChangeAsync(
            $"UPDATE {_rows} SET renewal = renewal + 1, timeline = @timeline WHERE name = @name AND token = @token AND life = @life AND {_isMember}",
            ("timeline", Timeline),
            ("name", name),
            ("token", token),
            ("life", incarnationId)
        );

    /// <summary>The holder that was seen gives the row back; whoever is wanted there may take it first.</summary>
    /// <exception cref="StoreUnavailableException">The store did not answer; the row may be free.</exception>
    public Task<bool> ReleaseAsync(ControllerRow seen, bool keepsName = false) =>
        ChangeAsync(
            $"UPDATE {_rows} SET node = {(keepsName ? "node" : "''")}, life = 0, renewal = renewal + 1 WHERE name = @name AND token = @token AND life = @life",
            ("name", seen.Name),
            ("token", seen.Token),
            ("life", seen.IncarnationId)
        );

    /// <summary>Writes down to which node the term that was seen is to go; empty for none. False: the term is over, or somebody else wants something.</summary>
    /// <exception cref="StoreUnavailableException">The store did not answer; it may be written.</exception>
    public Task<bool> WantAsync(ControllerRow seen, string node) =>
        ChangeAsync(
            $"UPDATE {_rows} SET wanted = @to WHERE name = @name AND token = @token AND wanted = @before",
            ("name", seen.Name),
            ("token", seen.Token),
            ("before", seen.Wanted),
            ("to", node)
        );

    public ValueTask DisposeAsync() => _line.DisposeAsync();

    private async Task<bool> ChangeAsync(string sql, params (string Name, object? Value)[] values) =>
        await _line.WriteAsync(db => db.RunAsync(sql, values)).ConfigureAwait(false) > 0;
}
