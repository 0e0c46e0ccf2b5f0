using System.Text.Json;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>Which address a command of the client protocol takes.</summary>
internal enum Addressee
{
    Nobody,
    RoomOrNobody,

    /// <summary>A chat room or a conference.</summary>
    Room,
    ChatRoom,
    Conference,
}

/// <summary>Maps one <c>cmd</c> of the client protocol to a request. One without a subclass needs the state of its connection.</summary>
/// <param name="to">The address that it takes.</param>
/// <param name="lacks">Says which fields a frame lacks, to follow "NAME needs"; null if it has all.</param>
internal class CommandBinding(Addressee to, Func<ClientFrame.Command, string?>? lacks = null)
{
    public Addressee To { get; } = to;

    /// <summary>What is wrong with the frame's shape. The dispatcher validates the values.</summary>
    public Rejection? Check(ClientFrame.Command frame)
    {
        var isConference = frame.Room is not null && ConferenceKey.Is(frame.Room);
        var fault = To switch
        {
            Addressee.Conference when !isConference => $"{frame.Name} needs a conference.",
            Addressee.ChatRoom when isConference => $"There is no {frame.Name} in a conference.",
            Addressee.Room or Addressee.ChatRoom when frame.Room is null => $"{frame.Name} needs a room.",
            _ => lacks?.Invoke(frame) is { } missing ? $"{frame.Name} needs {missing}." : null,
        };
        return fault is null ? null : new Rejection(Rejection.BadCommand, fault);
    }
}

/// <summary>A command that changes a room. It is ordered, and takes effect at most once.</summary>
internal sealed class RoomBinding(
    Addressee to,
    Func<string, ClientFrame.Command, RoomCommand> command,
    Func<ClientFrame.Command, string?>? lacks = null
) : CommandBinding(to, lacks)
{
    public RoomCommand CommandOf(string user, ClientFrame.Command frame) => command(user, frame);
}

/// <summary>A request that a client may repeat without harm.</summary>
internal abstract class QueryBinding(Addressee to, Func<ClientFrame.Command, string?>? lacks)
    : CommandBinding(to, lacks)
{
    /// <summary>Its answer may be large, so a connection reads one at a time.</summary>
    public bool IsPage { get; init; }

    public abstract Request RequestOf(string? room, ClientFrame.Command frame);

    /// <summary>Dispatches what <see cref="RequestOf"/> gave, and returns the answer's frame.</summary>
    public abstract Task<byte[]> AnswerAsync(Request request, QueryContext context);

    /// <summary>Dispatches what <see cref="RequestOf"/> gave, and returns what writes the answer's fields.</summary>
    public abstract ValueTask<Result<Action<Utf8JsonWriter>>> FieldsAsync(Request request, QueryContext context);
}

/// <inheritdoc />
internal sealed class QueryBinding<T>(
    Addressee to,
    Func<string?, ClientFrame.Command, Request<T>> request,
    Action<Utf8JsonWriter, T, QueryContext>? write = null,
    Func<ClientFrame.Command, string?>? lacks = null
) : QueryBinding(to, lacks)
{
    public override Request RequestOf(string? room, ClientFrame.Command frame) => request(room, frame);

    public override async Task<byte[]> AnswerAsync(Request request, QueryContext context)
    {
        var (fields, rejection) = await FieldsAsync(request, context).ConfigureAwait(false);
        return rejection is null
            ? ServerFrames.Ok(context.Frame.Id, fields)
            : ServerFrames.Error(context.Frame.Id, rejection);
    }

    public override async ValueTask<Result<Action<Utf8JsonWriter>>> FieldsAsync(Request request, QueryContext context)
    {
        var (value, rejection) = await context
            .Dispatcher.DispatchAsync(context.Caller, (Request<T>)request)
            .ConfigureAwait(false);
        return rejection is null
            ? Result.Of<Action<Utf8JsonWriter>>(json => write?.Invoke(json, value, context))
            : rejection;
    }
}

/// <summary>Who asked, by which frame.</summary>
internal sealed record QueryContext(CommandDispatcher Dispatcher, Caller Caller, ClientFrame.Command Frame);
