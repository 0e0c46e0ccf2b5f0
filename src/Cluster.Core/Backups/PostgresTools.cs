using System.ComponentModel;
using System.Diagnostics;
using System.Text.Json;
using Npgsql;

namespace ActorCluster.Backups;

/// <summary>Runs <c>pg_dump</c> and <c>pg_restore</c>, without a shell.</summary>
internal static class PostgresTools
{
    /// <param name="program">Found on the PATH.</param>
    /// <param name="store">The very server of this connection is meant, where several are named; null for none.</param>
    /// <param name="arguments">Everybody on the machine can read them, so the password goes by the environment.</param>
    /// <param name="cancel">Ends the program.</param>
    /// <exception cref="BackupException">It is not there, or failed.</exception>
    public static async Task RunAsync(string program, WholeStore? store, string[] arguments, CancellationToken cancel)
    {
        var start = new ProcessStartInfo(program, ["--no-password", .. arguments]) { RedirectStandardError = true, RedirectStandardOutput = true };
        if (store?.Db.Connection is NpgsqlConnection server)
        {
            var text = new NpgsqlConnectionStringBuilder(store.Address.ConnectionString);
            (string Name, string? Value)[] values =
            [
                ("PGHOST", server.Host), ("PGPORT", $"{server.Port}"), ("PGDATABASE", server.Database), ("PGUSER", server.UserName), ("PGPASSWORD", text.Password),
                ("PGPASSFILE", text.Passfile), ("PGSSLMODE", JsonNamingPolicy.KebabCaseLower.ConvertName(text.SslMode.ToString())), ("PGSSLROOTCERT", text.RootCertificate),
                ("PGSSLCERT", text.SslCertificate), ("PGSSLKEY", text.SslKey), ("PGCONNECT_TIMEOUT", "15"),
            ];
            foreach (var (name, value) in values.Where(v => v.Value is { Length: > 0 })) start.Environment[name] = value;
            foreach (var elsewhere in (string[])["PGSERVICE", "PGHOSTADDR"]) start.Environment.Remove(elsewhere);
        }
        try
        {
            using var process = Process.Start(start)!;
            using var ending = cancel.Register(process.Kill);
            var said = process.StandardError.ReadToEndAsync(cancel);
            await process.StandardOutput.BaseStream.CopyToAsync(Stream.Null, cancel).ConfigureAwait(false);
            await process.WaitForExitAsync(cancel).ConfigureAwait(false);
            if (process.ExitCode != 0) throw new BackupException($"{program} ended with {process.ExitCode}: {(await said.ConfigureAwait(false)).ReplaceLineEndings(" ").Trim()}");
        }
        catch (Win32Exception)
        {
            throw new BackupException($"{program} is not on the PATH. Install PostgreSQL's client programs, in the server's version: apt-get install postgresql-client");
        }
    }
}
