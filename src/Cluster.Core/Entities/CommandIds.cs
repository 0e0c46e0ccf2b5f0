using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Security.Cryptography;

namespace ActorCluster.Entities;

/// <summary>Command ids for callers that have no connection, and so no numbers of their own. Thread-safe.</summary>
internal sealed class CommandIds
{
    // An entity remembers the last commands of each client, so one that has a single command under way is never forgotten too early.
    private readonly ConcurrentBag<CommandId> _idle = [];

    /// <summary>The id of an idempotency key, from its first 16 bytes.</summary>
    public static CommandId Of(ReadOnlySpan<byte> key) =>
        new(new ClientId(BinaryPrimitives.ReadUInt128BigEndian(key)), 1);

    public CommandId Next() =>
        _idle.TryTake(out var last)
            ? last with
            {
                Sequence = last.Sequence + 1,
            }
            : Of(RandomNumberGenerator.GetBytes(16));

    /// <summary>Lets the next command follow one that was answered. After a failure that one may still be on its way.</summary>
    public void Answered(CommandId id) => _idle.Add(id);
}
