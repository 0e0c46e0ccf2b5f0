using System.Reflection;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Commands;

public sealed class NotifyOrderTests(ITestOutputHelper output)
{
    [Fact]
    public async Task The_later_choice_holds_although_the_room_answers_the_earlier_one_last()
    {
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("one"))[0];
        await node.Rooms.JoinAsync("lobby", "ann");
        var host = DispatchProxy.Create<IChatHost, SlowOnce>();
        ((SlowOnce)host).Inner = node.Get<IChatHost>();
        var dispatcher = new CommandDispatcher(host);

        await Task.WhenAll(
            from level in new[] { NotifyLevel.None, NotifyLevel.All }
            select dispatcher.DispatchAsync(new Caller("ann"), new NotifyRequest("lobby", level, null)).AsTask()
        );

        Assert.Equal(NotifyLevel.All, Assert.Single(await node.Rooms.RoomsOfAsync("ann")).Notify);
    }

    /// <summary>Delays the first query for a membership.</summary>
    public class SlowOnce : DispatchProxy
    {
        private int _queries;

        internal IChatHost Inner { get; set; } = null!;

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            var result = targetMethod!.Invoke(Inner, args);
            return result is Task<MembershipStatus> status && _queries++ == 0 ? LateAsync(status) : result;
        }

        private static async Task<MembershipStatus> LateAsync(Task<MembershipStatus> status)
        {
            await Task.Delay(500);
            return await status;
        }
    }
}
