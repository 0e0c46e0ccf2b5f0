using System.Text.Json.Nodes;
using System.Threading.Channels;

namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>One way for one user to reach the node.</summary>
internal interface ITransport
{
    Task<Answer> SendAsync(Call call);
}

/// <summary>An answer, with the fields of the client protocol.</summary>
/// <param name="Code"><see cref="Outcome.Accepted"/>, or the code of the rejection.</param>
/// <param name="Body">All that came.</param>
/// <param name="Stream">The stream that <c>listen</c> has opened.</param>
internal sealed record Answer(string Code, JsonObject Body, Inbox? Stream = null)
{
    public bool IsAccepted => Code == Outcome.Accepted;
}

/// <summary>Something that a stream brings.</summary>
/// <param name="Name">
/// <c>item</c>, <c>typing</c>, <c>ready</c>, <c>skip</c>, <c>rewind</c>, <c>left</c> or <see cref="Closed"/>.
/// </param>
/// <param name="Data">The item, or the frame.</param>
internal sealed record Signal(string Name, JsonObject Data)
{
    public const string Closed = "closed";

    public override string ToString() => $"{Name} {Data.ToJsonString()}";
}

/// <summary>What the stream of one room has brought, and nobody has checked yet. Thread-safe.</summary>
internal sealed class Inbox
{
    private readonly Channel<Signal> _signals = Channel.CreateUnbounded<Signal>();

    /// <summary>Ends the stream alone; null where only the end of its connection does.</summary>
    public Func<Task>? Cancel { get; init; }

    public void Add(string name, JsonObject? data = null) => _signals.Writer.TryWrite(new Signal(name, data ?? []));

    public Signal? Peek() => _signals.Reader.TryPeek(out var signal) ? signal : null;

    public Signal? Take() => _signals.Reader.TryRead(out var signal) ? signal : null;

    /// <summary>Null if nothing comes in time.</summary>
    public async Task<Signal?> NextAsync(TimeSpan? within = null)
    {
        using var limit = new CancellationTokenSource(within ?? ModelRun.Patience);
        try
        {
            return await _signals.Reader.ReadAsync(limit.Token);
        }
        catch (OperationCanceledException)
        {
            return null;
        }
    }
}
