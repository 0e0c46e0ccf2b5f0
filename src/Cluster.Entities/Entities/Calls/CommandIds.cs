using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Entities;

/// <summary>
/// Issues command ids for callers that have no connection, and therefore do not number their commands. Thread-safe.
/// </summary>
internal sealed class CommandIds
{
    // An entity remembers only the latest commands of each client. Each client id here has at most one command in
    // flight, so that command is never forgotten too early.
    private readonly ConcurrentBag<CommandId> _idle = [];

    /// <summary>Derives a command id from the first 16 bytes of an idempotency key.</summary>
    public static CommandId Of(ReadOnlySpan<byte> key) =>
        new(new ClientId(BinaryPrimitives.ReadUInt128BigEndian(key)), 1);

    /// <summary>Derives a command id from a key that is unique only among those of one user.</summary>
    public static CommandId Of(string user, string key) =>
        Of(SHA256.HashData(Encoding.UTF8.GetBytes($"{user}\n{key}")));

    public CommandId Next() =>
        _idle.TryTake(out var last)
            ? last with
            {
                Sequence = last.Sequence + 1,
            }
            : Of(RandomNumberGenerator.GetBytes(16));

    /// <summary>
    /// Lets a later command reuse the client id of a command that got its reply. Do not call it after a failure,
    /// because the command may still be in flight.
    /// </summary>
    public void Release(CommandId id) => _idle.Add(id);
}
