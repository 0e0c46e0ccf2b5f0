using ActorCluster.Presence;

namespace ActorCluster.Tests.Presence;

public sealed class PresenceBatchesTests
{
    [Fact]
    public void Messages_for_one_node_travel_together_unless_it_is_unknown_or_gone()
    {
        List<string> sent = [];
        var batches = new PresenceBatches(
            message => sent.Add($"region {((IPresenceMessage)message).Bucket}"),
            (node, batch) =>
                sent.Add($"{node} {string.Concat(((PresenceBatch)batch).Messages.Select(one => one.Bucket))}")
        );
        batches.HeardFrom("1", "new");
        batches.HeardFrom("2", "old");
        batches.HeardFrom("3", "old");
        batches.HeardFrom("3", "new");

        batches.Send("1234".Select(bucket => new PresenceWatch($"{bucket}", 0, ["ann"])), ["new"]);

        Assert.Equal(["new 13", "region 2", "region 4"], sent);
    }
}
