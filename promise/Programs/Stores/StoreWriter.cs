using System.Collections.Immutable;
using System.Globalization;
using ActorCluster.Client;
using ActorCluster.Persistence;
using ActorCluster.Sql;
using Promise.Servers;

namespace Promise.Stores;

/// <summary>Has a released sample server write the stores that later builds must open.</summary>
internal static class StoreWriter
{
    private const int Crowd = 60; // Above 50 members joins and leaves are told as digests.
    private const int BusyThird = 750; // Thrice this is room for two snapshots and rows after them.

    private static readonly string[] UnusualNames =
    [
        "Lobby", " lobby ", "a/b?c=d&e#f%20g", "'; DROP TABLE journal; --", "\u00e9", "e\u0301", "Grüße 🎈", "שלום", "..", "\\x00", "{\"room\":1}", new('x', 64), new('漢', 64),
    ];

    private static readonly string[] UnusualTexts = ["", " ", "two\nlines\tand a tab", "\0 and \u001b", "\"quoted\" \\ 'and' `so on`", "🎈 שלום e\u0301", new('漢', 8_000)];

    /// <summary>Writes <c>cluster.db.gz</c> and its <c>rooms.json.gz</c>.</summary>
    public static async Task WriteSqliteAsync(string sample, string into)
    {
        using var scratch = new Scratch();
        var file = Path.Combine(scratch.Folder, "cluster.db");
        var told = await TalkAsync(new SampleNodes(sample, scratch.Folder, ("Cluster:Store:Sqlite", file)));
        if (File.Exists($"{file}-wal")) throw new InvalidOperationException($"{file}-wal is left over: the last node has not closed the store.");
        Directory.CreateDirectory(into);
        SqliteFile.Pack(file, Path.Combine(into, "cluster.db.gz"));
        await using var store = new SqliteStore(new SqliteStoreOptions { Path = file });
        (await HeldAsync(store, told)).Write(Path.Combine(into, "rooms.json.gz"));
    }

    /// <summary>Writes <c>cluster.sql.gz</c>, as pg_dump made it, and its <c>rooms.json.gz</c>.</summary>
    public static async Task WritePostgresAsync(string sample, string into)
    {
        using var scratch = new Scratch();
        var database = await SharedPostgres.NewDatabaseAsync();
        var told = await TalkAsync(new SampleNodes(sample, scratch.Folder, ("Cluster:Store:Postgres", database)));
        Directory.CreateDirectory(into);
        await PostgresDump.WriteAsync(database, Path.Combine(into, "cluster.sql.gz"));
        await using var store = new PostgresStore(new PostgresStoreOptions { ConnectionString = database });
        (await HeldAsync(store, told)).Write(Path.Combine(into, "rooms.json.gz"));
    }

    /// <summary>Writes a <c>cluster.db.gz</c> that lost the last of what its node had acknowledged, and the <c>acked-*.jsonl</c> by which the node gives it back.</summary>
    public static async Task WriteLossAsync(string sample, string into)
    {
        using var scratch = new Scratch();
        var (file, older) = (Path.Combine(scratch.Folder, "cluster.db"), Path.Combine(scratch.Folder, "older.db"));
        await using var nodes = new SampleNodes(sample, scratch.Folder, ("Cluster:Store:Sqlite", file));
        var node = await nodes.StartAsync("node1");
        await using (var ann = await nodes.ConnectAsync("ann"))
        {
            await ann.CreateAsync("raku");
            await ann.SayAsync("raku", "kept");
            SqliteFile.Execute(file, $"VACUUM INTO '{older}'");
            await ann.SayAsync("raku", "lost");
            await ann.SayAsync("raku", "lost too");
            SqliteFile.PutBack(file, older);
            var unheard = Expect.ThrowsAsync<ClusterClientException>(() => ann.SayAsync("raku", "unheard")); // By its next write the node notices.
            await Expect.UntilAsync("the node has written down what it had acknowledged", () => Task.FromResult(Lost().Any()));
            await ann.DisposeAsync();
            await unheard;
        }
        await node.KillAsync();
        Directory.CreateDirectory(into);
        SqliteFile.Pack(older, Path.Combine(into, "cluster.db.gz"));
        foreach (var acked in Lost()) File.Copy(acked, Path.Combine(into, Path.GetFileName(acked)));

        IEnumerable<string> Lost() => Directory.EnumerateFiles(scratch.Folder, "acked-*.jsonl", SearchOption.AllDirectories);
    }

