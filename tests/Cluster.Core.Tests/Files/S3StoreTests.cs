using ActorCluster.ChatRooms;
using ActorCluster.Files;
using ActorCluster.Tests.Shared;
using Amazon.S3.Model;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>SeaweedFS beside PostgreSQL.</summary>
[Trait(Needs.Name, Needs.Program)]
public sealed class S3StoreTests(S3StoreTests.Servers servers, ITestOutputHelper output)
    : FileStoreTests(output),
        IClassFixture<S3StoreTests.Servers>
{
    private readonly string _prefix = $"our files/{Guid.NewGuid():N}";

    protected override string Store => "s3";

    protected override FileStoreOptions Options => new() { S3 = servers.S3.OptionsFor($"/{_prefix}/") };

    [Theory]
    [InlineData("secret", "403 SignatureDoesNotMatch")]
    [InlineData("address", "refused")]
    public async Task A_bucket_that_cannot_be_used_is_a_warning_with_its_cause_and_the_chat_goes_on(
        string wrong,
        string cause
    )
    {
        var site = await NewSite(change: options =>
            {
                if (wrong == "secret")
                    options.S3.Secret = "another";
                else
                    options.S3.Url = $"http://127.0.0.1:{TestPorts.Next()}";
            })
            .StartAsync();

        var failure = await Assert.ThrowsAsync<ChatRoomException>(() => site.SendAsync(5));

        Assert.Contains(cause, failure.Message, StringComparison.Ordinal);
        Assert.Equal(RoomRefusal.None, (await site.Rooms.SayAsync("lobby", "ann", "No file, then")).Refusal);
        await TestCluster.UntilAsync(
            "the node warns",
            () => site.Node.Status.Findings,
            found => found.Any(finding => !finding.IsFault && finding.Text == failure.Message)
        );
    }

    [Fact]
    public async Task A_full_bucket_refuses_uploads_with_its_cause_and_still_gives_its_files()
    {
        const int Bytes = 3_000_000;
        var limit = TimeSpan.FromMinutes(1);
        var site = await NewSite().StartAsync();
        var (id, _) = await site.SendAsync(Bytes);
        try
        {
            // The server learns the bucket's size from a periodic report.
            await TestCluster.UntilAsync(
                "the bucket is full",
                () => TakesMoreAsync(megabytes: 1),
                takes => !takes,
                limit
            );
            foreach (var bytes in (int[])[Bytes, 9_000_000])
            {
                var failure = await Assert.ThrowsAsync<ChatRoomException>(() => site.SendAsync(bytes));
                Assert.Contains("the bucket is full", failure.Message, StringComparison.Ordinal);
            }

            Assert.Equal(RoomRefusal.None, (await site.Rooms.SayAsync("lobby", "ann", "No file, then")).Refusal);
            await site.ExpectAsync(id, Bytes);
        }
        finally
        {
            await TestCluster.UntilAsync(
                "the bucket has room",
                () => TakesMoreAsync(megabytes: 100_000),
                takes => takes,
                limit
            );
        }

        await site.ExpectAsync((await site.SendAsync(7)).Id, 7);
        await site.TidyLaterAsync();
        Assert.Equal(2, (await ObjectsAsync()).Count);
    }

    [Fact]
    public async Task A_file_is_put_back_from_the_dump_of_a_server_that_escapes_bytes()
    {
        var site = await NewSite(store: "database").StartAsync();
        var file = await site.SendAsync(400_000);
        await site.AskAsync(
            $"ALTER DATABASE {await site.AskAsync("SELECT current_database()")} SET bytea_output = escape"
        );
        var backup = await site.BackUpAsync();
        await site.AskAsync($"DELETE FROM {site.Address.Table("ac_file_part")}");

        await site.RunAsync("files", "put-back", backup);

        await site.ExpectAsync(file.Id, 400_000);
    }

    [Theory]
    [InlineData("//files")]
    [InlineData("/other/../files")]
    public async Task Objects_are_listed_also_if_the_server_shortens_their_prefix(string ending)
    {
        using var store = new S3FileStore(servers.S3.OptionsFor($"{Guid.NewGuid():N}{ending}"));

        await store.WriteAsync("key", new MemoryStream(new byte[5]), 5, default);

        Assert.Equal(["key"], await store.KeysAsync(default).ToListAsync());
    }

    protected override async Task<List<string>> ObjectsAsync()
    {
        var client = servers.S3.Client;
        var whole = await client.ListObjectsV2Async(
            new ListObjectsV2Request { BucketName = SeaweedServer.Bucket, Prefix = _prefix }
        );
        var begun = await client.ListMultipartUploadsAsync(SeaweedServer.Bucket);
        IEnumerable<string> keys =
        [
            .. whole.S3Objects?.Select(one => one.Key) ?? [],
            .. begun.MultipartUploads?.Select(one => one.Key) ?? [],
        ];
        return
        [
            .. keys.Where(key => key.Contains(_prefix, StringComparison.Ordinal) && key.Split('/')[^1].Length == 32),
        ];
    }

    protected override void Elsewhere(FileStoreOptions options) => options.S3.Prefix = Guid.NewGuid().ToString("N");

    protected override Task RemoveAsync(string key) => servers.S3.Client.DeleteObjectAsync(SeaweedServer.Bucket, key);

    protected override string NewDatabase()
    {
        var name = PostgresServer.NewSchema();
        servers.Postgres.Execute($"CREATE DATABASE {name}");
        return $"{servers.Postgres.ConnectionString};Database={name}";
    }

    private async Task<bool> TakesMoreAsync(int megabytes)
    {
        await servers.S3.SetQuotaAsync(megabytes);
        var probe = new PutObjectRequest
        {
            BucketName = SeaweedServer.Bucket,
            Key = "probe",
            ContentBody = "probe",
        };
        return await Record.ExceptionAsync(() => servers.S3.Client.PutObjectAsync(probe)) is null;
    }

    public sealed class Servers : IDisposable
    {
        public PostgresServer Postgres { get; } = new();

        internal SeaweedServer S3 { get; } = new();

        public void Dispose()
        {
            S3.Dispose();
            Postgres.Dispose();
        }
    }
}
