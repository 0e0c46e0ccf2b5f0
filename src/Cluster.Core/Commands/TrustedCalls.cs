using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>The in-process transport: dispatches the application's own calls, and turns rejections into exceptions. Thread-safe.</summary>
internal sealed class TrustedCalls(IChatHost host, MessageFilters? filters = null, GuestLinks? guestLinks = null)
{
    private readonly CommandDispatcher _dispatcher = new(host) { Filters = filters, GuestLinks = guestLinks };
    private readonly CommandIds _ids = new();

    /// <summary>The key of the chat room that the application names.</summary>
    /// <exception cref="ArgumentException">No room can have that name.</exception>
    public string KeyOf(string room) =>
        room is not null && host.FormerNames.TryGetValue(room, out var now) ? now : ChatNames.Room(room!);

    /// <param name="room">The room's key.</param>
    /// <param name="command">What is asked.</param>
    /// <param name="once">An idempotency key, which another process may use too; null for none.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <exception cref="ArgumentException">The command is invalid; thrown at once.</exception>
    /// <exception cref="ChatRoomException">There was no answer.</exception>
    public Task<RoomReply> CommandAsync(string room, RoomCommand command, Guid? once, CancellationToken cancel)
    {
        var request = new RoomRequest(
            room,
            command,
            once is { } key ? CommandIds.Of(key.ToByteArray(bigEndian: true)) : _ids.Next()
        );
        return ExecuteAsync(Validated(new Caller(command.User), request), request, reusesId: once is null, cancel);
    }

    /// <summary>A request that may be repeated without harm.</summary>
    /// <exception cref="ArgumentException">It is invalid; thrown at once.</exception>
    /// <exception cref="ChatRoomException">There was no answer.</exception>
    public Task<T> SendAsync<T>(string user, Request<T> request, CancellationToken cancel, bool isQuestion = true) =>
        AwaitAsync(Validated(new Caller(user), request), request, isQuestion, cancel);

    /// <summary>A question whose answer has only what the user may read; null if the user is no member of its room.</summary>
    public async Task<T?> ReadAsUserAsync<T>(string user, Request<T> request, CancellationToken cancel)
        where T : class
    {
        var caller = Validated(new Caller(user) { ReadsAsUser = true }, request);
        var result = await RoomCalls
            .Told(_dispatcher.DispatchAsync(caller, request).AsTask(), isQuestion: true, cancel)
            .ConfigureAwait(false);
        return result.Rejection?.Code == nameof(RoomRefusal.NotInRoom) ? null : ValueOf(result);
    }

    /// <summary>The same for a caller that expects a rejection.</summary>
    public Task<Result<T>> TrySendAsync<T>(string user, Request<T> request, CancellationToken cancel) =>
        RoomCalls.Told(_dispatcher.DispatchAsync(new Caller(user), request).AsTask(), isQuestion: true, cancel);

    private static Caller Validated(Caller caller, Request request) =>
        request.Validate(caller) switch
        {
            null => caller,
            { IsOutOfRange: true } invalid => throw new ArgumentOutOfRangeException(invalid.Parameter, invalid.Message),
            var invalid => throw new ArgumentException(invalid.Message, invalid.Parameter),
        };

    private async Task<RoomReply> ExecuteAsync(
        Caller caller,
        RoomRequest request,
        bool reusesId,
        CancellationToken cancel
    )
    {
        cancel.ThrowIfCancellationRequested();
        try
        {
            var result = await _dispatcher
                .DispatchAsync(caller, request)
                .AsTask()
                .WaitAsync(cancel)
                .ConfigureAwait(false);
            var reply = result.Rejection is { } rejection ? ReplyOf(rejection) : result.Value;
            if (reusesId)
                _ids.Answered(request.Id);
            return reply is { ReadsFrom: 0, Remark: ReplyRemark.None }
                ? reply
                : reply with
                {
                    ReadsFrom = 0,
                    Remark = ReplyRemark.None,
                };
        }
        catch (HostException failure)
        {
            throw RoomCalls.ForPrograms(failure, isQuestion: false);
        }
    }

    private async Task<T> AwaitAsync<T>(Caller caller, Request<T> request, bool isQuestion, CancellationToken cancel) =>
        ValueOf(
            await RoomCalls
                .Told(_dispatcher.DispatchAsync(caller, request).AsTask(), isQuestion, cancel)
                .ConfigureAwait(false)
        );

    private static RoomReply ReplyOf(Rejection rejection) =>
        rejection.Code switch
        {
            nameof(RoomRefusal.Filtered) or MessageFilters.Failed => new RoomReply(RoomRefusal.Filtered, 0, 0)
            {
                Reason = rejection.Message,
            },
            var code when Enum.TryParse<RoomRefusal>(code, out var refusal) => new RoomReply(refusal, 0, 0),
            _ => throw FailureOf(rejection),
        };

    private static ChatRoomException FailureOf(Rejection rejection) =>
        new(
            rejection.Message,
            mayHaveTakenEffect: false,
            isTransient: rejection is { RetryAfterMs: not null } or { Code: RoomRequest.NotSupported }
        );

    private static T ValueOf<T>(Result<T> result) =>
        result.Rejection is { } rejection ? throw FailureOf(rejection) : result.Value;
}
