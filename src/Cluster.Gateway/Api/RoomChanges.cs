using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Rooms;
using Google.Protobuf;

namespace ActorCluster.Gateway;

/// <summary>Sends rooms the commands of callers without a session, whose retries are known by an idempotency key. Thread-safe.</summary>
internal sealed class RoomChanges
{
    private const int KeyCharactersMax = 255;

    private readonly CommandIds _ids = new();

    /// <exception cref="ApiProblem">The command was rejected.</exception>
    public async Task<RoomReply> ExecuteAsync(
        UserCall call,
        string room,
        string address,
        RoomCommand command,
        string? key
    )
    {
        var request = key is null
            ? new RoomRequest(room, command, _ids.Next())
            : new RoomRequest(
                room,
                command with
                {
                    MarkAsSent = FingerprintOf(command),
                    HasKey = true,
                },
                IdOf(call.Caller.User, key),
                After: 0
            );
        var reply = await call.AskAsync(request).ConfigureAwait(false);
        if (key is null)
            _ids.Answered(request.Id);
        return reply.Refusal == RoomRefusal.None ? reply : throw new ApiProblem(Rejections.Of(reply, address));
    }

    /// <summary>Of all its fields, so that the room tells a retry from another request with the same key.</summary>
    private static uint FingerprintOf(RoomCommand command)
    {
        var codec = RoomCodecs.All.Of(command);
        return BinaryPrimitives.ReadUInt32BigEndian(
                SHA256.HashData([(byte)codec.Kind, .. codec.Write(command).ToByteArray()])
            ) | 1;
    }

    /// <summary>Each user has keys of their own. The HTTP header's standard puts the key in quotes, and most clients do not.</summary>
    private static CommandId IdOf(string user, string sent) =>
        sent.Trim().Trim('"') is { Length: > 0 and <= KeyCharactersMax } key
            ? CommandIds.Of(SHA256.HashData(Encoding.UTF8.GetBytes($"{user}\n{key}")))
            : throw ApiProblem.Invalid($"An idempotency key has 1 to {KeyCharactersMax} characters.");
}
