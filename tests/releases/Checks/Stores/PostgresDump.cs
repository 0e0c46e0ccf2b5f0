using System.Diagnostics;
using System.IO.Compression;
using ActorCluster.Tests.Shared;
using Npgsql;

namespace ActorCluster.Releases;

/// <summary>The cluster's schema as plain SQL, by PostgreSQL's own programs.</summary>
internal static class PostgresDump
{
    public static async Task WriteAsync(string connection, string file)
    {
        using var dump = Start(
            connection,
            "pg_dump",
            ["--schema=actorcluster", "--no-owner", "--no-privileges"],
            input: false
        );
        await using (var into = new StreamWriter(new GZipStream(File.Create(file), CompressionLevel.SmallestSize)))
        {
            // Not known to every psql that can read the rest.
            while (await dump.StandardOutput.ReadLineAsync() is { } line)
                if (
                    !line.StartsWith(@"\restrict ", StringComparison.Ordinal)
                    && !line.StartsWith(@"\unrestrict ", StringComparison.Ordinal)
                )
                    await into.WriteAsync($"{line}\n");
        }
        await EndAsync(dump);
    }

    public static async Task RestoreAsync(string connection, string file)
    {
        using var psql = Start(
            connection,
            "psql",
            ["--quiet", "--no-psqlrc", "--set=ON_ERROR_STOP=1", "--single-transaction", "--output=/dev/null"],
            input: true
        );
        await using (var gzip = new GZipStream(File.OpenRead(file), CompressionMode.Decompress))
            await gzip.CopyToAsync(psql.StandardInput.BaseStream);
        psql.StandardInput.Close();
        await EndAsync(psql);
    }

    private static Process Start(string connection, string program, string[] arguments, bool input)
    {
        var to = new NpgsqlConnectionStringBuilder(connection);
        return Process.Start(
            new ProcessStartInfo(Path.Combine(PostgresServer.FindPrograms(), program), arguments)
            {
                RedirectStandardInput = input,
                RedirectStandardOutput = !input,
                Environment =
                {
                    ["PGHOST"] = to.Host,
                    ["PGPORT"] = $"{to.Port}",
                    ["PGUSER"] = to.Username,
                    ["PGPASSWORD"] = to.Password,
                    ["PGDATABASE"] = to.Database,
                },
            }
        )!;
    }

    private static async Task EndAsync(Process process)
    {
        await process.WaitForExitAsync();
        if (process.ExitCode != 0)
            throw new InvalidOperationException(
                $"{process.StartInfo.FileName} ended with {process.ExitCode}; what it said stands above."
            );
    }
}
