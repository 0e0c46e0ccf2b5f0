using ActorCluster.Common;
using ActorCluster.Files;
using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Tests.Files;

public sealed class FileSettingsTests
{
    [Theory]
    [InlineData("25 MB", 25L << 20)]
    [InlineData(" 25m ", 25L << 20)]
    [InlineData("1,5 GiB", 3L << 29)]
    [InlineData("1.5Go", 3L << 29)]
    [InlineData("20,000 bytes", 20_000L)]
    [InlineData("-1", null)]
    [InlineData("2 GBit", null)]
    [InlineData("99999999999 TB", null)]
    public void A_size_is_read_as_people_write_it(string text, long? bytes) =>
        Assert.Equal(bytes, ByteSize.Parse(text));

    [Fact]
    public void No_text_makes_the_parser_throw()
    {
        var random = new Random(37);
        for (var i = 0; i < 5_000; i++)
            Assert.False(ByteSize.Parse(random.GetString("0019.,_' \nkKMgGiBboKİ-e", random.Next(9))) < 0);
    }

    [Theory]
    [InlineData("MaxSize=25", "give 1 KB to 64 GB")]
    [InlineData("Folder=share", "give a full path")]
    [InlineData("S3:Url=https://s3.example.com", "Bucket is missing")]
    [InlineData("S3:Bucket=s3://chat/files", "give only the bucket's name")]
    [InlineData("S3:Bucket=chat", "has no credentials")]
    public void A_wrong_setting_is_named(string setting, string advice)
    {
        var options = new ClusterOptions();
        Assert.Empty(
            ClusterOptionsBinder.Bind(options, [new($"Cluster:Files:{setting.Split('=')[0]}", setting.Split('=')[1])])
        );
        Assert.Contains(options.Files.Validate(), fault => fault.Contains(advice, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("S3", "", "the available stores are: database.")]
    [InlineData("s3", "chat", "AddS3FileStore")]
    public void A_store_that_is_not_there_stops_the_start(string store, string bucket, string advice)
    {
        using var contents = new FileContents(StoreLocation.ForSqliteFile("unused.db"));
        var options = new FileStoreOptions { Store = store, S3 = { Bucket = bucket } };
        var refusal = Assert.Throws<ClusterStartException>(() => contents.Stores.Configure(options, s3: null, []));
        Assert.Contains(advice, refusal.Message, StringComparison.Ordinal);
    }
}
