using System.Diagnostics;
using Npgsql;

namespace ActorCluster.Tests.Shared;

/// <summary>
/// A PostgreSQL server of its own on a free port of the loopback, with empty data. It is stopped and its folder removed
/// by <see cref="Dispose"/>, and also when this process ends in any other way.
/// </summary>
public sealed class PostgresServer : IDisposable
{
    /// <summary>
    /// Options of initdb for a collation that ignores punctuation at first, as glibc's en_US.UTF-8 does. ICU comes with
    /// PostgreSQL. If the locale is given as a language tag, each new connection takes four times as long.
    /// </summary>
    internal const string LinguisticCollation = "--locale-provider=icu --icu-locale=en_US@colAlternate=shifted";

    private const string User = "chat";
    private const string Password = "only-for-tests";
    private const string Initial = $"-U {User} --auth=scram-sha-256 --pwfile=FILE -E UTF8 --locale=C --no-sync -D";
    private static int _schemas;

    /// <summary>Never started. Copying its files takes a fifth of the time of initdb.</summary>
    private static readonly Lazy<PostgresServer> Template = new(() =>
        new(fsync: false, "initdb", $"{LinguisticCollation} {Initial}", start: false)
    );

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-pg-");
    private readonly Process _guard;
    private readonly bool _fsync;
    private readonly int _port = ActorCluster.Testing.TestPorts.Next();
    private string _bin = FindPrograms();
    private string _settings = "";

    /// <summary>A server with an empty database. All of these have one system identifier.</summary>
    public PostgresServer()
        : this(fsync: false, "/bin/cp", $"-a {Template.Value.Data}") { }

    private PostgresServer(bool fsync, string program, string arguments, bool start = true)
    {
        _fsync = fsync;
        _guard = Guard();
        try
        {
            var passwordFile = Path.Combine(_folder.FullName, "password");
            File.WriteAllText(passwordFile, Password);
            // The server refuses to run as root.
            if (Environment.IsPrivilegedProcess)
                Run("chown", "-R", "postgres", _folder.FullName);
            RunAsOwner(
                program,
                [.. arguments.Replace("FILE", passwordFile, StringComparison.Ordinal).Split(' '), Data]
            );
            if (start)
                Start();
        }
        catch
        {
            Dispose();
            throw;
        }
    }

    /// <summary>Where a client connects to.</summary>
    public string ConnectionString =>
        $"Host=127.0.0.1;Port={_port};Username={User};Password={Password};Database=postgres";

    /// <summary>As one of several hosts.</summary>
    public string Host => $"127.0.0.1:{_port}";

    /// <summary>The same after each restart.</summary>
    public int Port => _port;

    /// <summary>Holds its files, and belongs to the user that it runs as.</summary>
    public string Folder => _folder.FullName;

    /// <summary>What it has logged.</summary>
    public string Log => File.ReadAllText(Path.Combine(Folder, "log"));

    private string Data => Path.Combine(_folder.FullName, "data");

    /// <summary>A schema that no other test uses.</summary>
    public static string NewSchema() => $"test_{Interlocked.Increment(ref _schemas)}";

    /// <summary>A server whose commits wait for the disk, which only figures need.</summary>
    public static PostgresServer Durable() => new(fsync: true, "initdb", Initial);

    /// <summary>A server that follows this one and can be read only, until it is promoted.</summary>
    public PostgresServer Standby() =>
        new(fsync: false, "pg_basebackup", $"-h 127.0.0.1 -p {_port} -U {User} -R -X stream -c fast --no-sync -D");

    /// <summary>The folder of the programs of its version.</summary>
    public string Programs => _bin;

    /// <summary>
    /// Upgrades it with <c>pg_upgrade</c> to the PostgreSQL 18 that <c>tests/install.sh</c> installs.
    /// </summary>
    public void Upgrade()
    {
        var cache = Environment.IsPrivilegedProcess
            ? "/var/cache"
            : $"{Environment.GetEnvironmentVariable("HOME")}/.cache";
        var (oldPrograms, oldData) = (_bin, $"{Data}.old");
        RunAsOwner("pg_ctl", "stop", "-w", "-D", Data, "-m", "fast");
        Directory.Move(Data, oldData);
        _bin = $"{cache}/actorcluster/postgres18/bin";
        if (!Directory.Exists(_bin))
            throw new InvalidOperationException("PostgreSQL 18 is missing. Install it: tests/install.sh upgrade");
        var initial = Initial.Replace("FILE", Path.Combine(Folder, "password"), StringComparison.Ordinal);
        RunAsOwner("initdb", ["--no-data-checksums", .. initial.Split(' '), Data]);
        RunAsOwner("pg_upgrade", ["--no-sync", "-U", User, "-b", oldPrograms, "-B", _bin, "-d", oldData, "-D", Data]);
        Start();
    }

    /// <summary>A server with a system identifier of its own, and the collation C.</summary>
    public static PostgresServer Separate() => new(fsync: false, "initdb", Initial);

    /// <summary>Makes a standby the primary.</summary>
    public void Promote() => RunAsOwner("pg_ctl", "promote", "-w", "-D", Data);

