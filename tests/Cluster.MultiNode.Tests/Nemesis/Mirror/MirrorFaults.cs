using System.Diagnostics;
using System.Globalization;

namespace ActorCluster.MultiNode.Tests.Nemesis.Mirror;

/// <summary>
/// What can happen to a mirror. Each fault begins with a whole mirror, is healed, and reports how long users waited.
/// </summary>
/// <param name="site">The hosts.</param>
/// <param name="crowd">The users.</param>
/// <param name="report">Takes the name of a step, and the longest wait of a user in it.</param>
internal sealed class MirrorFaults(MirrorSite site, Crowd crowd, Action<string, TimeSpan> report)
{
    /// <summary>Longer than the primary's key lives, so that a wrong failover would have begun.</summary>
    private static readonly TimeSpan s_watched = TimeSpan.FromSeconds(12);

    private MirrorMachine _primary = null!;
    private MirrorMachine _standby = null!;

    public static IReadOnlyDictionary<string, Func<MirrorFaults, Task>> All { get; } =
        new Dictionary<string, Func<MirrorFaults, Task>>
        {
            ["primary-dies"] = faults => faults.DiesAsync("primary-dies", faults._primary),
            ["standby-lags"] = faults => faults.StandbyLagsAsync(),
            ["failback"] = faults => faults.FailbackAsync(),
            ["standby-dies"] = faults => faults.DiesAsync("standby-dies", faults._standby),
            ["witness-dies"] = faults =>
                faults.DuringAsync("witness-dies", () => PowerCutAsync(faults.Witness), s_watched),
            ["servers-cut"] = faults => faults.CutAsync("servers-cut", faults._primary, faults._standby),
            ["primary-witness-cut"] = faults => faults.CutAsync("primary-witness-cut", faults._primary, faults.Witness),
            ["standby-witness-cut"] = faults => faults.CutAsync("standby-witness-cut", faults._standby, faults.Witness),
            ["primary-cut-off"] = faults =>
                faults.CutAsync("primary-cut-off", faults._primary, faults._standby, faults.Witness),
            ["primary-paused"] = faults => faults.DuringAsync("primary-paused", faults._primary.PauseAsync),
            ["survivor-dies"] = faults => faults.SurvivorDiesAsync(),
            ["disk-lost"] = faults => faults.DiskLostAsync(),
            ["certificate"] = faults => faults.CertificateAsync(),
        };

    private MirrorMachine Witness => site.Witness;

    /// <exception cref="InvalidOperationException">What must not happen.</exception>
    public async Task RunAsync(string kind)
    {
        (_primary, _standby) = await site.WholeAsync();
        await ServedAsync();
        await All[kind](this);
    }

    private static async Task<Func<Task>> PowerCutAsync(MirrorMachine machine)
    {
        await machine.PowerOffAsync();
        return machine.PowerOnAsync;
    }

    private static void ExpectIn(string output, string text)
    {
        if (!output.Contains(text, StringComparison.Ordinal))
            throw new InvalidOperationException($"'{text}' is not in: {output}");
    }

