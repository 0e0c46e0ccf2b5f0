using ActorCluster.Tests.Cli;
using ActorCluster.Tests.Hosting;
using Microsoft.Data.Sqlite;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Backups;

/// <summary>An application's tables in SQLite may need what only its own connections register.</summary>
public sealed class CustomTableTests(ITestOutputHelper output)
{
    private static readonly string[] s_definitions =
    [
        "(name TEXT COLLATE NOCASE UNIQUE)",
        "(name TEXT COLLATE NOCASE PRIMARY KEY) WITHOUT ROWID",
        "(name TEXT COLLATE backwards UNIQUE, note TEXT)",
        "(name TEXT COLLATE backwards PRIMARY KEY) WITHOUT ROWID",
        "(name TEXT CHECK (initial(name) <> ''))",
        "(name TEXT, letter TEXT AS (initial(name)) NOT NULL)",
        "(name TEXT); create index letters ON PEOPLE(initial(name))",
        """
            (name TEXT); CREATE VIEW initials AS SELECT initial(name) FROM people; PRAGMA writable_schema = ON;
            INSERT INTO sqlite_master VALUES('table', 'faces', 'faces', 0, 'CREATE VIRTUAL TABLE faces USING own(x)')
            """,
    ];

    [Fact]
    public async Task They_are_checked_backed_up_and_restored_whole()
    {
        await using var net = new TestNet(output);
        await net.StartInOrderAsync("ann");

        foreach (var (number, definition) in s_definitions.Index())
        {
            CreateTable(net.Store, definition);
            var restored = $"{net.Folder}/{number}/cluster.db";

            await ToolTests.JsonAsync("check", "--store", $"sqlite:{net.Store}");
            var made = await ToolTests.JsonAsync("backup", $"{net.Folder}/backups", "--store", $"sqlite:{net.Store}");
            await ToolTests.JsonAsync("restore", $"{made["backup"]}", "--store", $"sqlite:{restored}");

            Assert.Equal("ok", Run(restored, "PRAGMA integrity_check"));
            Assert.Equal(3L, Run(restored, "SELECT count(*) FROM people WHERE name IN ('Ann', 'Paul', 'Zoe')"));
            Assert.Empty(Directory.GetFiles($"{made["backup"]}", "*-wal"));
        }
    }

    [Fact]
    public async Task The_check_names_the_tables_that_it_skips()
    {
        await using var net = new TestNet(output);
        await net.StartInOrderAsync("ann");

        Assert.DoesNotContain("was not checked", await WarningsAsync(s_definitions[0]));
        Assert.Contains("The table people was not checked", await WarningsAsync(s_definitions[1]));
        Assert.Contains("The table people was not checked", await WarningsAsync(s_definitions[5]));

        async Task<string> WarningsAsync(string definition)
        {
            CreateTable(net.Store, definition);
            return $"{(await ToolTests.JsonAsync("check", "--store", $"sqlite:{net.Store}"))["warnings"]}";
        }
    }

    [Theory]
    [InlineData("ac_journal")]
    [InlineData("people")]
    public async Task A_damaged_page_still_fails_the_check_and_the_backup(string table)
    {
        await using var net = new TestNet(output);
        await (await net.StartInOrderAsync("ann"))[0].StopAsync();
        var damaged = $"{net.Folder}/damaged.db";
        Run(net.Store, $"VACUUM INTO '{damaged}'");
        CreateTable(damaged, s_definitions[0]);
        var bytes = await File.ReadAllBytesAsync(damaged);
        var page = $"SELECT (rootpage - 1) * page_size FROM sqlite_master, pragma_page_size WHERE name = '{table}'";
        bytes[(long)Run(damaged, page)!] = 0xFF;
        await File.WriteAllBytesAsync(damaged, bytes);

        foreach (
            var words in (string[][])
                [
                    ["check"],
                    ["backup", $"{net.Folder}/backups"],
                ]
        )
        {
            var (code, said) = await ToolTests.RunAsync([.. words, "--store", $"sqlite:{damaged}"]);
            Assert.NotEqual(0, code);
            Assert.Matches("damaged:|malformed", said);
        }
    }

    private static void CreateTable(string file, string definition) =>
        Run(
            file,
            $"""
            DROP TABLE IF EXISTS people; CREATE TABLE people{definition};
            INSERT INTO people(name) VALUES('Paul'), ('Zoe'), ('Ann'), ('Fay')
            """
        );

    private static object? Run(string file, string sql)
    {
        using var connection = new SqliteConnection($"Data Source={file};Pooling=false");
        connection.Open();
        foreach (var name in (string[])["NOCASE", "backwards"])
            connection.CreateCollation(name, (one, other) => string.CompareOrdinal(other, one));
        connection.CreateFunction("initial", (string text) => text[..1], isDeterministic: true);
        using var command = new SqliteCommand(sql, connection);
        return command.ExecuteScalar();
    }
}
