using System.Diagnostics;
using System.Globalization;
using ActorCluster.Files;
using Amazon.S3;

namespace ActorCluster.Tests.Shared;

/// <summary>SeaweedFS as an S3 server on loopback, with one empty bucket. It ends with this process.</summary>
internal sealed class SeaweedServer : IDisposable
{
    public const string Bucket = "chat";

    private const string AccessKey = "only-for-tests";
    private const string Secret = "the-secret-of-the-tests";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-s3-");
    private readonly int _port = NextPort();
    private readonly (int Http, int Grpc) _master = (NextPort(), NextPort());
    private readonly Process _guard;

    public SeaweedServer()
    {
        Needs.Use(Needs.Program);
        Environment.SetEnvironmentVariable("AWS_EC2_METADATA_DISABLED", "true");
        File.WriteAllText(
            Path.Combine(_folder.FullName, "s3.json"),
            $$"""
            {"identities":[{"name":"tests","credentials":[{"accessKey":"{{AccessKey}}","secretKey":"{{Secret}}"}],
              "actions":["Admin","Read","Write","List"]}]}
            """
        );
        string[] ports = ["volume.port", "volume.port.grpc", "filer.port", "filer.port.grpc", "s3.port.grpc"];
        _guard = Process.Start(
            new ProcessStartInfo(
                "setsid",
                [
                    "sh",
                    "-c",
                    """ "$@" >log 2>&1 & cat >/dev/null; kill -KILL $!; wait; rm -rf "$PWD" """,
                    "sh",
                    FindProgram(),
                    "server",
                    "-dir=.",
                    "-ip=127.0.0.1",
                    "-ip.bind=127.0.0.1",
                    "-master.telemetry=false",
                    "-master.raftHashicorp",
                    "-volume.max=64",
                    "-volume.minFreeSpace=100MiB",
                    "-s3",
                    "-s3.config=s3.json",
                    $"-s3.port={_port}",
                    "-s3.port.iceberg=0",
                    $"-master.port={_master.Http}",
                    $"-master.port.grpc={_master.Grpc}",
                    .. ports.Select(port => string.Create(CultureInfo.InvariantCulture, $"-{port}={NextPort()}")),
                ]
            )
            {
                RedirectStandardInput = true,
                WorkingDirectory = _folder.FullName,
            }
        )!;
        Client = new AmazonS3Client(
            AccessKey,
            Secret,
            new AmazonS3Config
            {
                ServiceURL = Url,
                AuthenticationRegion = "us-east-1",
                ForcePathStyle = true,
                MaxErrorRetry = 0,
            }
        );
        Task.Run(MakeBucketAsync).GetAwaiter().GetResult();
    }

    public AmazonS3Client Client { get; }

    private string Url => string.Create(CultureInfo.InvariantCulture, $"http://127.0.0.1:{_port}/");

    public S3Options OptionsFor(string prefix) =>
        new()
        {
            Bucket = Bucket,
            Prefix = prefix,
            Url = Url,
            AccessKey = AccessKey,
            Secret = Secret,
        };

    /// <summary>A bucket that holds more than its quota takes nothing more.</summary>
    public async Task SetQuotaAsync(int megabytes)
    {
        using var shell = Process.Start(
            new ProcessStartInfo(FindProgram(), ["shell", $"-master=127.0.0.1:{_master.Http}.{_master.Grpc}"])
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                WorkingDirectory = _folder.FullName,
            }
        )!;
        await shell
            .StandardInput.WriteLineAsync(
                $"s3.bucket.quota -name={Bucket} -op=set -sizeMB={megabytes}\ns3.bucket.quota.enforce -apply"
            )
            .ConfigureAwait(false);
        shell.StandardInput.Close();
        await shell.StandardOutput.ReadToEndAsync().ConfigureAwait(false);
    }

    public void Dispose()
    {
        Client.Dispose();
        _guard.StandardInput.Close();
        _guard.WaitForExit();
        _guard.Dispose();
    }

    private static int NextPort() => ActorCluster.Testing.TestPorts.Next();

    /// <summary>On the PATH, or where tests/install.sh puts it.</summary>
    private static string FindProgram() =>
        (Environment.GetEnvironmentVariable("PATH") ?? "")
            .Split(Path.PathSeparator)
            .Append(
                Path.Combine(
                    Environment.GetFolderPath(Environment.SpecialFolder.UserProfile),
                    ".cache",
                    "actorcluster",
                    "seaweedfs",
                    "bin"
                )
            )
            .Select(folder => Path.Combine(folder, "weed"))
            .FirstOrDefault(File.Exists)
        ?? throw new InvalidOperationException("SeaweedFS is missing. Install it: tests/install.sh s3");

    private async Task MakeBucketAsync()
    {
        for (var watch = Stopwatch.StartNew(); ; await Task.Delay(200).ConfigureAwait(false))
        {
            try
            {
                await Client.PutBucketAsync(Bucket).ConfigureAwait(false);
                return;
            }
            catch (Exception cause) when (cause is HttpRequestException or AmazonS3Exception)
            {
                if (watch.Elapsed < TimeSpan.FromSeconds(90))
                    continue;
                throw new TimeoutException(
                    $"SeaweedFS has not started: {File.ReadAllText(Path.Combine(_folder.FullName, "log"))}",
                    cause
                );
            }
        }
    }
}
