using ActorCluster.Media;

namespace ActorCluster.Tests.Media;

public sealed class CandidatesTests
{
    [Theory]
    [InlineData(
        "candidate:1 1 udp 2113937151 192.0.2.1 50000 typ host generation 0 ufrag a+b network-cost 999",
        "candidate:1 1 udp 2113937151 192.0.2.1 50000 typ host"
    )]
    [InlineData("candidate:1 1 UDP 5 10.0.0.7 1024 typ host", "candidate:1 1 udp 5 10.0.0.7 1024 typ host")]
    [InlineData(
        "candidate:842163049 1 udp 1677729535 203.0.113.9 50000 typ srflx raddr 192.168.1.4 rport 50000",
        "candidate:842163049 1 udp 1677729535 203.0.113.9 50000 typ srflx raddr 0.0.0.0 rport 9"
    )]
    [InlineData(
        "candidate:1 1 udp 5 2001:db8::1 50000 typ relay raddr :: rport 9",
        "candidate:1 1 udp 5 2001:db8::1 50000 typ relay raddr :: rport 9"
    )]
    [InlineData("candidate:1 1 udp 5 ::ffff:192.0.2.1 50000 typ host", "candidate:1 1 udp 5 192.0.2.1 50000 typ host")]
    public void What_can_be_reached_is_said_in_words_of_our_own(string candidate, string rewritten) =>
        Assert.Equal(rewritten, new CandidateFilter(allowsLoopback: false).Accept(candidate));

    [Theory]
    [InlineData("candidate:1 1 udp 5 127.0.0.1 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 127.9.9.1 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 0x7f.1 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 ::1 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 ::ffff:127.0.0.1 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 169.254.169.254 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 fe80::1%eth0 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 0.0.0.0 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 224.0.0.1 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 255.255.255.255 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 ff02::1 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 :: 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 192.0.2.1 1023 typ host")]
    [InlineData("candidate:1 1 udp 5 192.0.2.1 65536 typ host")]
    [InlineData("candidate:1 1 udp 5 192.0.2.1 +50000 typ host")]
    [InlineData("candidate:1 1 tcp 5 192.0.2.1 50000 typ host tcptype active")]
    [InlineData("candidate:1 2 udp 5 192.0.2.1 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 db.internal 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 2f4a1c5e-0b57.local 50000 typ host")]
    [InlineData("candidate:1 1 udp 5 192.0.2.1 50000 typ host\"")]
    [InlineData("candidate:a\tb 1 udp 5 192.0.2.1 50000 typ host")]
    [InlineData("candidate: 1 udp 5 192.0.2.1 50000 typ host")]
    [InlineData("a=candidate:1 1 udp 5 192.0.2.1 50000 typ host")]
    [InlineData("candidate:1")]
    [InlineData("")]
    public void What_the_server_has_no_business_with_is_left_out(string candidate) =>
        Assert.Null(new CandidateFilter(allowsLoopback: false).Accept(candidate));

    [Fact]
    public void Loopback_is_taken_where_the_server_is_there_too() =>
        Assert.Equal(
            "candidate:1 1 udp 5 127.9.9.1 50000 typ host",
            new CandidateFilter(allowsLoopback: true).Accept("candidate:1 1 udp 5 127.9.9.1 50000 typ host")
        );

    [Fact]
    public void A_person_may_name_twenty_and_each_as_often_as_he_likes()
    {
        var candidates = new CandidateFilter(allowsLoopback: false);
        var taken = Enumerable
            .Range(0, 40)
            .Select(i => candidates.Accept($"candidate:1 1 udp 5 192.0.2.1 {50000 + i} typ host"))
            .ToList();

        Assert.Equal(20, taken.Count(t => t is not null));
        Assert.NotNull(candidates.Accept("candidate:1 1 udp 5 192.0.2.1 50019 typ host"));
        Assert.Null(candidates.Accept("candidate:1 1 udp 5 192.0.2.1 50020 typ host"));
    }
}
