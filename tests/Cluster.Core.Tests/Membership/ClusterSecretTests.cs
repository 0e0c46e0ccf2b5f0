using System.Security.Cryptography.X509Certificates;
using ActorCluster.Membership;

namespace ActorCluster.Tests.Membership;

public sealed class ClusterSecretTests
{
    [Theory]
    [InlineData("old", "old", true)]
    [InlineData("old", "other", false)]
    // The steps of a rotation, node by node: each state works with itself and with the next.
    [InlineData("old", "old,new", true)]
    [InlineData("old,new", "new,old", true)]
    [InlineData("new,old", "new", true)]
    [InlineData("old", "new,old", false)]
    public void Two_nodes_take_each_other_exactly_if_each_knows_what_the_other_shows(
        string one,
        string other,
        bool areOurs
    )
    {
        var (a, b) = (Of(one), Of(other));
        Assert.Equal(areOurs, a.IsOurs(b.Certificate) && b.IsOurs(a.Certificate));
    }

    [Fact]
    public void The_same_secret_makes_the_same_key_everywhere() =>
        // Changed, nodes of two releases would refuse each other.
        Assert.Equal(
            "61818c315a06dbc3725be06956d43028f9d832830",
            Convert.ToHexStringLower(
                System.Security.Cryptography.SHA256.HashData(
                    Of("actorcluster").Certificate.PublicKey.ExportSubjectPublicKeyInfo()
                )
            )[..41]
        );

    [Fact]
    public void A_mark_is_the_same_for_the_same_secret_alone()
    {
        Assert.Equal([Of("old").Fingerprints[0], Of("new").Fingerprints[0]], Of("old,new").Fingerprints.ToArray());
        Assert.NotEqual(Of("old").Fingerprints[0], Of("new").Fingerprints[0]);
    }

    [Fact]
    public void Whoever_shows_no_certificate_is_refused() => Assert.False(Of("old").IsOurs(null));

    [Fact]
    public void The_certificate_can_sign_and_no_clock_makes_it_invalid()
    {
        using var key = Of("old").Certificate.GetECDsaPrivateKey();
        Assert.NotNull(key);
        Assert.True(Of("old").Certificate.NotAfter.Year > 9000);
    }

    private static ClusterSecret Of(string secrets) => new([.. secrets.Split(',')]);
}
