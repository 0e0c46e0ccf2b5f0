using System.IO.Compression;
using SQLitePCL;

namespace Promise.Stores;

/// <summary>What is done to a SQLite file behind the back of its nodes.</summary>
internal static class SqliteFile
{
    private const int BusyMs = 10_000;

    public static void Pack(string file, string into)
    {
        using var from = File.OpenRead(file);
        using var gzip = new GZipStream(File.Create(into), CompressionLevel.SmallestSize);
        from.CopyTo(gzip);
    }

    public static void Unpack(string packed, string file)
    {
        using var gzip = new GZipStream(File.OpenRead(packed), CompressionMode.Decompress);
        using var into = File.Create(file);
        gzip.CopyTo(into);
    }

    /// <summary>Runs statements, and returns the first value of their last row; null if they have no rows.</summary>
    public static string? Execute(string file, string sql)
    {
        Batteries_V2.Init();
        Check(raw.sqlite3_open(file, out var db));
        string? value = null;
        using (db)
        {
            Check(raw.sqlite3_busy_timeout(db, BusyMs));
            Check(raw.sqlite3_exec(db, sql, (object _, string[] row, string[] _) =>
            {
                value = row[0];
                return raw.SQLITE_OK;
            }, null, out _));
        }

        return value;

        void Check(int code)
        {
            if (code != raw.SQLITE_OK) throw new InvalidOperationException($"{file}: SQLite answers {code} to {sql}");
        }
    }

    /// <summary>Gives a store the rows of an older copy, in one transaction, as a fail-over to a standby that was behind would look.</summary>
    public static void PutBack(string file, string older)
    {
        string[] tables = ["cluster", "shard_type", "member", "view_log", "shard", "shard_log", "journal", "snapshot", "timer", "setting"];
        Execute(file, $"ATTACH '{older}' AS older; BEGIN IMMEDIATE; {string.Concat(tables.Select(t => $"DELETE FROM main.{t}; INSERT INTO main.{t} SELECT * FROM older.{t}; "))}COMMIT;");
    }
}
