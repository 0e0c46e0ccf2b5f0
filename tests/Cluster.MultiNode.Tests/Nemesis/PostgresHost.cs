using System.Globalization;
using System.Net;
using ActorCluster.Demo;
using ActorCluster.Demo.Nodes;
using ActorCluster.MultiNode.Tests.Nodes;
using ActorCluster.Tests.Shared;
using Npgsql;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>The PostgreSQL of a run, a child of this process, on a small disk of its own.</summary>
internal sealed class PostgresHost : IAsyncDisposable
{
    private const string Schema = "actorcluster";
    private const int SigInt = 2,
        SigQuit = 3,
        SigCont = 18,
        SigStop = 19;
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);
    private readonly string _folder;
    private readonly string _bin;
    private NodeProcess? _process;
    private NodeProcess? _demoted;
    private TcpRelay? _name;
    private int _generation = 1;

    private PostgresHost(string folder, SmallDisk disk) =>
        (_folder, Disk, _bin) = (folder, disk, PostgresServer.FindPrograms());

    public SmallDisk Disk { get; }

    public bool IsRunning => _process is { HasExited: false };

    /// <summary>
    /// The address that the primary does not have. At first it is the first host of the connection string.
    /// </summary>
    public string OtherAddress => AddressOf(_generation + 1);

    /// <summary>As nodes are given it.</summary>
    public static string ConnectionString(string database = "postgres") =>
        $"Host={string.Join(',', NemesisNetwork.StoreAddresses)};Port={NemesisNetwork.StorePort};Username=chat;Database={database}";

    /// <summary>Reaches the primary directly.</summary>
    public string AdminConnectionString =>
        $"{ConnectionString()};Host={AddressOf(_generation)};Search Path={Schema};Timeout=5;Command Timeout=120";

    /// <summary>With one host, which leads to the primary like the writer endpoint of a managed service.</summary>
    public string BehindOneName()
    {
        _name ??= new TcpRelay(IPAddress.Parse(NemesisNetwork.OwnAddress), Primary);
        return $"{ConnectionString()};Host={NemesisNetwork.OwnAddress};Port={_name.Port}";
    }

    public static async Task<PostgresHost> StartNewAsync(string run)
    {
        var folder = Directory.CreateDirectory(Path.Combine(run, "postgres")).FullName;
        var host = new PostgresHost(folder, await SmallDisk.MountAsync(folder, megabytes: 1_024));
        await Shell.RunAsync(
            $"chmod a+x {run}; chown postgres {folder}; cd {folder}; {string.Join(' ', host.Command("initdb"))} "
                + $"-D {host.Data} -U chat --auth=trust -E UTF8 --locale=C --no-sync {PostgresServer.LinguisticCollation} >/dev/null"
        );
        await File.AppendAllTextAsync(
            Path.Combine(host.Data, "pg_hba.conf"),
            "host all all 10.77.0.0/24 trust\nhost replication all 10.77.0.0/24 trust\n"
        );
        await host.StartAsync();
        return host;
    }

    public async Task StartAsync()
    {
        if (_process is { } old)
            await old.DisposeAsync();
        _process = Run(_generation);
        var started = TimeProvider.System.GetTimestamp();
        while (true)
        {
            try
            {
                await using var probe = await OpenAsync();
                return;
            }
            catch (Exception cause) when (cause is NpgsqlException or TimeoutException or IOException)
            {
                if (_process.HasExited || TimeProvider.System.GetElapsedTime(started) > Limit)
                    throw new CouldNotRunException(
                        $"PostgreSQL did not start: {cause.Message} See postgres.{_generation}.log."
                    );
                await Task.Delay(50);
            }
        }
    }

    /// <summary>Stops it: at once as a crash would, or fast, ending all sessions in an orderly way.</summary>
    public async Task StopAsync(bool immediate)
    {
        if (_process is not { } process)
            return;
        process.Signal(immediate ? SigQuit : SigInt);
        if (await process.WaitAsync(Limit) is null)
            await process.KillAsync();
    }

    /// <summary>Gives the primary a synchronous standby, and crashes it. Returns what promotes the standby.</summary>
    public async Task<Func<Task>> CrashBesideStandbyAsync()
    {
        var (former, next) = (Data, DataOf(_generation + 1));
        await RunAsync("pg_basebackup", $"{Login} -R -X stream -c fast --no-sync -D {next}");
        var standby = Run(_generation + 1);
        await AskAsync("ALTER SYSTEM SET synchronous_standby_names = '*'");
        await AskAsync("SELECT pg_reload_conf()");
        await Await.UntilAsync(
            "a synchronous standby",
            Limit,
            async () =>
                await AskAsync("SELECT sync_state FROM pg_stat_replication WHERE state = 'streaming'") is "sync",
            () => Task.FromResult("none; see the logs of PostgreSQL")
        );
        await AskAsync("CHECKPOINT"); // Commits wait for the standby once the checkpointer has read the setting.
        await AskAsync("COMMENT ON DATABASE postgres IS 'The standby has everything before this.'");
        await StopAsync(immediate: true);
        return async () =>
        {
            await _process!.DisposeAsync();
            (_process, _generation) = (standby, _generation + 1);
            await RunAsync("pg_ctl", $"promote -w -D {next}");
            Directory.Delete(former, recursive: true);
        };
    }

    /// <summary>
    /// Promotes a standby and restarts the primary as its standby. The one name leads to that demoted server for a
    /// while longer.
    /// </summary>
    /// <returns>What removes the demoted server.</returns>
    public async Task<Func<Task>> SwitchOverAsync(TimeSpan nameLags)
    {
        var (former, next) = (Data, DataOf(_generation + 1));
        await RunAsync("pg_basebackup", $"{Login} -R -X stream -c fast --no-sync -D {next}");
        var standby = Run(_generation + 1);
        await StreamingAsync();
        await StopAsync(immediate: false); // It sends the standby all that it has.
        await _process!.DisposeAsync();
        _process = standby;
        _generation++;
        await RunAsync("pg_ctl", $"promote -w -D {next}");

        await File.WriteAllTextAsync(Path.Combine(former, "standby.signal"), "");
        await File.AppendAllTextAsync(
            Path.Combine(former, "postgresql.auto.conf"),
            $"primary_conninfo = 'host={Primary.Address} port={Primary.Port} user=chat'\n"
        );
        _demoted = Run(_generation - 1);
        await StreamingAsync();
        await Task.Delay(nameLags);
        _name!.Target = Primary;
        return async () =>
        {
            await StopDemotedAsync();
            Directory.Delete(former, recursive: true);
        };

        Task StreamingAsync() =>
            Await.UntilAsync(
                "a standby that follows",
                Limit,
                async () => await AskAsync("SELECT count(*) FROM pg_stat_replication WHERE state = 'streaming'") is 1L,
                () => Task.FromResult("none; see the logs of PostgreSQL")
            );
    }

    /// <summary>Dumps the database into a second one on the same server. Returns what drops that.</summary>
    public async Task<Func<Task>> CopyAsync(string database)
    {
        await AskAsync($"CREATE DATABASE {database}");
        await RunAsync(
            "pg_dump",
            $"{Login} postgres | {Path.Combine(_bin, "psql")} -q -v ON_ERROR_STOP=1 {Login} {database}"
        );
        return () => AskAsync($"DROP DATABASE {database} WITH (FORCE)");
    }

    /// <summary>Ends the sessions of all nodes, so that they have to connect again.</summary>
    public Task EndSessionsAsync() =>
        AskAsync(
            "SELECT count(pg_terminate_backend(pid)) FROM pg_stat_activity WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()"
        );

    /// <summary>Stands still: the postmaster and all of its children.</summary>
    public Func<Task> Pause()
    {
        var postmaster = _process!.Id;
        int[] all = [postmaster, .. ChildrenOf(postmaster)];
        foreach (var id in all)
            Signal(id, SigStop);
        return () =>
        {
            foreach (var id in all.Reverse())
                Signal(id, SigCont);
            return Task.CompletedTask;
        };
    }

    /// <summary>Some of the sessions' backends stand still, chosen at random.</summary>
    public async Task<Func<Task>> PauseBackendsAsync(Random random, int most)
    {
        var backends = new List<int>();
        await using (var admin = await OpenAsync())
        await using (
            var command = new NpgsqlCommand(
                "SELECT pid FROM pg_stat_activity WHERE backend_type='client backend' AND pid<>pg_backend_pid() ORDER BY pid",
                admin
            )
        )
        await using (var rows = await command.ExecuteReaderAsync())
            while (await rows.ReadAsync())
                backends.Add(rows.GetInt32(0));
        var chosen = backends.OrderBy(_ => random.Next()).Take(most).ToList();
        foreach (var id in chosen)
            Signal(id, SigStop);
        return () =>
        {
            // One that is gone was a child of the postmaster, and only those are told to go on.
            foreach (var id in ChildrenOf(_process!.Id).Intersect(chosen))
                Signal(id, SigCont);
            return Task.CompletedTask;
        };
    }

    /// <summary>A session that holds a table, or the rows of it, until it is healed.</summary>
    public Task<Func<Task>> LockAsync(string table, bool rowsOnly) =>
        HoldAsync(rowsOnly ? $"SELECT * FROM {table} FOR UPDATE" : $"LOCK TABLE {table} IN ACCESS EXCLUSIVE MODE");

    /// <summary>A transaction that keeps the locks of this statement until it is healed.</summary>
    public async Task<Func<Task>> HoldAsync(string statement)
    {
        var admin = await OpenAsync();
        await using var command = new NpgsqlCommand($"BEGIN; {statement}", admin);
        await command.ExecuteNonQueryAsync();
        return () => admin.DisposeAsync().AsTask(); // The end of the session is the end of its transaction.
    }

    /// <summary>Runs a statement as the administrator, and returns its first value.</summary>
    public async Task<object?> AskAsync(string sql)
    {
        await using var admin = await OpenAsync();
        await using var command = new NpgsqlCommand(sql, admin);
        return await command.ExecuteScalarAsync();
    }

    /// <summary>A connection of the administrator, past all faults of the nodes.</summary>
    public async Task<NpgsqlConnection> OpenAsync()
    {
        var connection = new NpgsqlConnection($"{AdminConnectionString};Pooling=false");
        await connection.OpenAsync();
        return connection;
    }

    public async ValueTask DisposeAsync()
    {
        _name?.Dispose();
        await StopDemotedAsync();
        if (_process is { HasExited: false })
            await StopAsync(immediate: true);
        if (_process is { } process)
            await process.DisposeAsync();
        await Disk.DisposeAsync();
    }

    private string Data => DataOf(_generation);

    private IPEndPoint Primary => new(IPAddress.Parse(AddressOf(_generation)), NemesisNetwork.StorePort);

    private string Login => $"-h {AddressOf(_generation)} -p {NemesisNetwork.StorePort} -U chat";

    private static string AddressOf(int generation) => NemesisNetwork.StoreAddresses[generation % 2];

    private string DataOf(int generation) => Path.Combine(_folder, $"data{generation}");

    private NodeProcess Run(int generation)
    {
        string[] command =
        [
            .. NemesisNetwork.WithinStore,
            .. Command("postgres"),
            "-D",
            DataOf(generation),
            "-p",
            $"{NemesisNetwork.StorePort}",
            "-c",
            $"listen_addresses={AddressOf(generation)}",
            "-c",
            "unix_socket_directories=",
            "-c",
            "max_connections=700",
            "-c",
            "shared_buffers=32MB",
            "-c",
            "max_wal_size=128MB",
            "-c",
            "min_wal_size=32MB",
        ];
        return NodeProcess.Start(
            command[0],
            command[1..],
            Path.Combine(Path.GetDirectoryName(_folder)!, $"postgres.{generation}.log")
        );
    }

    private Task<string> RunAsync(string program, string arguments) =>
        Shell.RunAsync($"cd {_folder}; {string.Join(' ', Command(program))} {arguments}");

    private async Task StopDemotedAsync()
    {
        if (_demoted is not { } demoted)
            return;
        _demoted = null;
        demoted.Signal(SigQuit);
        await demoted.WaitAsync(Limit);
        await demoted.DisposeAsync();
    }

    // The server refuses to run as root, which this process is.
    private IEnumerable<string> Command(string program) =>
        ["setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups", Path.Combine(_bin, program)];

    private static IEnumerable<int> ChildrenOf(int parent)
    {
        foreach (var directory in Directory.GetDirectories("/proc"))
        {
            if (!int.TryParse(Path.GetFileName(directory), CultureInfo.InvariantCulture, out var id))
                continue;
            var stat = "";
            try
            {
                stat = File.ReadAllText(Path.Combine(directory, "stat"));
            }
            catch (Exception gone) when (gone is IOException or UnauthorizedAccessException)
            {
                continue;
            }
            if (stat.Split(") ")[^1].Split(' ')[1] == parent.ToString(CultureInfo.InvariantCulture))
                yield return id;
        }
    }

    private static void Signal(int process, int signal) => _ = SendSignal(process, signal);

    [System.Runtime.InteropServices.DllImport("libc", EntryPoint = "kill")]
    private static extern int SendSignal(int process, int signal);
}
