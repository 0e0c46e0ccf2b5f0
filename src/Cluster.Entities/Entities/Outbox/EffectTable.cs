using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>The outbox: a row for each effect or outcome that has not been handed over yet.</summary>
/// <remarks>
/// <c>lane</c>, <c>sender</c> and <c>receiver</c> are explained by <see cref="EffectAddress"/>. <c>outcome</c> is null
/// for an effect. <c>since</c> is when the row was written, and <c>due</c> when the cluster's sweep may take it, both
/// in milliseconds since 1970 by the database's clock. <c>attempts</c> counts failures, and <c>cause</c> has the last.
/// </remarks>
internal sealed class EffectTable
{
    public const string Name = "ac_effect";

    /// <summary>After this many failed attempts, operators see an effect as stuck.</summary>
    public const int StuckAttempts = 3;

    /// <summary>For this long, a new row is left to the node that has committed it.</summary>
    public const int GraceMs = 2_000;

    public const string IsClaimed = "lane = @lane AND number = @number AND id = @id";

    private readonly string _lastSql;
    private readonly string _addAtSql;
    private readonly StoreStatement _add;
    private readonly StoreStatement _remove;
    private readonly StoreStatement _answer;

    public EffectTable(StoreAddress store)
    {
        var table = store.Table(Name);
        var now = store.Sql.NowMs;
        var insert = $"INSERT INTO {table}(lane, number, id, sender, receiver, body, chain, length, since, due)";
        var answer = $"sender = e.receiver, receiver = e.sender, since = {now}, due = {now} + {GraceMs}";
        const string IsListed = "e.lane = r.lane AND e.number = r.number AND e.id = r.id";
        _lastSql = $"SELECT {LastIn("@lane")}";
        _addAtSql = AddAt("@number");
        _add = new(AddAt($"{LastIn("@lane")} + 1"))
        {
            ForArrays = $"""
                {insert}
                SELECT lane, {LastIn("r.lane")} + place, id, sender, receiver, body, chain, length,
                    {now}, {now} + {GraceMs}
                FROM unnest(@lane, @id, @sender, @receiver, @body, @chain, @length)
                    WITH ORDINALITY r(lane, id, sender, receiver, body, chain, length, place)
                """,
        };
        _remove = new($"DELETE FROM {table} WHERE {IsClaimed}")
        {
            MustChangeARow = true,
            ForArrays = $"DELETE FROM {table} e USING unnest(@lane, @number, @id) r(lane, number, id) WHERE {IsListed}",
        };
        _answer = new(
            $"""
            UPDATE {table} AS e
            SET lane = @back, number = {LastIn("@back")} + 1, outcome = @outcome, attempts = 0, cause = '', {answer}
            WHERE {IsClaimed}
            """
        )
        {
            MustChangeARow = true,
            ForArrays = $"""
                UPDATE {table} AS e
                SET lane = r.back, number = {LastIn("r.back")} + 1, outcome = r.outcome, attempts = 0, cause = '',
                    {answer}
                FROM unnest(@lane, @number, @id, @back, @outcome) r(lane, number, id, back, outcome)
                WHERE {IsListed}
                """,
        };

        string AddAt(string number) =>
            $"""
                {insert}
                VALUES(@lane, {number}, @id, @sender, @receiver, @body, @chain, @length, {now}, {now} + {GraceMs})
                """;

        string LastIn(string lane) =>
            $"coalesce((SELECT l.number FROM {table} l WHERE l.lane = {lane} ORDER BY l.number DESC LIMIT 1), 0)";
    }

    /// <summary>
    /// Returns the schema. Concurrent transactions may give two rows of a lane the same number, so the id is a part of
    /// the key.
    /// </summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    lane TEXT{store.Sql.Bytewise} NOT NULL, number BIGINT NOT NULL, id TEXT NOT NULL,
                    sender TEXT NOT NULL, receiver TEXT NOT NULL, chain BIGINT NOT NULL, length INTEGER NOT NULL,
                    since BIGINT NOT NULL, due BIGINT NOT NULL, attempts INTEGER NOT NULL DEFAULT 0,
                    cause TEXT NOT NULL DEFAULT '', body {store.Sql.BlobType} NOT NULL, outcome {store.Sql.BlobType},
                    PRIMARY KEY(lane, number, id))
                """,
            $"CREATE INDEX IF NOT EXISTS {Name}_stuck ON {store.Table(Name)} (since) WHERE attempts >= {StuckAttempts}",
        ];

    /// <summary>Returns the parameters of <see cref="IsClaimed"/>.</summary>
    public static (string Name, object Value)[] KeyOf(EffectClaim claim) =>
        [("lane", claim.Lane), ("number", claim.Number), ("id", claim.Id.ToString())];

    /// <summary>Returns the query for the highest number in a lane, which is 0 if it is empty.</summary>
    public StoreStatement LastNumberIn(string lane) => new(_lastSql, ("lane", lane));

    /// <summary>Like <see cref="Add"/>, but with a given number, so that the statement reads no row.</summary>
    public StoreStatement AddAt(long number, string sender, NewEffect effect) =>
        new(_addAtSql, [.. Add(sender, effect).Values, ("number", number)]);

    public StoreStatement Add(string sender, NewEffect effect) =>
        _add with
        {
            Values =
            [
                ("lane", EffectAddress.Lane(sender, effect.Receiver)),
                ("id", Guid.CreateVersion7().ToString()),
                ("sender", sender),
                ("receiver", effect.Receiver),
                ("body", effect.Body.ToBytes()),
                ("chain", effect.Chain.Id),
                ("length", effect.Chain.Length),
            ],
        };

    /// <summary>
    /// Returns the statement that ends an effect: it deletes the row, or turns it into the outcome for its sender. It
    /// changes no row if the effect has ended before.
    /// </summary>
    /// <param name="claim">The effect.</param>
    /// <param name="outcome">How it has ended.</param>
    /// <param name="lane">The outcome's lane; null for the one from the receiver to the sender.</param>
    public StoreStatement Settle(EffectClaim claim, StoredOutcome outcome, string? lane = null) =>
        claim.WantsOutcome
            ? _answer with
            {
                Values =
                [
                    .. KeyOf(claim),
                    ("back", lane ?? EffectAddress.Reverse(claim.Lane)),
                    ("outcome", outcome.ToBytes()),
                ],
            }
            : _remove with
            {
                Values = KeyOf(claim),
            };
}
