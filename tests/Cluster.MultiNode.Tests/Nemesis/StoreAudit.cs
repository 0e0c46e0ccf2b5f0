using Npgsql;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>
/// What the store itself saw: its own triggers write down each change of a life, and each event that was touched after
/// it had been written.
/// </summary>
internal static class StoreAudit
{
    private const string Watch = """
        CREATE TABLE audit_life(nr BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY, life BIGINT, before TEXT, after TEXT, strangers BIGINT);
        CREATE TABLE audit_event(persistence_id TEXT, sequence_number BIGINT, what TEXT);
        CREATE TABLE audit_controller(name TEXT, before BIGINT, after BIGINT);
        CREATE FUNCTION audit_controller() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          INSERT INTO actorcluster.audit_controller VALUES(OLD.name, OLD.token, NEW.token);
          RETURN NULL;
        END $$;
        CREATE TRIGGER audit_controller AFTER UPDATE ON ac_controller FOR EACH ROW WHEN (NEW.token < OLD.token OR (NEW.life <> OLD.life AND NEW.life <> 0 AND NEW.token = OLD.token)) EXECUTE FUNCTION audit_controller();
        CREATE FUNCTION audit_life() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          INSERT INTO actorcluster.audit_life(life, before, after, strangers) SELECT NEW.id, CASE WHEN TG_OP = 'UPDATE' THEN OLD.state END, NEW.state, count(*)
            FROM actorcluster.ac_life WHERE NEW.state IN ('In', 'Founding') AND state IN ('In', 'Founding') AND (cluster <> NEW.cluster OR cluster <> (SELECT id FROM actorcluster.ac_cluster));
          RETURN NULL;
        END $$;
        CREATE CONSTRAINT TRIGGER audit_life AFTER INSERT OR UPDATE OF state ON ac_life DEFERRABLE INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION audit_life();
        CREATE FUNCTION audit_event() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
          INSERT INTO actorcluster.audit_event VALUES(OLD.persistence_id, OLD.sequence_number, TG_OP);
          RETURN NULL;
        END $$;
        -- But for the rooms that nodes make for themselves, whose names hold a control character.
        CREATE TRIGGER audit_event AFTER UPDATE OR DELETE ON ac_journal FOR EACH ROW WHEN (strpos(OLD.persistence_id, chr(1)) = 0) EXECUTE FUNCTION audit_event();
        """;

    private static readonly (string Invariant, string Sql)[] Checks =
    [
        ("nothing was watched", "SELECT CASE WHEN EXISTS(SELECT FROM audit_life) THEN 0 ELSE 1 END::bigint"),
        ("a life that was out came back", "SELECT count(*) FROM audit_life WHERE before = 'Out' AND after <> 'Out'"),
        (
            "a life came in while there were members of another cluster",
            "SELECT count(*) FROM audit_life WHERE strangers > 0"
        ),
        ("a controller changed hands without a higher term", "SELECT count(*) FROM audit_controller"),
        ("an event was changed or removed after it had been written", "SELECT count(*) FROM audit_event"),
        (
            "an entity's events have a gap",
            "SELECT count(*) FROM (SELECT sequence_number, coalesce(lag(sequence_number) OVER (PARTITION BY persistence_id ORDER BY sequence_number), 0) AS before FROM ac_journal) j WHERE sequence_number <> before + 1"
        ),
    ];

    /// <summary>Begins to watch. To be called once the tables are there, and before anything can go wrong.</summary>
    public static async Task BeginAsync(NpgsqlConnection store)
    {
        await using var command = new NpgsqlCommand(Watch, store);
        await command.ExecuteNonQueryAsync();
    }

    /// <returns>Each invariant that does not hold, with the number of rows.</returns>
    public static async Task<IReadOnlyList<string>> RunAsync(NpgsqlConnection store)
    {
        var broken = new List<string>();
        foreach (var (invariant, sql) in Checks)
        {
            await using var command = new NpgsqlCommand(sql, store);
            if ((long)(await command.ExecuteScalarAsync())! is > 0 and var rows)
                broken.Add($"In the store, {invariant}: {rows} times.");
        }
        return broken;
    }
}
