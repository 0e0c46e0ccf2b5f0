using System.Text.Json;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>The kind of room address that a command of the client protocol requires.</summary>
internal enum Addressee
{
    Nobody,
    RoomOrNobody,

    /// <summary>A chat room or a conference.</summary>
    Room,
    ChatRoom,
    Conference,
}

/// <summary>
/// Maps one <c>cmd</c> of the client protocol to a request. Commands that need the state of their connection use this
/// base class directly, and the session handles them by name.
/// </summary>
/// <param name="to">The kind of address that the command requires.</param>
/// <param name="lacks">
/// Describes the fields that a frame is missing, as text that completes "NAME needs ..."; returns null if none is
/// missing.
/// </param>
internal class CommandBinding(Addressee to, Func<ClientFrame.Command, string?>? lacks = null)
{
    public Addressee To { get; } = to;

    /// <summary>
    /// Returns a rejection if the address or a required field is missing; otherwise null. The dispatcher validates the
    /// values.
    /// </summary>
    public Rejection? Check(ClientFrame.Command frame)
    {
        var isConference = frame.Room is not null && ConferenceKey.Is(frame.Room);
        var error = To switch
        {
            Addressee.Conference when !isConference => $"{frame.Name} needs a conference.",
            Addressee.ChatRoom when isConference => $"There is no {frame.Name} in a conference.",
            Addressee.Room or Addressee.ChatRoom when frame.Room is null => $"{frame.Name} needs a room.",
            _ => lacks?.Invoke(frame) is { } missing ? $"{frame.Name} needs {missing}." : null,
        };
        return error is null ? null : new Rejection(Rejection.BadCommand, error);
    }
}

/// <summary>Binds a command that changes a room. Such a command is ordered, and takes effect at most once.</summary>
internal sealed class RoomBinding(
    Addressee to,
    Func<string, ClientFrame.Command, RoomCommand> command,
    Func<ClientFrame.Command, string?>? lacks = null
) : CommandBinding(to, lacks)
{
    public RoomCommand CommandOf(string user, ClientFrame.Command frame) => command(user, frame);
}

/// <summary>Binds an unordered request that a client can safely retry.</summary>
internal abstract class QueryBinding(Addressee to, Func<ClientFrame.Command, string?>? lacks)
    : CommandBinding(to, lacks)
{
    /// <summary>True if the reply may be large. A connection runs such queries one at a time.</summary>
    public bool IsPage { get; init; }

    public abstract Request RequestOf(string? room, ClientFrame.Command frame);

    /// <summary>Dispatches a request from <see cref="RequestOf"/>, and returns the encoded reply frame.</summary>
    public abstract Task<byte[]> AnswerAsync(Request request, QueryContext context);

    /// <summary>
    /// Dispatches a request from <see cref="RequestOf"/>, and returns a delegate that writes the reply's fields.
    /// </summary>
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

/// <summary>
/// The context of a query: the dispatcher that runs it, the caller, and the command that the caller sent.
/// </summary>
internal sealed record QueryContext(CommandDispatcher Dispatcher, Caller Caller, ClientFrame.Command Frame);
