using System.Collections.Immutable;
using ActorCluster.Storage;

namespace ActorCluster.Controller;

/// <summary>
/// Reads and changes the rows of <c>ac_controller</c> (which node holds each controller) and <c>ac_controller_host</c>
/// (which nodes can run it). Each change of a controller's row is one conditional statement, so of two competing nodes
/// the first wins.
/// </summary>
/// <remarks>
/// Thread-safe. It has a connection of its own, because a call on the membership table's connection may take seconds
/// and would delay renewals. In the SQL, <c>life</c> is an incarnation's id, <c>wanted</c> is the target node of a move
/// request, and the state <c>'In'</c> means that an incarnation is up.
/// </remarks>
internal sealed class ControllerStore : IAsyncDisposable
{
    private readonly StoreConnection _connection;
    private readonly string _controllerTable;
    private readonly string _hostTable;
    private readonly string _membershipTable;
    private readonly string _isMemberSql;

    public ControllerStore(StoreAddress store)
    {
        _connection = new StoreConnection(store, async db =>
            Timeline = await store.Engine.TimelineAsync(db).ConfigureAwait(false)
        )
        {
            Kind = SessionKind.Renewals,
        };
        _controllerTable = store.Table("ac_controller");
        _hostTable = store.Table("ac_controller_host");
        _membershipTable = store.Table("ac_life");
        _isMemberSql = $"EXISTS (SELECT 1 FROM {_membershipTable} WHERE id = @life AND state = 'In')";
    }

    /// <summary>
    /// The timeline of the database that replied last; empty if the database does not report one. The timeline changes
    /// when a standby is promoted. A promotion breaks every connection, so it is enough to read the timeline once per
    /// connection.
    /// </summary>
    public string Timeline { get; private set; } = "";

    /// <summary>Reads which incarnation has a controller's term, for a node that runs no controller itself.</summary>
    public static async Task<ControllerRow?> ReadTermAsync(StoreSession db, StoreAddress store, string name) =>
        (
            await db.ReadAsync(
                    row => new ControllerRow(name) { IncarnationId = row.GetInt64(0), Token = row.GetInt64(1) },
                    $"SELECT life, token FROM {store.Table("ac_controller")} WHERE name = @name",
                    ("name", name)
                )
                .ConfigureAwait(false)
        ).FirstOrDefault();

    /// <summary>Returns the SQL condition that a controller has existed, but no member can host it.</summary>
    public static string IsUnhosted(StoreAddress store, string name) =>
        $"""
            EXISTS (SELECT 1 FROM {store.Table("ac_controller")} WHERE name = '{name}')
            AND NOT EXISTS (
                SELECT 1 FROM {store.Table("ac_controller_host")} h JOIN {store.Table("ac_life")} l ON l.id = h.life
                WHERE h.name = '{name}' AND l.state = 'In')
            """;

