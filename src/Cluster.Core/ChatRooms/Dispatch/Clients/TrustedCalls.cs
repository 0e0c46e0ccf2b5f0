using ActorCluster.ChatRooms;
using ActorCluster.Conferences;
using ActorCluster.Entities;

namespace ActorCluster.Commands;

/// <summary>
/// The in-process transport: dispatches the application's own calls, and turns rejections into replies or exceptions.
/// Thread-safe.
/// </summary>
internal sealed class TrustedCalls(IChatHost host, MessageFilters? filters = null, GuestLinks? guestLinks = null)
{
    private readonly CommandDispatcher _dispatcher = new(host) { Filters = filters, GuestLinks = guestLinks };
    private readonly CommandIds _ids = new();

    /// <summary>
    /// Returns the key of a chat room for the name that the application uses. A room that an upgrade has taken over
    /// may have a special key; see <see cref="IRoomHost.RenamedRooms"/>.
    /// </summary>
    /// <exception cref="ArgumentException">No room can have that name.</exception>
    public string KeyOf(string room) =>
        room is not null && host.RenamedRooms.TryGetValue(room, out var key) ? key : ChatNames.ValidateRoom(room!);

    /// <summary>Sends a command to a room and returns the room's reply, which may be a rejection.</summary>
    /// <param name="room">The room's key.</param>
    /// <param name="command">The command.</param>
    /// <param name="once">An idempotency key, which another process may use too; null for none.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <exception cref="ArgumentException">The command is invalid. This is thrown synchronously.</exception>
    /// <exception cref="ChatRoomException">No reply arrived.</exception>
    public Task<RoomReply> CommandAsync(string room, RoomCommand command, Guid? once, CancellationToken cancel)
    {
        var request = once is { } key
            ? new RoomRequest(room, WithKey(command), CommandIds.Of(key.ToByteArray(bigEndian: true)), After: 0)
            : new RoomRequest(room, command, _ids.Next());
        return ExecuteAsync(
            ThrowIfInvalid(new Caller(command.User), request),
            request,
            isIdGenerated: once is null,
            cancel
        );
    }

    /// <summary>
    /// Sends a request that is safe to retry. Pass false for <paramref name="isQuery"/> if it changes state, so that
    /// a failure reports that it may have taken effect.
    /// </summary>
    /// <exception cref="ArgumentException">The request is invalid. This is thrown synchronously.</exception>
    /// <exception cref="ChatRoomException">The request was rejected, or no reply arrived.</exception>
    public Task<T> SendAsync<T>(string user, Request<T> request, CancellationToken cancel, bool isQuery = true) =>
        DispatchAsync(ThrowIfInvalid(new Caller(user), request), request, isQuery, cancel);

    /// <summary>
    /// Sends a query whose result is limited to what the user may read. Returns null if the user is not a member of the
    /// room.
    /// </summary>
    public async Task<T?> ReadAsUserAsync<T>(string user, Request<T> request, CancellationToken cancel)
        where T : class
    {
        var caller = ThrowIfInvalid(new Caller(user) { ReadsAsUser = true }, request);
        var result = await RoomCalls
            .AwaitReplyAsync(_dispatcher.DispatchAsync(caller, request).AsTask(), isQuery: true, cancel)
            .ConfigureAwait(false);
        return result.Rejection?.Code == nameof(RoomRefusal.NotInRoom) ? null : ValueOrThrow(result);
    }

    /// <summary>Sends a query, and returns a rejection instead of throwing it.</summary>
    public Task<Result<T>> TrySendAsync<T>(string user, Request<T> request, CancellationToken cancel) =>
        RoomCalls.AwaitReplyAsync(_dispatcher.DispatchAsync(new Caller(user), request).AsTask(), isQuery: true, cancel);

    /// <summary>
    /// Lets the room tell a retry from another message with the same key. The end of a streamed message removes its
    /// fingerprint, so a later attempt to write one must count as a retry without that.
    /// </summary>
    private static RoomCommand WithKey(RoomCommand command) =>
        command with
        {
            FingerprintAsSent = command.FingerprintWithUser,
            HasIdempotencyKey = command is not SayCommand { IsStreamed: true },
        };

    private static Caller ThrowIfInvalid(Caller caller, Request request) =>
        request.Validate(caller) switch
        {
            null => caller,
            { IsOutOfRange: true } invalid => throw new ArgumentOutOfRangeException(invalid.Parameter, invalid.Message),
            var invalid => throw new ArgumentException(invalid.Message, invalid.Parameter),
        };

    private async Task<RoomReply> ExecuteAsync(
        Caller caller,
        RoomRequest request,
        bool isIdGenerated,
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
            var reply = result.Rejection is { } rejection ? ToReply(rejection) : result.Value;

            // The id was generated for this call, and is not the application's idempotency key. The room has replied,
            // so a later command may reuse the id's client part.
            if (isIdGenerated)
                _ids.Release(request.Id);

            // Reset ReadsFrom and Remark. They are internal, and must not make replies unequal in the application's
            // code.
            return reply is { ReadsFrom: 0, Remark: ReplyRemark.None }
                ? reply
                : reply with
                {
                    ReadsFrom = 0,
                    Remark = ReplyRemark.None,
                };
        }
        catch (CallFailedException failure) when (failure.Kind == CallFailure.IdUsed)
        {
            return new RoomReply(RoomRefusal.IdUsed, 0, 0);
        }
        catch (CallFailedException failure)
        {
            throw RoomCalls.ToPublicException(failure, isQuery: false);
        }
    }

    private async Task<T> DispatchAsync<T>(Caller caller, Request<T> request, bool isQuery, CancellationToken cancel) =>
        ValueOrThrow(
            await RoomCalls
                .AwaitReplyAsync(_dispatcher.DispatchAsync(caller, request).AsTask(), isQuery, cancel)
                .ConfigureAwait(false)
        );

    private static RoomReply ToReply(Rejection rejection) =>
        rejection.Code switch
        {
            nameof(RoomRefusal.Filtered) or MessageFilters.Failed => new RoomReply(RoomRefusal.Filtered, 0, 0)
            {
                Reason = rejection.Message,
            },
            var code when Enum.TryParse<RoomRefusal>(code, out var refusal) => new RoomReply(refusal, 0, 0),
            _ => throw ToException(rejection),
        };

    private static ChatRoomException ToException(Rejection rejection) =>
        new(rejection.Message, mayHaveTakenEffect: false, isTransient: rejection is { RetryAfterMs: not null });

    private static T ValueOrThrow<T>(Result<T> result) =>
        result.Rejection is { } rejection ? throw ToException(rejection) : result.Value;
}
