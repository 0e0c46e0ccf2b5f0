using System.Runtime.InteropServices;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorCluster.Common;
using ActorCluster.Hooks;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Media.Janus;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.Tests.Storage;

namespace ActorCluster.Tests.Common;

/// <summary>The decisions for macOS and Windows. What those systems then do is not tested.</summary>
public sealed class OtherSystemsTests
{
    [Theory]
    [InlineData("linux", 0x80002)]
    [InlineData("osx", 0x1000002)]
    [InlineData("windows", null)]
    [InlineData("freebsd", null)]
    public void Only_a_known_system_gets_a_native_call(string system, int? flags) =>
        Assert.Equal(flags, FileLockCodes.OpenFlags(OSPlatform.Create(system)));

    [Theory]
    [InlineData("windows", 0x80070020, true)]
    [InlineData("windows", 0x80070021, true)]
    [InlineData("windows", 0x80070070, false)]
    [InlineData("windows", 0x80070003, false)]
    [InlineData("osx", 35, true)]
    [InlineData("osx", 11, false)]
    [InlineData("linux", 11, true)]
    [InlineData("linux", 28, false)]
    public void A_lock_is_told_from_a_full_disk_or_a_missing_folder(string system, uint code, bool isHeld) =>
        Assert.Equal(isHeld, FileLockCodes.IsHeldByAnother(unchecked((int)code), OSPlatform.Create(system)));

    [Fact]
    public async Task A_writer_that_polls_waits_for_its_turn()
    {
        using var store = new TestStore();
        using WriteTurnstile holder = new(store.Turnstile),
            poller = new(store.Turnstile, polls: true);
        holder.Enter();
        var thread = Task.Factory.StartNew(
            poller.Enter,
            default,
            TaskCreationOptions.LongRunning,
            TaskScheduler.Default
        );

        Assert.NotSame(thread, await Task.WhenAny(thread, Task.Delay(100)));
        holder.Leave();
        await thread.WaitAsync(TestCluster.DefaultTimeout);
    }

    [Fact]
    public async Task A_writer_that_polls_does_not_wait_for_a_folder_that_is_gone()
    {
        using var store = new TestStore();
        using var poller = new WriteTurnstile(Path.Combine($"{store.File}.gone", "turnstile"), polls: true);

        await Assert.ThrowsAsync<DirectoryNotFoundException>(() =>
            Task.Run(poller.Enter).WaitAsync(TestCluster.DefaultTimeout)
        );
    }

    [Fact]
    public void Windows_without_a_user_profile_keeps_the_link_key_in_the_machines_store()
    {
        var certificate = ClusterSecret.GetOrCreate(["only for tests"]).Certificate;

        Assert.Same(
            certificate,
            LinkKeyImport.Run(OSPlatform.Windows, storage =>
                storage == X509KeyStorageFlags.MachineKeySet ? certificate : throw new CryptographicException()
            )
        );
    }

    [Theory]
    [InlineData("windows", "DefaultKeySet MachineKeySet", "Load User Profile.*WEBSITE_LOAD_USER_PROFILE=1")]
    [InlineData("osx", "DefaultKeySet", "TMPDIR")]
    [InlineData("linux", "DefaultKeySet", "OpenSSL")]
    public void A_link_key_that_no_store_takes_names_the_fix(string system, string stores, string fix)
    {
        List<X509KeyStorageFlags> tried = [];

        var failure = Assert.Throws<ClusterStartException>(() => LinkKeyImport.Run(OSPlatform.Create(system), storage =>
            {
                tried.Add(storage);
                throw new CryptographicException("The system cannot find the file specified.\r\n");
            }));

        Assert.Equal(stores, string.Join(' ', tried));
        Assert.Matches($@"^The key for links .* the file specified\. .*{fix}", failure.Message);
    }

    [Theory]
    [InlineData("Asia/Tokyo", "Tokyo Standard Time")]
    [InlineData("europe/berlin", "W. Europe Standard Time")]
    [InlineData("Asia/Kolkata", "India Standard Time")]
    [InlineData("Etc/UTC", "UTC")]
    [InlineData("Tokyo Standard Time", "Asia/Tokyo")]
    public void A_zone_is_found_on_a_system_that_has_only_its_other_name(string given, string known)
    {
        var zone = TimeZoneInfo.CreateCustomTimeZone(known, TimeSpan.FromHours(9), known, known);

        Assert.Same(zone, ZoneNames.Find(given, id => id == known ? zone : null));
    }

    [Fact]
    public void A_real_zone_that_the_machine_lacks_asks_for_its_data() =>
        Assert.Contains("tzdata", ZoneNames.DescribeNotFound("Asia/Tokyo"), StringComparison.Ordinal);

    [Theory]
    [InlineData("windows", "turnserver.EXE", "turnserver")]
    [InlineData("windows", "turnserver", "turnserver")]
    [InlineData("linux", "turnserver.exe", "turnserver.exe")]
    public void A_checker_finds_a_process_as_the_system_shows_it(string system, string given, string name) =>
        Assert.Equal(name, Checker.ProcessName(given, OSPlatform.Create(system)));

    [Theory]
    [InlineData("windows", "TMP", true)]
    [InlineData("windows", "COMSPEC", true)]
    [InlineData("windows", "Path", true)]
    [InlineData("windows", "Cluster__Secret", false)]
    [InlineData("linux", "USERPROFILE", false)]
    public void A_hook_inherits_what_its_system_needs(string system, string variable, bool inherits) =>
        Assert.Equal(inherits, ScriptRunner.Inherits(variable, OSPlatform.Create(system)));

    [Theory]
    [InlineData("linux", 'a', 107, true)]
    [InlineData("linux", 'ü', 54, false)]
    [InlineData("osx", 'a', 103, true)]
    [InlineData("osx", 'a', 104, false)]
    public void The_name_of_a_socket_is_measured_in_bytes(string system, char letter, int count, bool fits) =>
        Assert.Equal(
            fits,
            JanusLocation.FindSocketPathError(new string(letter, count), OSPlatform.Create(system)) is null
        );

    [Theory]
    [InlineData("linux", "setsid sh")]
    [InlineData("osx", "sh")]
    public void Janus_is_started_with_programs_that_the_system_has(string system, string shell) =>
        Assert.Equal(shell, string.Join(' ', JanusProcess.Shell(OSPlatform.Create(system))));

    [Theory]
    [InlineData("windows", @"d:\backups", @"C:\ D:\", @"D:\")]
    [InlineData("windows", @"\\server\backups", @"C:\", null)]
    [InlineData("osx", "/volumes/Backup/chat", "/ /Volumes/Backup", "/Volumes/Backup")]
    [InlineData("linux", "/mnt/backup", "/ /mnt/back /mnt/Backup", "/")]
    [InlineData("linux", "/mnt/backup", "/ /mnt/backup", "/mnt/backup")]
    public void A_path_belongs_to_its_volume(string system, string path, string mounts, string? volume) =>
        Assert.Equal(volume, Volumes.FindMountPoint(path, mounts.Split(' '), OSPlatform.Create(system)));
}
