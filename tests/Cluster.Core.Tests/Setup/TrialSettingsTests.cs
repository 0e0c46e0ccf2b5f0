using ActorCluster.Hosting;

namespace ActorCluster.Tests.Hosting;

public sealed class TrialSettingsTests
{
    [Theory]
    [InlineData("only-for-a-trial", null, null, "Cluster:Secret")]
    [InlineData("own", "data/cluster.db", "/app/data/cluster.db", "Cluster:Store:Sqlite")]
    [InlineData("own", "data/cluster.db", null, "")]
    [InlineData("own", "Data Source=/app/data/cluster.db", "/app/data/cluster.db", "")]
    [InlineData("own", "../data/cluster.db", "/data/cluster.db", "")]
    public void A_published_server_rejects_the_manuals_secret_and_a_new_database_beside_its_program(
        string secret,
        string? configured,
        string? newFile,
        string key
    ) =>
        Assert.Equal(
            key,
            string.Concat(TrialSettings.Find(secret, configured, newFile, "/app/").Select(error => error.Split(' ')[0]))
        );
}
