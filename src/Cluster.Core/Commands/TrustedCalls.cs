using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>The in-process transport: dispatches the application's own calls, and turns rejections into exceptions. Thread-safe.</summary>
internal sealed class TrustedCalls(IChatHost host)
{
    private readonly CommandDispatcher _dispatcher = new(host);

    // A room remembers the last commands of each client, so one that has a single command under way is never forgotten too early.
    private readonly ConcurrentBag<CommandId> _idle = [];

    /// <summary>The key of the chat room that the application names.</summary>
    /// <exception cref="ArgumentException">No room can have that name.</exception>
    public string KeyOf(string room) => room is not null && host.FormerNames.TryGetValue(room, out var now) ? now : ChatNames.Room(room!);

    /// <param name="room">The room's key.</param>
    /// <param name="command">What is asked.</param>
    /// <param name="once">An idempotency key, which another process may use too; null for none.</param>
    /// <param name="cancel">Stops the wait; the command may still take effect.</param>
    /// <exception cref="ArgumentException">The command is invalid; thrown at once.</exception>
    /// <exception cref="ChatRoomException">There was no answer.</exception>
    public Task<RoomReply> CommandAsync(string room, RoomCommand command, Guid? once, CancellationToken cancel)
    {
        var request = new RoomRequest(room, command, once is { } key ? new CommandId(ClientOf(key), 1) : NextId());
        return ExecuteAsync(Validated(new Caller(command.User), request), request, reusesId: once is null, cancel);
    }

    /// <summary>A request that may be repeated without harm.</summary>
    /// <exception cref="ArgumentException">It is invalid; thrown at once.</exception>
    /// <exception cref="ChatRoomException">There was no answer.</exception>
    public Task<T> SendAsync<T>(string user, Request<T> request, CancellationToken cancel, bool isQuestion = true) =>
        AwaitAsync(Validated(new Caller(user), request), request, isQuestion, cancel);

    /// <summary>The same for a caller that expects a rejection.</summary>
    public Task<Result<T>> TrySendAsync<T>(string user, Request<T> request, CancellationToken cancel) =>
        RoomCalls.Told(_dispatcher.DispatchAsync(new Caller(user), request).AsTask(), isQuestion: true, cancel);

    private static Caller Validated(Caller caller, Request request) => request.Validate(caller) switch
    {
        null => caller,
        { IsOutOfRange: true } invalid => throw new ArgumentOutOfRangeException(invalid.Parameter, invalid.Message),
        var invalid => throw new ArgumentException(invalid.Message, invalid.Parameter),
    };

    private static ClientId ClientOf(Guid key) => new(BinaryPrimitives.ReadUInt128BigEndian(key.ToByteArray(bigEndian: true)));

    private CommandId NextId() => _idle.TryTake(out var last)
        ? last with { Sequence = last.Sequence + 1 }
        : new CommandId(ClientOf(new Guid(RandomNumberGenerator.GetBytes(16))), 1);

    private async Task<RoomReply> ExecuteAsync(Caller caller, RoomRequest request, bool reusesId, CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        try
        {
            var reply = ValueOf(await _dispatcher.DispatchAsync(caller, request).AsTask().WaitAsync(cancel).ConfigureAwait(false));
            if (reusesId) _idle.Add(request.Id); // Not after a failure: that command may still be on its way.
            return reply.ReadsFrom == 0 ? reply : reply with { ReadsFrom = 0 };
        }
        catch (HostException failure)
        {
            throw RoomCalls.ForPrograms(failure, isQuestion: false);
        }
    }

    private async Task<T> AwaitAsync<T>(Caller caller, Request<T> request, bool isQuestion, CancellationToken cancel) =>
        ValueOf(await RoomCalls.Told(_dispatcher.DispatchAsync(caller, request).AsTask(), isQuestion, cancel).ConfigureAwait(false));

    private static T ValueOf<T>(Result<T> result) =>
        result.Rejection is { } rejection ? throw new ChatRoomException(rejection.Message, mayHaveTakenEffect: false, isTransient: true) : result.Value;
}
