using ActorCluster.Media;

namespace ActorCluster.Tests.Media;

public sealed class MediaOptionsTests
{
    [Fact]
    public void Nothing_need_be_set() => Assert.Empty(MediaOptionsValidator.FindErrors(new()));

    [Theory]
    [InlineData("vpn0", "40001-44000", "Cluster:Media:RelayAddress is 'vpn0'")]
    [InlineData("0.0.0.0", "40001-44000", "Cluster:Media:RelayAddress is '0.0.0.0'")]
    [InlineData("10.8.0.2", "40001-40002", "use at least three ports")]
    [InlineData("10.8.0.2", "39000-44000", "overlaps Cluster:Media:UdpPorts")]
    public void A_wrong_setting_of_relays_is_named(string address, string ports, string fault) =>
        Assert.Contains(
            fault,
            Assert.Single(MediaOptionsValidator.FindErrors(new() { RelayAddress = address, RelayPorts = ports }))
        );

    [Theory]
    [InlineData("20000-40000", true)]
    [InlineData("1024-65535", true)]
    [InlineData("1000-2000", false)]
    [InlineData("20000", false)]
    [InlineData("2000-1000", false)]
    [InlineData("20000-70000", false)]
    [InlineData("20000-30000\"", false)]
    public void Ports_are_two_high_ones(string ports, bool isGood) =>
        Assert.Equal(isGood, !MediaOptionsValidator.FindErrors(new() { UdpPorts = ports }).Any());

    [Theory]
    [InlineData("203.0.113.7", true)]
    [InlineData("127.9.9.1", true)]
    [InlineData("2001:db8::7", true)]
    [InlineData("127.0.0.1", false)] // Janus would take every other address instead.
    [InlineData("0.0.0.0", false)]
    [InlineData("7", false)]
    [InlineData("media.example.com", false)]
    public void An_address_is_one_that_media_can_reach(string address, bool isGood) =>
        Assert.Equal(isGood, !MediaOptionsValidator.FindErrors(new() { PublicAddress = address }).Any());

    [Fact]
    public void Each_fault_names_key_value_and_mend()
    {
        var faults = MediaOptionsValidator
            .FindErrors(
                new()
                {
                    Janus = "janus",
                    Sockets = "/run/janus",
                    IceServers = "turn:a.example.com, http://b",
                }
            )
            .ToList();

        Assert.Equal(
            [
                "Cluster:Media has both Janus (janus) and Sockets (/run/janus); a node has one media server. Remove one.",
                "Cluster:Media:Secret is empty; use the value that the Janus at Cluster:Media:Sockets has as api_secret, admin_secret and admin_key.",
                "Cluster:Media:IceServers has 'http://b'; use stun: or turn: and a host, for example turn:turn.example.com:3478.",
                "Cluster:Media:TurnSecret is empty; use the shared secret of the TURN servers in Cluster:Media:IceServers (coturn: static-auth-secret).",
            ],
            faults
        );
    }
}
