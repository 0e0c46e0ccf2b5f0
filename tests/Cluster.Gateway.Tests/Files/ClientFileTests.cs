using System.Text;
using ActorCluster.Client;

namespace ActorCluster.Gateway.Tests;

/// <summary>Files by the .NET client.</summary>
public class ClientFileTests(SharedNode shared) : IClassFixture<SharedNode>
{
    private readonly string _room = $"{Guid.NewGuid():N}";
    private readonly string _ann = $"ann-{Guid.NewGuid():N}";

    [Fact]
    public async Task A_message_carries_files_that_others_open()
    {
        await using var ann = await ChatUser.ConnectAsync(_ann, shared.Url);
        await using var bob = await ChatUser.ConnectAsync($"bob-{_ann}", shared.Url);
        await ann.Client.JoinAsync(_room);
        await bob.Client.JoinAsync(_room);
        using var content = new MemoryStream(Encoding.UTF8.GetBytes("# Head\nthe plan")) { Position = 7 };
        var plan = await ann.Client.AttachAsync(_room, "/home/ann/plan.md", content);
        Assert.Equal(("plan.md", "application/octet-stream", 8), (plan.Name, plan.Type, plan.Bytes));
        Assert.True(content.CanRead);
        var first = await ann.Client.SayAsync(_room, "no file", default); // As in programs of before there were files.
        var seq = await ann.Client.SayAsync(_room, "", [plan], reply: first);
        await bob.UntilSeenAsync(_room, seq);
        var item = bob.ItemsOf(_room)[^1];
        Assert.Equal((first, plan), (item.Reply, item.Files.Single()));
        Assert.Empty(bob.ItemsOf(_room)[^2].Files);
        using var reader = new StreamReader(await bob.Client.OpenFileAsync(_room, item.Files[0].Id));
        Assert.Equal("the plan", await reader.ReadToEndAsync());
    }

    [Fact]
    public async Task A_refusal_says_which_it_is()
    {
        await using var ann = await ChatUser.ConnectAsync(_ann, shared.Url);
        await ann.Client.JoinAsync(_room);
        await RefusedAsync(ErrorCodes.FileEmpty, () => ann.Client.AttachAsync(_room, "a", Stream.Null));
        await RefusedAsync(ErrorCodes.FileTooLarge, () =>
            ann.Client.AttachAsync(_room, "a", new MemoryStream(new byte[25 * 1024 * 1024 + 1]))
        );
        await RefusedAsync(ErrorCodes.NoSuchFile, () => ann.Client.OpenFileAsync(_room, $"{Guid.NewGuid():N}"));
        await RefusedAsync(ErrorCodes.NoSuchFile, () =>
            ann.Client.SayAsync(_room, "", [new RoomFile($"{Guid.NewGuid():N}", "", "", 1)])
        );

        static async Task RefusedAsync(string code, Func<Task> act) =>
            Assert.Equal(code, (await Assert.ThrowsAsync<CommandRefusedException>(act)).Code);
    }

    [Fact]
    public async Task A_file_whose_node_leaves_while_it_is_sent_goes_to_the_next()
    {
        await using var first = await TestNode.StartAsync();
        await using var second = await TestNode.StartAsync(new Hosts.MemoryHost("node2", first.Cluster));
        await using var ann = await ChatUser.ConnectAsync(_ann, first.Url, second.Url);
        await ann.Client.JoinAsync(_room);
        using var content = new LeavingStream(new byte[2_000_000], first.StopAsync);
        var file = await ann.Client.AttachAsync(_room, "a", content);
        Assert.Equal((2_000_000, 1), (file.Bytes, first.Cluster.Files.Count));
        Assert.Equal("node2", ann.Client.Node);
        await ann.Client.SayAsync(_room, "", [file]);
    }

    /// <summary>Half-way through, something else happens first.</summary>
    private sealed class LeavingStream(byte[] content, Func<Task> leave) : MemoryStream(content)
    {
        private bool _hasLeft;

        public override async Task CopyToAsync(Stream destination, int bufferSize, CancellationToken cancellationToken)
        {
            if (!_hasLeft)
            {
                _hasLeft = true;
                await destination.WriteAsync(new byte[1_000_000], cancellationToken);
                await destination.FlushAsync(cancellationToken);
                await leave();
            }
            await base.CopyToAsync(destination, bufferSize, cancellationToken);
        }
    }
}
