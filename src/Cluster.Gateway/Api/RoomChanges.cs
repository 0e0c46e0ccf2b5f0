using System.Buffers.Binary;
using System.Security.Cryptography;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using Google.Protobuf;

namespace ActorCluster.Gateway;

/// <summary>
/// Sends room commands for callers without a WebSocket session: the HTTP API and the SignalR hub. If a caller supplies
/// an idempotency key, the room recognizes a retry of the command. Thread-safe.
/// </summary>
internal sealed class RoomChanges
{
    /// <summary>The maximum length of an idempotency key, in UTF-16 code units.</summary>
    private const int KeyCharactersMax = 255;

    private readonly CommandIds _ids = new();

    /// <summary>Sends a command to a room, and returns the room's reply.</summary>
    /// <param name="call">The user's call.</param>
    /// <param name="room">The room's key.</param>
    /// <param name="address">The room as the client names it, for error messages.</param>
    /// <param name="command">The command.</param>
    /// <param name="idempotencyKey">The caller's idempotency key; null if none was given.</param>
    /// <exception cref="ApiProblem">The command was rejected.</exception>
    public async Task<RoomReply> ExecuteAsync(
        UserCall call,
        string room,
        string address,
        RoomCommand command,
        string? idempotencyKey
    )
    {
        var request = idempotencyKey is null
            ? new RoomRequest(room, command, _ids.Next())
            : new RoomRequest(
                room,
                command with
                {
                    FingerprintAsSent = FingerprintOf(command),
                    HasIdempotencyKey = true,
                },
                IdOf(call.Caller.User, idempotencyKey),
                After: 0
            );
        var reply = await call.DispatchAsync(request).ConfigureAwait(false);
        if (idempotencyKey is null)
            _ids.Release(request.Id);
        return reply.Refusal == RoomRefusal.None ? reply : throw new ApiProblem(Rejections.Of(reply, address));
    }

    /// <summary>
    /// Hashes all fields of a command, so that the room can tell a retry from a different request with the same
    /// idempotency key. The result is never 0.
    /// </summary>
    private static uint FingerprintOf(RoomCommand command)
    {
        var codec = RoomCodecs.All.Of(command);
        return BinaryPrimitives.ReadUInt32BigEndian(
                SHA256.HashData([(byte)codec.Kind, .. codec.Write(command).ToByteArray()])
            ) | 1;
    }

    /// <summary>
    /// Derives the command id from the user and the idempotency key, so each user has their own keys. Surrounding
    /// quotes are removed, because the specification of the <c>Idempotency-Key</c> header requires them, but most
    /// clients omit them.
    /// </summary>
    private static CommandId IdOf(string user, string sent) =>
        sent.Trim().Trim('"') is { Length: > 0 and <= KeyCharactersMax } key
            ? CommandIds.Of(user, key)
            : throw ApiProblem.Invalid($"An idempotency key must have 1 to {KeyCharactersMax} characters.");
}
