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
    /// Checks that a program has the server's major version, and returns that version. A dump that a newer
    /// <c>pg_dump</c> writes cannot be loaded back into that server, neither by the server's <c>pg_restore</c> nor by
    /// the newer one.
    /// </summary>
    /// <exception cref="BackupException">The program has another major version.</exception>
    public static async Task<int> EnsureServerVersionAsync(
        BulkConnection store,
        string program,
        CancellationToken cancel
    )
    {
        var server = VersionOf(store);
        var actual = await store
            .Db.CountAsync("SELECT current_setting('server_version_num')::bigint / 10000")
            .ConfigureAwait(false);
        if (actual != server)
            throw new BackupException(
                $"The server has version {actual}, but its pooler still announces {server}, which misleads {program}. "
                    + "Restart the pooler, such as PgBouncer."
            );
        var found = await VersionOfAsync(ResolveProgram(store, program), cancel).ConfigureAwait(false);
        return found == server
            ? server
            : throw new MissingProgramException(
                $"{program} has version {found} and the server has version {server}, "
                    + "so the backup could not be restored. "
                    + $"Put the programs of version {server} first on the PATH: "
                    + $"apt-get install postgresql-client-{server}"
            );
    }

    /// <summary>
    /// Returns the major version that was announced to this connection. Npgsql's own property has that of the process's
    /// first connection, which an upgrade outdates.
    /// </summary>
    public static int VersionOf(BulkConnection store) =>
        int.Parse(
            string.Concat(
                ((NpgsqlConnection)store.Db.Connection)
                    .PostgresParameters["server_version"]
                    .TakeWhile(char.IsAsciiDigit)
            ),
            CultureInfo.InvariantCulture
        );

    /// <summary>Checks that <c>pg_restore</c> is new enough to read a backup.</summary>
    /// <exception cref="MissingProgramException">
    /// It is older than the server from which the backup was made.
    /// </exception>
    public static async Task EnsureReadableAsync(Backup backup, CancellationToken cancel)
    {
        var (found, needed) = (
            await VersionOfAsync("pg_restore", cancel).ConfigureAwait(false),
            backup.Manifest.PostgresVersion
        );
        if (found < needed)
            throw new MissingProgramException(
                $"pg_restore has version {found}, and cannot read a backup of PostgreSQL {needed}. "
                    + $"Put the programs of version {needed} first on the PATH: apt-get install postgresql-client-{needed}"
            );
    }

    /// <summary>
    /// Returns the program to run. If the PATH leads to Debian's <c>pg_wrapper</c>, which would choose the newest
    /// installed version, it returns the path of the server's version instead.
    /// </summary>
    /// <param name="store">The database whose server version is needed.</param>
    /// <param name="program">The program's name, which is returned in all other cases.</param>
    public static string ResolveProgram(BulkConnection store, string program)
    {
        var onPath = (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Select(folder => Path.Combine(folder, program))
            .FirstOrDefault(File.Exists);
        var serverProgram = $"/usr/lib/postgresql/{VersionOf(store)}/bin/{Path.GetFileName(program)}";
        return
            onPath is not null
            && File.Exists(serverProgram)
            && File.ResolveLinkTarget(onPath, returnFinalTarget: true)?.Name == "pg_wrapper"
            ? serverProgram
            : program;
    }

    /// <summary>Runs a program and discards its output.</summary>
    /// <param name="program">A path, or a name that is looked up on the PATH.</param>
    /// <param name="store">
    /// The database to connect to, or null for none. If several hosts are configured, the host of this connection is
    /// used.
    /// </param>
    /// <param name="arguments">
    /// The arguments. Every user of the machine can read them, so the database password is passed in the environment.
    /// </param>
    /// <param name="cancel">Kills the program.</param>
    /// <exception cref="BackupException">The program is not installed, or failed.</exception>
    public static async Task RunAsync(
        string program,
        BulkConnection? store,
        string[] arguments,
        CancellationToken cancel
    )
    {
        var start = new ProcessStartInfo(program, ["--no-password", .. arguments]);
        using var certificates = new LibpqCertificates();
        if (store?.Db.Connection is NpgsqlConnection server)
        {
            var settings = new NpgsqlConnectionStringBuilder(store.Address.ConnectionString);
            var password = await store.Address.Postgres.Login.PasswordAsync().ConfigureAwait(false);
            foreach (
                var (name, value) in LibpqSettings
                    .ToEnvironment(server, settings, password)
                    .Concat(certificates.Write(settings))
            )
            {
                if (!string.IsNullOrEmpty(value))
                    start.Environment[name] = value;
            }

            // libpq has no environment variable for the key's password.
            start.ArgumentList.Insert(0, $"--dbname=connect_timeout=15 sslpassword={certificates.KeyPassword}");
            foreach (var overridingVariable in (string[])["PGSERVICE", "PGHOSTADDR"])
                start.Environment.Remove(overridingVariable);
        }
        FaultPoints.Pass("run", Path.GetFileName(program));
        await RunAsync(start, output => output.CopyToAsync(Stream.Null, cancel), cancel).ConfigureAwait(false);
        FaultPoints.Pass("after run", Path.GetFileName(program));
    }

    /// <summary>Runs a program that needs no server, and passes its output to a reader.</summary>
    /// <inheritdoc cref="RunAsync(string, BulkConnection?, string[], CancellationToken)" path="/exception" />
    public static Task ReadAsync(
        string program,
        string[] arguments,
        Func<Stream, Task> read,
        CancellationToken cancel
    ) => RunAsync(new ProcessStartInfo(program, arguments), read, cancel);

    private static async Task<int> VersionOfAsync(string program, CancellationToken cancel)
    {
        using var printed = new MemoryStream();
        await ReadAsync(program, ["--version"], output => output.CopyToAsync(printed, cancel), cancel)
            .ConfigureAwait(false);
        var major = MajorVersion().Match(System.Text.Encoding.UTF8.GetString(printed.ToArray())).Groups[1].Value;
        return int.TryParse(major, CultureInfo.InvariantCulture, out var version) ? version : 0;
    }

    private static async Task RunAsync(ProcessStartInfo start, Func<Stream, Task> read, CancellationToken cancel)
    {
        var program = Path.GetFileName(start.FileName);

        // PGHOST is missing only in calls that need no server. Set it anyway: without it, Debian's pg_wrapper would run
        // the program in the version of the local server, which may be unable to read the dump.
        start.Environment.TryAdd("PGHOST", "localhost");
        start.RedirectStandardError = true;
        start.RedirectStandardOutput = true;
        try
        {
            using var process = Process.Start(start)!;
            using var killOnCancel = cancel.Register(process.Kill);
            var errorOutput = process.StandardError.ReadToEndAsync(cancel);
            await using (var output = process.StandardOutput.BaseStream)
                await read(output).ConfigureAwait(false);
            await process.WaitForExitAsync(cancel).ConfigureAwait(false);
            if (process.ExitCode != 0)
            {
                var errors = (await errorOutput.ConfigureAwait(false)).ReplaceLineEndings(" ").Trim();
                throw new BackupException($"{program} failed with exit code {process.ExitCode}: {errors}");
            }
        }
        catch (Win32Exception)
        {
            throw new MissingProgramException(
                $"{program} is not on the PATH. Install PostgreSQL's client programs, in the server's version: "
                    + "apt-get install postgresql-client"
            );
        }
    }

    [GeneratedRegex(@"\) (\d+)")]
    private static partial Regex MajorVersion();
}
