using System.Reflection;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Hosting;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

public sealed class DecoratorTests
{
    [Theory]
    [InlineData(typeof(ChatRoomClient))]
    [InlineData(typeof(DelegatingChatRooms))]
    public void No_member_is_left_to_its_default_body(Type type) =>
        Assert.DoesNotContain(type.GetInterfaceMap(typeof(IChatRooms)).TargetMethods, method =>
            method.IsPublic && method.DeclaringType != type
        );

    [Fact]
    public void The_base_class_passes_each_call_to_its_namesake_with_the_same_arguments()
    {
        var inner = DispatchProxy.Create<IChatRooms, Recorder>();
        var decorator = new Plain(inner);

        Assert.All(typeof(IChatRooms).GetMethods(), member =>
        {
            object?[] arguments = [.. member.GetParameters().Select(Distinct)];
            member.Invoke(decorator, arguments);
            Assert.Equal(member, ((Recorder)inner).Member);
            Assert.Equal(arguments, ((Recorder)inner).Arguments);
        });
    }

    [Fact]
    public async Task Decorators_are_called_from_the_last_to_the_first_and_reach_the_rooms()
    {
        using var folder = new TempFolder();
        var builder = TestApp.Builder(folder);
        builder
            .Services.AddSingleton(new Signature(" (bot)"))
            .DecorateChatRooms<Signed>()
            .DecorateChatRooms<Plain>()
            .DecorateChatRooms<Loud>();
        var app = builder.Build();
        await TestApp.RunAsync(app, async () =>
        {
            var rooms = app.Services.GetRequiredService<IChatRooms>();

            await rooms.JoinAsync("lobby", "ann");
            await rooms.SayAsync("lobby", "ann", "said");
            await rooms.SendAsync("lobby", "ann", new ChatMessage("sent"));

            Assert.Equal(
                ["SAID (bot)", "sent"],
                (await rooms.HistoryBeforeAsync("lobby", limit: 2)).Select(entry => entry.Text)
            );
        });
    }

    /// <summary>A value that is neither the default, nor that of another parameter.</summary>
    private static object? Distinct(ParameterInfo parameter) =>
        (Nullable.GetUnderlyingType(parameter.ParameterType) ?? parameter.ParameterType) switch
        {
            var type when type == typeof(string) => parameter.Name,
            var type when type == typeof(int) => parameter.Position + 7,
            var type when type == typeof(long) => parameter.Position + 7L,
            var type when type == typeof(bool) => true,
            var type when type == typeof(Guid) => Guid.NewGuid(),
            var type when type == typeof(RoomAct) => RoomAct.Invite,
            var type when type == typeof(JsonElement) => JsonElement.Parse("7"),
            var type when type == typeof(ReadOnlyMemory<byte>) => new ReadOnlyMemory<byte>([7]),
            var type when type == typeof(Stream) => new MemoryStream([7]),
            var type when type == typeof(IAsyncEnumerable<string>) => AsyncEnumerable.Repeat("7", 1),
            var type when type == typeof(CancellationToken) => new CancellationToken(canceled: true),
            var type => System.Runtime.CompilerServices.RuntimeHelpers.GetUninitializedObject(type),
        };

    public class Recorder : DispatchProxy
    {
        public MethodInfo? Member { get; private set; }

        public object?[]? Arguments { get; private set; }

        protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
        {
            Member = targetMethod;
            Arguments = args;
            return null;
        }
    }

    private sealed record Signature(string Text);

    private sealed class Plain(IChatRooms inner) : DelegatingChatRooms(inner);

    private sealed class Signed(IChatRooms inner, Signature signature) : DelegatingChatRooms(inner)
    {
        public override Task<RoomReply> SayAsync(
            string room,
            string user,
            string text,
            Guid? once = null,
            CancellationToken cancel = default
        ) => base.SayAsync(room, user, text + signature.Text, once, cancel);
    }

    private sealed class Loud(IChatRooms inner) : DelegatingChatRooms(inner)
    {
        public override Task<RoomReply> SayAsync(
            string room,
            string user,
            string text,
            Guid? once = null,
            CancellationToken cancel = default
        ) => base.SayAsync(room, user, text.ToUpperInvariant(), once, cancel);
    }
}