    /// <summary>Starts it again after <see cref="Stop"/>.</summary>
    public void Start() =>
        RunAsOwner(
            "pg_ctl",
            "start",
            "-w",
            "-D",
            Data,
            "-l",
            Path.Combine(_folder.FullName, "log"),
            "-o",
            $"-p {_port} -c listen_addresses=127.0.0.1 -c unix_socket_directories= -c fsync={(_fsync ? "on" : "off")} "
                + $"-c max_connections=300 -c shared_buffers=64MB{_settings}"
        );

    /// <summary>Stops it, and starts it with further settings of the form <c>name=value</c>, without spaces.</summary>
    public void Restart(params string[] settings)
    {
        _settings = string.Concat(settings.Select(setting => $" -c {setting}"));
        RunAsOwner("pg_ctl", "stop", "-w", "-D", Data, "-m", "fast");
        Start();
    }

    /// <summary>Writes a file into its data folder, which only the server can read.</summary>
    public void WriteFile(string name, string text)
    {
        var file = Path.Combine(Data, name);
        File.WriteAllText(file, text);
        Run("chmod", "600", file);
        if (Environment.IsPrivilegedProcess)
            Run("chown", "postgres", file);
    }

    /// <summary>Starts it after <see cref="Stop"/> as a standby of nobody, so that it can be promoted.</summary>
    public void StartAsStandby()
    {
        File.WriteAllText(Path.Combine(Data, "standby.signal"), "");
        Start();
    }

    /// <summary>Dumps its database into another one of this server.</summary>
    public void Copy(string database)
    {
        var login = $"-h 127.0.0.1 -p {_port} -U {User}";
        Run("sh", "-c", $"{_bin}/pg_dump {login} postgres | {_bin}/psql -q -v ON_ERROR_STOP=1 {login} {database}");
    }

    /// <summary>Ends it as a power cut would.</summary>
    public void Stop() => RunAsOwner("pg_ctl", "stop", "-w", "-D", Data, "-m", "immediate");

    /// <summary>Runs a statement as an administrator and returns its first value.</summary>
    public object? Execute(string sql)
    {
        using var connection = new NpgsqlConnection($"{ConnectionString};Pooling=false");
        connection.Open();
        using var command = new NpgsqlCommand(sql, connection);
        return command.ExecuteScalar();
    }

    /// <summary>Stops it and removes all it wrote.</summary>
    public void Dispose()
    {
        _guard.StandardInput.Close();
        _guard.WaitForExit();
        _guard.Dispose();
    }

    internal static string FindPrograms()
    {
        Needs.Use(Needs.Postgres);
        var onPath = (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator);
        var installed = Directory.Exists("/usr/lib/postgresql")
            ? Directory.GetDirectories("/usr/lib/postgresql").Order().Reverse().Select(d => Path.Combine(d, "bin"))
            : [];
        return installed.Concat(onPath).FirstOrDefault(d => File.Exists(Path.Combine(d, "initdb")))
            ?? throw new InvalidOperationException(
                "PostgreSQL is missing: no initdb on the PATH or below /usr/lib/postgresql. Install it: apt-get install postgresql"
            );
    }

    /// <summary>
    /// A shell that cleans up once this process closes its end of the pipe, which a killed process does too; in a
    /// session of its own, so that it is not killed along.
    /// </summary>
    private Process Guard() =>
        Process.Start(
            new ProcessStartInfo(
                "setsid",
                [
                    "sh",
                    "-c",
                    """
                    cat >/dev/null
                    pid=$(head -n 1 "$1/data/postmaster.pid" 2>/dev/null) && kill -QUIT "$pid"
                    for _ in $(seq 200); do kill -0 "$pid" 2>/dev/null || break; sleep 0.05; done
                    rm -rf "$1"
                    """,
                    "sh",
                    _folder.FullName,
                ]
            )
            {
                RedirectStandardInput = true,
            }
        )!;

    private void RunAsOwner(string program, params string[] arguments)
    {
        program = Path.Combine(_bin, program);
        if (Environment.IsPrivilegedProcess)
            Run("setpriv", ["--reuid=postgres", "--regid=postgres", "--clear-groups", program, .. arguments]);
        else
            Run(program, arguments);
    }

    private void Run(string program, params string[] arguments)
    {
        // Into a file: a server that was started keeps its output open, and a pipe would not end.
        var output = Path.Combine(_folder.FullName, $"output.{Guid.NewGuid():N}");
        using var process = Process.Start(
            new ProcessStartInfo(
                "sh",
                ["-c", "out=$1; shift; exec \"$@\" >\"$out\" 2>&1", "sh", output, program, .. arguments]
            )
            {
                WorkingDirectory = _folder.FullName,
                Environment = { ["PGPASSWORD"] = Password },
            }
        )!;
        process.WaitForExit();
        if (process.ExitCode != 0)
            throw new InvalidOperationException(
                $"{program} {string.Join(' ', arguments)} ended with {process.ExitCode}: {File.ReadAllText(output)}"
            );
    }
}