    /// <summary>A talk over two nodes, of which one leaves in good order and one is killed, so that rooms have had several owners.</summary>
    private static async Task<SortedDictionary<string, SortedDictionary<long, (string Kind, string User, string? Text)>>> TalkAsync(SampleNodes nodes)
    {
        await using var _ = nodes;
        var first = await nodes.StartAsync("node1");
        var talk = new Talk(nodes);
        await using (talk)
        {
            await talk.CreateAsync("lobby", "ann");
            await talk.JoinAsync("lobby", "bob");
            await talk.SayAsync("lobby", "ann", "hello");
            await talk.LeaveAsync("lobby", "bob");
            foreach (var text in UnusualTexts) await talk.SayAsync("lobby", "ann", text);
            foreach (var (name, i) in UnusualNames.Select((n, i) => (n, i)))
            {
                await talk.JoinAsync(name, "Zoë O'Neill 🎈");
                await talk.SayAsync(name, "Zoë O'Neill 🎈", string.Create(CultureInfo.InvariantCulture, $"name {i}"));
            }
            for (var i = 1; i <= Crowd; i++) await talk.JoinAsync("crowd", User(i));
            await talk.JoinAsync("deserted", "ann");
            await talk.SayAsync("deserted", "ann", "anybody?");
            foreach (var user in new[] { "ann", "bob", "cy" }) await talk.JoinAsync("busy", user);
            await BusyAsync(1);

            var second = await nodes.StartAsync("node2");
            await first.StopAsync();
            await talk.JoinAsync("lobby", "bob");
            await talk.LeaveAsync("deserted", "ann");
            for (var i = 1; i <= Crowd; i += 10) await talk.LeaveAsync("crowd", User(i));
            await talk.SayAsync("crowd", User(2), "who is left?");
            await BusyAsync(2);

            first = await nodes.StartAsync("node1");
            await second.KillAsync();
            await talk.SayAsync("lobby", "bob", "back again");
            await talk.LeaveAsync("busy", "cy");
            await talk.JoinAsync("busy", "cy");
            await BusyAsync(3);
            for (var i = 1; i <= 5; i++) await talk.SayAsync("busy", "ann", "at last"); // Behind whatever snapshot was taken when the others were through.
        }
        await first.StopAsync();
        return talk.Told;

        Task BusyAsync(int third) => Task.WhenAll(new[] { "ann", "bob", "cy" }.Select(user =>
            talk.SayAllAsync("busy", user, Enumerable.Range(1, BusyThird / 3).Select(i => string.Create(CultureInfo.InvariantCulture, $"{user} {third}.{i}")))));

        static string User(int i) => string.Create(CultureInfo.InvariantCulture, $"user{i}");
    }

    /// <summary>What clients were told, and of each row who sent which command when; they must agree on what there is.</summary>
    private static async Task<ReleasedStore> HeldAsync(IClusterStore store, SortedDictionary<string, SortedDictionary<long, (string Kind, string User, string? Text)>> told)
    {
        Ok(await store.OpenAsync(new StoreSeed(""), CancellationToken.None));
        var rooms = ImmutableArray.CreateBuilder<ReleasedRoom>();
        foreach (var (name, items) in told)
        {
            var rows = Ok(await store.ReadJournalAsync($"room/{name}", 1, 10_000));
            if (!rows.Select(r => r.EntitySeq).SequenceEqual(items.Keys)) throw new InvalidOperationException($"Room '{name}' has {rows.Length} rows; its clients were told of {items.Count}.");
            var members = new Dictionary<string, long>(StringComparer.Ordinal);
            foreach (var (seq, (kind, user, _)) in items)
            {
                if (kind is "created" or "joined") members[user] = seq;
                else if (kind == "left") members.Remove(user);
            }
            rooms.Add(new ReleasedRoom(
                name, rows[^1].EntitySeq, Ok(await store.ReadSnapshotAsync($"room/{name}"))?.EntitySeq ?? 0,
                [.. members.OrderBy(m => m.Value).Select(m => new ReleasedMember(m.Key, m.Value))],
                [.. rows.Select(r => (Row: r, Told: items[r.EntitySeq])).Select(i => new ReleasedItem(
                    i.Row.EntitySeq, i.Told.Kind, i.Told.User, i.Told.Text, i.Row.AtUnixMs, i.Row.Command!.Value.Client.ToString(), i.Row.Command.Value.Sequence))]));
        }
        return new ReleasedStore(rooms.ToImmutable());
    }

    private static T Ok<T>(StoreResult<T> result) => result.IsOk ? result.Value! : throw new InvalidOperationException($"The store answers {result.Verdict}: {result.Reason}");
}
