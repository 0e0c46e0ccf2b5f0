using System.Diagnostics;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.Nemesis.Mirror;

/// <summary>
/// A host of a mirror or farm: a network namespace, and while it is on, its own processes, <c>/etc</c> and
/// <c>/var/lib</c>.
/// </summary>
/// <param name="index">Its place in the network.</param>
/// <param name="name">Its name in the mirror.</param>
/// <param name="folder">Of the run. It has the generated files, and gets the host's disk and logs.</param>
/// <param name="network">Connects the hosts.</param>
internal sealed class MirrorMachine(int index, string name, string folder, NemesisNetwork network)
{
    private readonly string _disk = Path.Combine(folder, name, "disk");
    private readonly string _logs = Path.Combine(folder, name);
    private Process? _power;
    private string _init = "";
    private Func<Task>? _plugIn;

    public string Name => name;

    public int Index => index;

    public string Address => network[index].Link.Split(':')[0];

    /// <summary>The folder that the tool has written for it.</summary>
    public string Files => Path.Combine(folder, "mirror", name);

    private string Within => string.Join(' ', network[index].Within);

    /// <summary>Gives it an empty disk, and runs its installer. Returns what that printed.</summary>
    public async Task<string> InstallAsync(string flags = "")
    {
        await Shell.RunAsync(
            $"rm -rf {_disk}; mkdir -p {_disk}/lib; cp -a /etc {_disk}/etc; mkdir -p {_disk}/etc/systemd/system"
        );
        await PowerOnAsync();
        return await RunAsync($"sh {Files}/install.sh {flags}");
    }

    public Task StartNodeAsync() => RunAsync($"systemctl enable --now actorcluster@{name}");

    public async Task PowerOnAsync()
    {
        if (_plugIn is not null)
            await _plugIn();
        var setup = $"""
            mount -t tmpfs tmpfs /run; mkdir /run/bin /run/opt /run/sample
            install {Path.Combine(AppContext.BaseDirectory, "systemctl")} /run/bin
            mount --bind {AppContext.BaseDirectory} /run/sample; mount --rbind /opt /run/opt; mount -t tmpfs -o mode=755 tmpfs /opt
            for kept in $(ls /run/opt | grep -vx actorcluster); do ln -s /run/opt/$kept /opt; done; ln -s /run/sample /opt/actorcluster
            mount --bind {_disk}/etc /etc; mount --bind {_disk}/lib /var/lib; mount -t tmpfs tmpfs /dev/shm
            echo on; while :; do sleep 1000; done
            """;
        string[] command =
        [
            .. network[index].Within,
            "unshare",
            "--pid",
            "--mount",
            "--ipc",
            "--fork",
            "--kill-child",
            "--mount-proc",
            "sh",
            "-ec",
            setup,
        ];
        _power = Process.Start(
            new ProcessStartInfo(command[0], command[1..])
            {
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        if (await _power.StandardOutput.ReadLineAsync() is null)
            throw new InvalidOperationException(
                $"{name} has not started: {await _power.StandardError.ReadToEndAsync()}"
            );
        _init = await Shell.RunAsync($"pgrep -P {_power.Id}");
        await RunAsync("systemctl boot");
    }

    /// <summary>As by a power cut: nobody is told, not even by a closed connection.</summary>
    public async Task PowerOffAsync()
    {
        _plugIn = await network.LinkDownAsync(index);
        await Shell.RunAsync(
            $"kill -KILL {_init}; {Within} ip address del {MirrorSite.Address}/32 dev eth0 2>/dev/null || true"
        );
        await _power!.WaitForExitAsync();
        _power.Dispose();
    }

    /// <summary>As a virtual machine that is suspended. Returns what resumes it.</summary>
    public async Task<Func<Task>> PauseAsync()
    {
        var plugIn = await network.LinkDownAsync(index);
        await RunAsync("kill -STOP -1");
        return async () =>
        {
            await plugIn();
            await RunAsync("kill -CONT -1");
        };
    }

    /// <summary>Runs a command there as root, with the environment of a service. Returns what it printed.</summary>
    public Task<string> RunAsync(string command) =>
        Shell.RunAsync(
            $"""
            nsenter -t {_init} -m -n -p -i env -i PATH=/run/bin:/usr/sbin:/usr/bin:/sbin:/bin LANG=C.UTF-8 LOGS={_logs} \
              DOTNET={Environment.ProcessPath} bash -ec '{command}'
            """
        );

    public async Task<bool> HasAddressAsync() =>
        (await Shell.RunAsync($"{Within} ip -o address show to {MirrorSite.Address}/32")).Length > 0;

    public async Task<bool> IsReadyAsync() =>
        (await Shell.TryAsync($"{Within} curl -fsm 2 --noproxy '*' http://127.0.0.1:8080/health/ready")).Code == 0;
}