    private static Task<string> SqlAsync(MirrorMachine server, params string[] statements) =>
        server.RunAsync(
            "cd /; setpriv --reuid=postgres --regid=postgres --clear-groups /etc/actorcluster/patroni/bin/psql -h /run/actorcluster-postgres "
                + $"-qAt -v ON_ERROR_STOP=1 {string.Join(' ', statements.Select(statement => $"-c \"{statement}\""))}"
        );

    private static async Task ExpectStateAsync(MirrorMachine server, string state)
    {
        var status = await MirrorSite.StatusAsync(server);
        if ((string?)status["databases"]![0]!["state"] != state)
            throw new InvalidOperationException($"The status is not '{state}': {status}");
    }

    private async Task DiesAsync(string kind, MirrorMachine server)
    {
        await MeasureAsync(kind, server.PowerOffAsync);
        await ExpectStateAsync(server == _primary ? _standby : _primary, "one copy");
        await HealAsync("server-returns", server.PowerOnAsync);
        await ExpectStateAsync(server, "mirrored");
    }

    /// <summary>
    /// The primary dies while its standby has every acknowledged commit, but lacks log that no commit has waited for.
    /// </summary>
    private async Task StandbyLagsAsync()
    {
        const long BehindMin = 50 << 20;
        const string Receiver = "pkill -f \"postgres: .*[w]alreceiver\" --signal";

        // The standby must stay the synchronous one for as long as a busy machine needs to write that log.
        await SqlAsync(_primary, "ALTER SYSTEM SET wal_sender_timeout = 60000", "SELECT pg_reload_conf()");
        await MeasureAsync("standby-lags", async () =>
        {
            await _standby.RunAsync($"{Receiver} STOP");
            await SqlAsync(
                _primary,
                "SET synchronous_commit = local",
                "SELECT pg_logical_emit_message(true, chr(120), repeat(chr(120), 70000000))"
            );
            await Task.Delay(TimeSpan.FromSeconds(2)); // Patroni publishes the primary's position once a second.
            var lag = await SqlAsync(
                _primary,
                "SELECT pg_current_wal_lsn() - flush_lsn FROM pg_stat_replication WHERE sync_priority > 0"
            );
            if (!long.TryParse(lag, CultureInfo.InvariantCulture, out var behind) || behind < BehindMin)
                throw new InvalidOperationException($"The synchronous standby is '{lag}' bytes behind.");
            await _primary.PowerOffAsync();
            await _standby.RunAsync($"{Receiver} CONT");
        });
        if (!await MirrorSite.IsPrimaryAsync(_standby))
            throw new InvalidOperationException($"{_standby.Name} was not promoted.");
        await HealAsync("server-returns", _primary.PowerOnAsync);
        await SqlAsync(_primary, "ALTER SYSTEM RESET wal_sender_timeout", "SELECT pg_reload_conf()");
    }

    /// <summary>
    /// A plain run of the installer keeps the installed certificate and says so, and its flag replaces that.
    /// </summary>
    private async Task CertificateAsync()
    {
        const string Renew =
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=renewed -keyout web.key -out web.crt";
        const string Shown =
            "curl -vksm 2 --retry 3 --retry-connrefused --noproxy \"*\" https://127.0.0.1/health/live 2>&1 || true";
        await _standby.RunAsync($"cp -r {_standby.Files} /run/renewed; cd /run/renewed; {Renew} 2>&1");
        ExpectIn(await _standby.RunAsync("sh /run/renewed/install.sh 2>&1"), "--certificate");
        await HealAsync("certificate", async () =>
        {
            await _standby.RunAsync("sh /run/renewed/install.sh --certificate");
            await site.WholeAsync();
            ExpectIn(await _standby.RunAsync(Shown), "CN=renewed");
            await _standby.RunAsync($"sh {_standby.Files}/install.sh --certificate"); // The users trust only this one.
        });
    }

    private async Task FailbackAsync()
    {
        await HealAsync("failback", () =>
            _standby.RunAsync($"{MirrorSite.Patronictl} switchover --candidate {_standby.Name} --force")
        );
        if (!await MirrorSite.IsPrimaryAsync(_standby))
            throw new InvalidOperationException($"{_standby.Name} has not become the primary.");
    }

    private Task CutAsync(string kind, MirrorMachine one, params MirrorMachine[] others) =>
        DuringAsync(
            kind,
            () =>
                site.Network.CutAsync(
                    one.Index,
                    new(Traffic.Links, Way.Both, Peers: [.. others.Select(other => other.Index)])
                ),
            s_watched
        );

    private async Task DuringAsync(string kind, Func<Task<Func<Task>>> inject, TimeSpan lasts = default)
    {
        Func<Task> heal = null!;
        await MeasureAsync(kind, async () =>
        {
            heal = await inject();
            await Task.Delay(lasts);
        });
        await HealAsync($"{kind}, healed", heal);
    }

    /// <summary>
    /// The standby returns with a majority of the votes, but without the commits that the survivor has acknowledged
    /// alone.
    /// </summary>
    private async Task SurvivorDiesAsync()
    {
        await MeasureAsync("standby-dies", _standby.PowerOffAsync);
        await _primary.PowerOffAsync();
        var lost = Stopwatch.GetTimestamp();
        await _standby.PowerOnAsync();
        if (await crowd.RecoveredAsync(lost, 3 * s_watched) is not null || await MirrorSite.IsPrimaryAsync(_standby))
            throw new InvalidOperationException("A stale standby was promoted.");
        await HealAsync("survivor-dies", _primary.PowerOnAsync);
    }

    private async Task DiskLostAsync()
    {
        await MeasureAsync("primary-dies", _primary.PowerOffAsync);
        await HealAsync("disk-lost, replaced", async () =>
        {
            ExpectIn(await _primary.InstallAsync("2>&1 || true"), "install.sh --replace");

            // As the installer of 0.3.0 left it, whose etcd was turned away.
            await _primary.RunAsync(
                $"mkdir -p /var/lib/actorcluster-etcd/member/snap; sh {_primary.Files}/install.sh --replace"
            );
            await MirrorSite.StartNodeAsync(_primary);
        });
    }

    private Task HealAsync(string step, Func<Task> heal) => MeasureAsync(step, async () =>
        {
            await heal();
            await site.WholeAsync();
        });

    private async Task MeasureAsync(string step, Func<Task> act)
    {
        crowd.ForgetWaits();
        await act();
        await ServedAsync();
        report(step, crowd.LongestWait);
    }

    private async Task ServedAsync()
    {
        var since = Stopwatch.GetTimestamp();
        if (await crowd.RecoveredAsync(since, MirrorSite.Limit) is null)
            throw new InvalidOperationException($"Not served: {crowd.Describe(since)}");
    }
}
