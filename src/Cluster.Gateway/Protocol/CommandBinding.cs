using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;

namespace ActorCluster.Gateway;

/// <summary>The kind of room address that a command of the client protocol requires.</summary>
internal enum AddressRequirement
{
    None,
    OptionalRoom,

    /// <summary>A chat room or a conference.</summary>
    Room,
    ChatRoom,
    Conference,
}

/// <summary>Where a guest of a conference may send a command.</summary>
internal enum GuestAccess
{
    Never,
    InTheirConference,
    Always,
}

/// <summary>
/// The descriptor of one <c>cmd</c> of the client protocol. The WebSocket, the hub, the HTTP API and its OpenAPI
/// document all come from it. Commands that need the state of their connection use this base class directly, and the
/// session handles them by name.
/// </summary>
/// <remarks>
/// docs/reference/commands.md is generated from the comments of the descriptors. The summary is a command's effect, the
/// value its fields, and the result the fields of its <c>ok</c>.
/// </remarks>
/// <param name="name">The value of <c>cmd</c>.</param>
/// <param name="address">The kind of address that the command requires.</param>
/// <param name="describeMissing">
/// Describes the fields that a frame is missing, as text that completes "NAME needs ..."; returns null if none is
/// missing.
/// </param>
internal class CommandBinding(
    string name,
    AddressRequirement address,
    Func<ClientFrame.Command, string?>? describeMissing = null
)
{
    public string Name { get; } = name;

    public AddressRequirement Address { get; } = address;

    /// <summary>The fields that it reads besides its address; null if they are not checked for mistakes.</summary>
    public IReadOnlyList<Field>? Fields { get; init; }

    public string[] FieldNames => field ??= [.. Fields?.Select(one => one.Name) ?? []];

    public IReadOnlyList<Route> Routes { get; init; } = [];

    public GuestAccess ForGuests { get; init; }

    /// <summary>
    /// Returns the field whose accidental omission would be harmful, because the command would then clear a stored
    /// value, or act on the caller instead of another participant; null for none.
    /// </summary>
    public Func<ClientFrame.Command, string?>? Essential { get; init; }

    /// <summary>
    /// Gets a field that the command does not read, and whether it has a value other than the default. Returns the
    /// mistake if the client probably expects an effect, and otherwise null.
    /// </summary>
    public Func<ClientFrame.Command, string, bool, string?>? DescribeIgnored { get; init; }

    /// <summary>
    /// Returns a rejection if the address or a required field is missing; otherwise null. The dispatcher validates the
    /// values.
    /// </summary>
    public Rejection? Check(ClientFrame.Command frame)
    {
        var isConference = frame.Room is not null && ConferenceKey.Is(frame.Room);
        var error = Address switch
        {
            AddressRequirement.Conference when !isConference => $"{frame.Name} needs a conference.",
            AddressRequirement.ChatRoom when isConference => $"There is no {frame.Name} in a conference.",
            AddressRequirement.Room or AddressRequirement.ChatRoom when frame.Room is null =>
                $"{frame.Name} needs a room.",
            _ => (describeMissing is null ? MissingField(frame) : describeMissing(frame)) is { } missing
                ? $"{frame.Name} needs {missing}."
                : null,
        };
        return error is null ? null : new Rejection(Rejection.BadCommand, error);
    }

    private string? MissingField(ClientFrame.Command frame) =>
        Fields
            ?.FirstOrDefault(one =>
                one is { IsRequired: true, IsOwn: true } && frame.Values?.ContainsKey(one.Name) != true
            )
            ?.Name;
}

/// <summary>
/// Binds a command that changes a room. The room executes a connection's commands in the order in which the client sent
/// them, and each at most once.
/// </summary>
internal sealed class RoomBinding(
    string name,
    AddressRequirement address,
    Func<string, ClientFrame.Command, RoomCommand> command,
    Func<ClientFrame.Command, string?>? describeMissing = null
) : CommandBinding(name, address, describeMissing)
{
    public RoomCommand CreateCommand(string user, ClientFrame.Command frame) => command(user, frame);
}

/// <summary>
/// Binds a command that is not ordered with the connection's other commands, and that a client can safely retry. Most
/// such commands only read, but some change state, such as <c>read</c>, <c>status</c> and <c>append</c>.
/// </summary>
internal abstract class UnorderedBinding(
    string name,
    AddressRequirement address,
    Func<ClientFrame.Command, string?>? describeMissing
) : CommandBinding(name, address, describeMissing)
{
    /// <summary>True if the reply may be large. A connection runs such commands one at a time.</summary>
    public bool HasLargeReply { get; init; }

    public abstract Request CreateRequest(string? room, ClientFrame.Command frame);

    /// <summary>Dispatches a request from <see cref="CreateRequest"/>, and returns the encoded reply frame.</summary>
    public abstract Task<byte[]> ExecuteToFrameAsync(Request request, QueryContext context);

    /// <summary>
    /// Dispatches a request from <see cref="CreateRequest"/>, and returns a delegate that writes the reply's fields.
    /// </summary>
    public abstract ValueTask<Result<Action<Utf8JsonWriter>>> ExecuteToFieldsAsync(
        Request request,
        QueryContext context
    );
}

/// <inheritdoc />
internal sealed class UnorderedBinding<T>(
    string name,
    AddressRequirement address,
    Func<string?, ClientFrame.Command, Request<T>> request,
    Action<Utf8JsonWriter, T, QueryContext>? write = null,
    Func<ClientFrame.Command, string?>? describeMissing = null
) : UnorderedBinding(name, address, describeMissing)
{
    public override Request CreateRequest(string? room, ClientFrame.Command frame) => request(room, frame);

    public override async Task<byte[]> ExecuteToFrameAsync(Request request, QueryContext context)
    {
        var (fields, rejection) = await ExecuteToFieldsAsync(request, context).ConfigureAwait(false);
        return rejection is null
            ? ServerFrames.Ok(context.Frame.Id, fields)
            : ServerFrames.Error(context.Frame.Id, rejection);
    }

    public override async ValueTask<Result<Action<Utf8JsonWriter>>> ExecuteToFieldsAsync(
        Request request,
        QueryContext context
    )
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
/// The context of an unordered command: the dispatcher that runs it, the caller, and the command as the caller sent it.
/// </summary>
internal sealed record QueryContext(CommandDispatcher Dispatcher, Caller Caller, ClientFrame.Command Frame);
