using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Membership;

namespace ActorCluster.Tests.Hosting;

public sealed class DutyOptionsTests
{
    [Theory]
    [InlineData("Schedules:x:Cron=0 0 0 30 2 ?", "which never occurs")]
    [InlineData("Schedules:x:Cron=nightly", "which cannot be read")]
    [InlineData("Schedules:x:Cron=0 0 7 ? * MONDAY", "MONDAY")]
    [InlineData("Schedules:x:Cron=0 0 7 * * 0", "give weekdays by name")]
    [InlineData("Schedules:x:Zone=Mars/Base", "does not know")]
    [InlineData("Hooks:NodeStart=/bin/echo a; rm b", "give the full path of a program as Cluster:Hooks:NodeStart:0")]
    [InlineData("Hooks:NodeStop:1=a", "without a gap")]
    [InlineData("Checkers:x:Disk=/|Checkers:x:Store=true", "has 2 of")]
    [InlineData("Checkers:x:Does=reboot", "Tell or Drain or Leave")]
    [InlineData("Notify:Mail:To=a@example.com\r\nBcc: b@example.com", "give addresses")]
    [InlineData("Notify:Mail:Events=all", "give one or more of")]
    [InlineData("Notify:Webhook:Url=file:///tmp/x", "give an http or https URL")]
    [InlineData("Secret=0123456789abcdef|Notify:Webhook:Secret=0123456789abcdef", "is the cluster's secret")]
    [InlineData(
        "Node:DisableLan=true|Media:Janus=janus|Media:PublicAddress=192.168.0.7",
        "would announce a LAN address"
    )]
    public void What_cannot_be_is_refused_at_start(string settings, string why)
    {
        var options = new ClusterOptions();
        var unread = ClusterOptionsBinder.Bind(
            options,
            settings.Split('|').Select(s => s.Split('=')).Select(s => KeyValuePair.Create($"Cluster:{s[0]}", s[1]))
        );
        Assert.Contains(unread.Concat(ClusterOptionsValidator.Validate(options)), fault =>
            fault.Contains(why, StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData("http://192.168.0.7:8080", false)]
    [InlineData("http://[fd00::7]", false)]
    [InlineData("http://cam2.local", false)]
    [InlineData("https://cam2.example.com", true)]
    public void A_node_without_LAN_announces_no_such_address(string url, bool isAnnounced) =>
        Assert.Equal(
            isAnnounced ? url : "",
            new Incarnation
            {
                Id = 1,
                Name = "a",
                Address = "",
                Uid = 1,
            }
                .With(new ClusterOptions { Node = { Clients = url, DisableLan = true } }.ForRuntime(), [])
                .Url
        );
}
