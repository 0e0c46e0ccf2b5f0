using System.Buffers;
using System.IO.Pipelines;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Protocol;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.SignalR.Tests;

/// <summary>
/// A hub connection over a pipe. It reads only when the test asks, and its methods take no arguments or one string.
/// </summary>
internal sealed class FakeClient : IInvocationBinder, IDuplexPipe
{
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    private readonly Pipe _toClient = new();
    private readonly HubLifetimeManager<TestHub> _hub;

    public FakeClient(string id, string? user, IHubProtocol protocol, HubLifetimeManager<TestHub> hub)
    {
        _hub = hub;
        Connection = new HubConnectionContext(
            new DefaultConnectionContext(id, this, this),
            new(),
            NullLoggerFactory.Instance
        )
        {
            Protocol = protocol,
            UserIdentifier = user,
        };
    }

    public HubConnectionContext Connection { get; }

    public PipeReader Input { get; } = new Pipe().Reader;

    public PipeWriter Output => _toClient.Writer;

    public async Task<HubMessage> NextAsync()
    {
        while (true)
        {
            var buffer = (await _toClient.Reader.ReadAsync().AsTask().WaitAsync(Patience)).Buffer;
            var isWhole = Connection.Protocol.TryParseMessage(ref buffer, this, out var message);
            _toClient.Reader.AdvanceTo(buffer.Start, isWhole ? buffer.Start : buffer.End);
            if (isWhole)
                return message!;
        }
    }

    /// <summary>The texts that come before the method <c>End</c>.</summary>
    public async Task<List<string>> ReadAsync()
    {
        List<string> texts = [];
        while (Assert.IsType<InvocationMessage>(await NextAsync()) is { Target: not "End" } message)
            texts.Add((string)message.Arguments[0]!);
        return texts;
    }

    /// <summary>Parses the answer as the hub's dispatcher does.</summary>
    public async Task AnswerAsync(Func<string, CompletionMessage> answerTo)
    {
        var asked = Assert.IsType<InvocationMessage>(await NextAsync());
        var bytes = new ReadOnlySequence<byte>(Connection.Protocol.GetMessageBytes(answerTo(asked.InvocationId!)));
        Assert.True(Connection.Protocol.TryParseMessage(ref bytes, this, out var parsed));
        await _hub.SetConnectionResultAsync(Connection.ConnectionId, (CompletionMessage)parsed);
    }

    public Task DisconnectAsync() => _hub.OnDisconnectedAsync(Connection);

    public IReadOnlyList<Type> GetParameterTypes(string methodName) =>
        methodName is "End" or "Ask" ? [] : [typeof(string)];

    public Type GetReturnType(string invocationId) =>
        _hub.TryGetReturnType(invocationId, out var type) ? type : typeof(object);

    public Type GetStreamItemType(string streamId) => typeof(object);
}