    /// <summary>Returns the rows of all controllers, each with the incarnations that can run it.</summary>
    /// <exception cref="StoreUnavailableException">The database did not reply.</exception>
    public Task<ImmutableArray<ControllerRow>> ReadAsync() =>
        _connection.ReadAsync(async db =>
        {
            var rows = ImmutableArray.CreateBuilder<ControllerRow>();
            var joinedRows = await db.ReadAsync(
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
                    FROM {_controllerTable} c LEFT JOIN {_hostTable} h ON h.name = c.name
                    ORDER BY c.name, h.life
                    """
                )
                .ConfigureAwait(false);
            foreach (var (row, host) in joinedRows)
            {
                if (rows.Count == 0 || rows[^1].Name != row.Name)
                    rows.Add(row);
                if (host is { } incarnationId)
                    rows[^1] = rows[^1] with { Hosts = rows[^1].Hosts.Add(incarnationId) };
            }

            return rows.ToImmutable();
        });

    /// <summary>
    /// Announces that this incarnation can run a controller, and creates the controller's row if it is new. Returns
    /// false if the incarnation is already registered, or is not a member.
    /// </summary>
    /// <exception cref="StoreUnavailableException">The database did not reply; retry the call.</exception>
    public async Task<bool> RegisterHostAsync(string name, long incarnationId)
    {
        await ChangeAsync(
                $"DELETE FROM {_hostTable} WHERE life NOT IN (SELECT id FROM {_membershipTable} WHERE state = 'In')"
            )
            .ConfigureAwait(false);
        await ChangeAsync(
                $"""
                INSERT INTO {_controllerTable}(name, node, life, token, renewal, wanted, timeline)
                VALUES(@name, '', 0, 0, 0, '', '')
                ON CONFLICT DO NOTHING
                """,
                ("name", name)
            )
            .ConfigureAwait(false);
        return await ChangeAsync(
                $"INSERT INTO {_hostTable}(name, life) SELECT @name, @life WHERE {_isMemberSql} ON CONFLICT DO NOTHING",
                ("name", name),
                ("life", incarnationId)
            )
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Announces that this incarnation will not run the controller again, so that no other node waits for it.
    /// </summary>
    /// <exception cref="StoreUnavailableException">The database did not reply; retry the call.</exception>
    public Task<bool> UnregisterHostAsync(string name, long incarnationId) =>
        ChangeAsync(
            $"DELETE FROM {_hostTable} WHERE name = @name AND life = @life",
            ("name", name),
            ("life", incarnationId)
        );

    /// <summary>
    /// Begins the next term with this incarnation as its holder. Returns false if the row has changed since it was
    /// read, or the incarnation is not a member.
    /// </summary>
    /// <exception cref="StoreUnavailableException">The database did not reply; the row may have been taken.</exception>
    public Task<bool> TakeAsync(ControllerRow lastRead, string node, long incarnationId) =>
        ChangeAsync(
            $"""
            UPDATE {_controllerTable}
            SET node = @node, life = @life, token = @next, renewal = renewal + 1, wanted = '', timeline = @timeline
            WHERE name = @name AND token = @token AND renewal = @renewal AND {_isMemberSql}
            """,
            ("name", lastRead.Name),
            ("token", lastRead.Token),
            ("renewal", lastRead.Renewal),
            ("next", lastRead.NextToken(Timeline)),
            ("timeline", Timeline),
            ("node", node),
            ("life", incarnationId)
        );

    /// <summary>Renews the term. Returns false if the holder has lost the row, or was downed.</summary>
    /// <exception cref="StoreUnavailableException">
    /// The database did not reply; the row may have been renewed.
    /// </exception>
    public Task<bool> RenewAsync(string name, long token, long incarnationId) =>
        ChangeAsync(
            $"""
            UPDATE {_controllerTable} SET renewal = renewal + 1, timeline = @timeline
            WHERE name = @name AND token = @token AND life = @life AND {_isMemberSql}
            """,
            ("timeline", Timeline),
            ("name", name),
            ("token", token),
            ("life", incarnationId)
        );

    /// <summary>
    /// Releases the row, if it still has the holder and term that were read. A move request stays, so that its target
    /// may take the row first.
    /// </summary>
    /// <param name="lastRead">The row as last read.</param>
    /// <param name="keepsName">
    /// Whether the row keeps the node's name, so that the controller waits for that node.
    /// </param>
    /// <exception cref="StoreUnavailableException">
    /// The database did not reply; the row may have been released.
    /// </exception>
    public Task<bool> ReleaseAsync(ControllerRow lastRead, bool keepsName = false) =>
        ChangeAsync(
            $"""
            UPDATE {_controllerTable} SET node = {(keepsName ? "node" : "''")}, life = 0, renewal = renewal + 1
            WHERE name = @name AND token = @token AND life = @life
            """,
            ("name", lastRead.Name),
            ("token", lastRead.Token),
            ("life", lastRead.IncarnationId)
        );

    /// <summary>
    /// Stores a request to move the controller to a node; an empty name clears the request. Returns false if a new term
    /// has begun, or the request has changed, since the row was read.
    /// </summary>
    /// <exception cref="StoreUnavailableException">
    /// The database did not reply; the request may have been stored.
    /// </exception>
    public Task<bool> RequestMoveAsync(ControllerRow lastRead, string node) =>
        ChangeAsync(
            $"UPDATE {_controllerTable} SET wanted = @to WHERE name = @name AND token = @token AND wanted = @before",
            ("name", lastRead.Name),
            ("token", lastRead.Token),
            ("before", lastRead.RequestedNode),
            ("to", node)
        );

    public ValueTask DisposeAsync() => _connection.DisposeAsync();

    private async Task<bool> ChangeAsync(string sql, params (string Name, object? Value)[] values) =>
        await _connection.WriteAsync(db => db.RunAsync(sql, values)).ConfigureAwait(false) > 0;
}
