using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using ActorCluster.Common;
using Npgsql;

namespace ActorCluster.Backups;

/// <summary>Runs <c>pg_dump</c> and <c>pg_restore</c>, without a shell.</summary>
internal static partial class PostgresTools
{
    /// <summary>
    /// Returns the server's major version. A newer <c>pg_dump</c> writes what neither version of <c>pg_restore</c> can load into that server.
    /// </summary>
    /// <exception cref="BackupException">The program has another major version.</exception>
    public static async Task<int> ExpectVersionOfAsync(WholeStore store, string program, CancellationToken cancel)
    {
        var server = VersionOf(store);
        using var said = new MemoryStream();
        await ReadAsync(For(store, program), ["--version"], output => output.CopyToAsync(said, cancel), cancel)
            .ConfigureAwait(false);
        var found = MajorVersion().Match(System.Text.Encoding.UTF8.GetString(said.ToArray())).Groups[1].Value;
        return found == server.ToString(CultureInfo.InvariantCulture)
            ? server
            : throw new BackupException(
                $"{program} has version {found} and the server {server}, so the backup could not be restored. "
                    + $"Put the programs of version {server} first on the PATH: apt-get install postgresql-client-{server}"
            );
    }

    /// <summary>Debian's wrapper would take the newest version, so the server's is taken in its place.</summary>
    /// <param name="store">Its server's version counts.</param>
    /// <param name="program">Its name, which is returned unless the PATH leads to that wrapper.</param>
    public static string For(WholeStore store, string program)
    {
        var onPath = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Select(folder => Path.Combine(folder, program))
            .FirstOrDefault(File.Exists);
        var ofServer = $"/usr/lib/postgresql/{VersionOf(store)}/bin/{Path.GetFileName(program)}";
        return
            onPath is not null
            && File.Exists(ofServer)
            && File.ResolveLinkTarget(onPath, returnFinalTarget: true)?.Name == "pg_wrapper"
            ? ofServer
            : program;
    }

    /// <param name="program">A path, or found on the PATH.</param>
    /// <param name="store">The very server of this connection is meant, where several are named; null for none.</param>
    /// <param name="arguments">Everybody on the machine can read them, so the password goes by the environment.</param>
    /// <param name="cancel">Ends the program.</param>
    /// <exception cref="BackupException">It is not there, or failed.</exception>
    public static async Task RunAsync(string program, WholeStore? store, string[] arguments, CancellationToken cancel)
    {
        var start = new ProcessStartInfo(program, ["--no-password", .. arguments]);
        using var certificates = new LibpqCertificates();
        if (store?.Db.Connection is NpgsqlConnection server)
        {
            var text = new NpgsqlConnectionStringBuilder(store.Address.ConnectionString);
            var password = await store.Address.Postgres.Login.PasswordAsync().ConfigureAwait(false);
            foreach (var (name, value) in LibpqSettings.Of(server, text, password).Concat(certificates.Write(text)))
            {
                if (!string.IsNullOrEmpty(value))
                    start.Environment[name] = value;
            }
            start.ArgumentList.Insert(0, $"--dbname=connect_timeout=15 sslpassword={certificates.KeyPassword}"); // libpq has no variable for that password.
            foreach (var elsewhere in (string[])["PGSERVICE", "PGHOSTADDR"])
                start.Environment.Remove(elsewhere);
        }
        FaultPoints.Pass("run", Path.GetFileName(program));
        await RunAsync(start, output => output.CopyToAsync(Stream.Null, cancel), cancel).ConfigureAwait(false);
        FaultPoints.Pass("after run", Path.GetFileName(program));
    }

    /// <summary>Runs a program that needs no server, and passes its output to a reader.</summary>
    /// <inheritdoc cref="RunAsync(string, WholeStore?, string[], CancellationToken)" path="/exception" />
    public static Task ReadAsync(
        string program,
        string[] arguments,
        Func<Stream, Task> read,
        CancellationToken cancel
    ) => RunAsync(new ProcessStartInfo(program, arguments), read, cancel);

    private static int VersionOf(WholeStore store) => ((NpgsqlConnection)store.Db.Connection).PostgreSqlVersion.Major;

    private static async Task RunAsync(ProcessStartInfo start, Func<Stream, Task> read, CancellationToken cancel)
    {
        var program = Path.GetFileName(start.FileName);

        // Only a call without a server lacks it. Debian's wrapper would take the local server's version, which may not read the dump.
        start.Environment.TryAdd("PGHOST", "localhost");
        start.RedirectStandardError = true;
        start.RedirectStandardOutput = true;
        try
        {
            using var process = Process.Start(start)!;
            using var ending = cancel.Register(process.Kill);
            var said = process.StandardError.ReadToEndAsync(cancel);
            await using (var output = process.StandardOutput.BaseStream)
                await read(output).ConfigureAwait(false);
            await process.WaitForExitAsync(cancel).ConfigureAwait(false);
            if (process.ExitCode != 0)
                throw new BackupException(
                    $"{program} ended with {process.ExitCode}: {(await said.ConfigureAwait(false)).ReplaceLineEndings(" ").Trim()}"
                );
        }
        catch (Win32Exception)
        {
            throw new BackupException(
                $"{program} is not on the PATH. Install PostgreSQL's client programs, in the server's version: apt-get install postgresql-client"
            );
        }
    }

    [GeneratedRegex(@"\) (\d+)")]
    private static partial Regex MajorVersion();
}
