using ActorCluster.Media;

namespace ActorCluster.Tests.Media;

public sealed class IceServerTests
{
    [Fact]
    public void A_TURN_password_is_the_names_HMAC_under_the_shared_secret()
    {
        // printf 1700000000:$(printf ann | sha256sum | cut -c1-32) | openssl dgst -sha1 -hmac north -binary | base64
        Assert.Equal(
            new TurnCredentials("1700000000:49915e0d7d4b402e3017d010bc1c0e83", "gupislNIe+PuJGt6Z8LXuaG/6Gk="),
            TurnCredentials.For("ann", "north", DateTimeOffset.FromUnixTimeSeconds(1_700_000_000))
        );
    }

    [Fact]
    public void Browsers_get_credentials_for_TURN_alone_and_for_half_a_day()
    {
        var options = new MediaOptions
        {
            IceServers = "stun:stun.example.com, turn:turn.example.com?transport=udp",
            TurnSecret = "north",
        };
        var servers = IceServer.For(options, "ann", DateTimeOffset.FromUnixTimeSeconds(1_700_000_000));

        Assert.Equal(new IceServer("stun:stun.example.com"), servers[0]);
        Assert.Equal(
            ("turn:turn.example.com?transport=udp", "1700043200:49915e0d7d4b402e3017d010bc1c0e83"),
            (servers[1].Url, servers[1].Username)
        );
        Assert.Equal(
            TurnCredentials.For("ann", "north", DateTimeOffset.FromUnixTimeSeconds(1_700_043_200)).Password,
            servers[1].Credential
        );
    }
}
