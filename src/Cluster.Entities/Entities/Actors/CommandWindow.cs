namespace ActorCluster.Entities;

/// <summary>The result of looking up a command id in a <see cref="CommandWindow"/>.</summary>
internal enum CommandLookupResult
{
    /// <summary>The command is new, and is to be executed.</summary>
    Fresh,

    /// <summary>The command was executed before, and its reply is known.</summary>
    Retry,

    /// <summary>
    /// The command is older than the window. It may have been executed, so it is never executed again.
    /// </summary>
    TooOld,

    /// <summary>
    /// The command was not executed, but a later command of the same client was handled. Executing it would reverse
    /// their order.
    /// </summary>
    Overtaken,
}

/// <summary>An executed command.</summary>
/// <param name="Sequence">The client's number for the command.</param>
/// <param name="Seq">The sequence number of the command's event.</param>
/// <param name="Count">
/// A count that the reply contains, as of that event. For a room it is the number of members.
/// </param>
/// <param name="Fingerprint">
/// The fingerprint, which distinguishes a retry from another command with the same id; 0 if unknown.
/// </param>
internal readonly record struct ExecutedCommand(long Sequence, long Seq, int Count, uint Fingerprint = 0);

/// <summary>One client's part of a <see cref="CommandWindow"/>, as it is stored in snapshots.</summary>
/// <param name="Client">The client.</param>
/// <param name="LowWater">The highest command number that was dropped from the window; 0 if none was.</param>
/// <param name="LastUnixMs">When the client's last command was executed.</param>
/// <param name="Commands">The executed commands, ordered by number.</param>
internal sealed record ClientCommands(
    ClientId Client,
    long LowWater,
    long LastUnixMs,
    IReadOnlyList<ExecutedCommand> Commands
);

/// <summary>The commands that an entity has executed, by client. It makes retries idempotent.</summary>
/// <remarks>
/// Not thread-safe. It keeps 256 commands for each client. Above 65,536 commands in total, it drops the clients that
/// have been idle longest, unless they were active in the last 10 seconds. It also keeps the latest 4,096 clients that
/// have no executed command.
/// </remarks>
internal sealed class CommandWindow
{
    public const int PerClientMax = 256;
    public const int PerEntityMax = 65_536;

    /// <summary>
    /// A call without a reply is retried for some seconds, so commands younger than this are kept even above
    /// <see cref="PerEntityMax"/>.
    /// </summary>
    private const long RetriedWithinMs = 10_000;

    /// <summary>The maximum number of clients that are kept although none of their commands had an effect.</summary>
    public const int RejectedClientsMax = 4_096;

    /// <summary>How long a retry is recognized after the client's last command.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromHours(24);

    private readonly Dictionary<ClientId, Client> _clients = [];

    /// <summary>The clients that have executed commands, the longest idle first.</summary>
    private readonly LinkedList<Client> _byUse = new();

    /// <summary>
    /// The clients whose first command had no effect. Some of them have had a command executed since.
    /// </summary>
    private readonly Queue<ClientId> _rejectedOnly = new();

    /// <summary>
    /// The sequence numbers of events whose commands lose their fingerprints at the next snapshot. The removal is
    /// deferred, because finding a command by its event means searching all clients.
    /// </summary>
    private HashSet<long>? _withoutFingerprint;

    /// <summary>The number of clients in the window.</summary>
    public int Clients => _clients.Count;

    /// <summary>The number of executed commands in the window.</summary>
    public int Count { get; private set; }

    /// <summary>Returns the failure for a command that is older than the window.</summary>
    public static EntityFailure TooOld(CommandId id) =>
        new(
            CallFailure.TooOld,
            $"It is no longer known whether command {id.Sequence} was executed; it will not be executed now."
        );

    public CommandLookupResult Find(CommandId id, out ExecutedCommand executed)
    {
        executed = default;
        if (!_clients.TryGetValue(id.Client, out var client))
            return CommandLookupResult.Fresh;
        if (client.Find(id.Sequence) is { } found)
        {
            executed = WithoutForgottenFingerprint(found);
            return CommandLookupResult.Retry;
        }
        if (id.Sequence <= client.LowWater)
            return CommandLookupResult.TooOld;
        return id.Sequence < client.HandledUpTo ? CommandLookupResult.Overtaken : CommandLookupResult.Fresh;
    }

    /// <summary>
    /// Returns whether the client's command number <paramref name="sequence"/> was executed, was handled without an
    /// effect, was overtaken by a later command, or is older than the window.
    /// </summary>
    public bool HasHandled(ClientId id, long sequence) =>
        _clients.TryGetValue(id, out var client)
        && (sequence <= client.LowWater || sequence <= client.HandledUpTo || client.Find(sequence) is not null);

    /// <summary>
    /// Returns whether a command has arrived before its predecessor, whose number is <paramref name="after"/>.
    /// </summary>
    public bool IsEarly(CommandId id, long after) => after > 0 && !HasHandled(id.Client, after);

    /// <summary>
    /// Records that a command was handled without an effect. This only serves the ordering of commands, and is not
    /// stored in snapshots.
    /// </summary>
    public void RecordHandled(CommandId id)
    {
        if (_clients.TryGetValue(id.Client, out var client))
        {
            client.HandledUpTo = Math.Max(client.HandledUpTo, id.Sequence);
            return;
        }
        _clients[id.Client] = new Client(id.Client) { HandledUpTo = id.Sequence };
        _rejectedOnly.Enqueue(id.Client);
        // Evict the oldest such client if there are too many. Its next command then fails because the predecessor is
        // unknown, as it would after a failover.
        if (_rejectedOnly.Count <= RejectedClientsMax)
            return;
        var first = _rejectedOnly.Dequeue();
        if (_clients.GetValueOrDefault(first) is { Commands.Count: 0, LowWater: 0 })
            _clients.Remove(first);
    }

    public void RecordExecuted(CommandId id, long seq, int count, long atUnixMs, uint fingerprint = 0)
    {
        if (!_clients.TryGetValue(id.Client, out var client))
            client = _clients[id.Client] = new Client(id.Client);
        Count += client.Insert(new ExecutedCommand(id.Sequence, seq, count, fingerprint));
        client.HandledUpTo = Math.Max(client.HandledUpTo, id.Sequence);
        client.LastUnixMs = Math.Max(client.LastUnixMs, atUnixMs);
        if (client.ListNode.List is not null)
            _byUse.Remove(client.ListNode);
        _byUse.AddLast(client.ListNode);
        while (Count > PerEntityMax && atUnixMs - _byUse.First!.Value.LastUnixMs > RetriedWithinMs)
            ForgetLongestIdle();
    }

    /// <summary>
    /// Forgets the fingerprint of the command that caused event <paramref name="seq"/>. Otherwise a deleted text could
    /// be guessed from the fingerprint.
    /// </summary>
    public void ForgetFingerprint(long seq) => (_withoutFingerprint ??= []).Add(seq);

    /// <summary>
    /// Drops the commands whose events have a sequence number up to <paramref name="seq"/>, but keeps each client's
    /// last command. Trimming keeps the window below <see cref="PerEntityMax"/>, where the commands of busy clients
    /// would displace idle clients.
    /// </summary>
    public void TrimUpTo(long seq)
    {
        foreach (var client in _byUse)
        {
            var commands = client.Commands;
            var old = 0;
            while (old < commands.Count - 1 && commands[old].Seq <= seq)
                client.LowWater = commands[old++].Sequence;
            commands.RemoveRange(0, old);
            Count -= old;
        }
    }

    /// <summary>Drops the clients that have been idle for longer than <see cref="Retention"/>.</summary>
    public void Expire(long nowUnixMs)
    {
        while (_byUse.First is { } first && nowUnixMs - first.Value.LastUnixMs > Retention.TotalMilliseconds)
            ForgetLongestIdle();
    }

    /// <summary>Returns the content for a snapshot, the longest idle client first.</summary>
    public IReadOnlyList<ClientCommands> Save()
    {
        if (_withoutFingerprint is not null)
        {
            foreach (var commands in _byUse.Select(client => client.Commands))
                for (var i = 0; i < commands.Count; i++)
                    commands[i] = WithoutForgottenFingerprint(commands[i]);
            _withoutFingerprint = null;
        }
        return [.. _byUse.Select(c => new ClientCommands(c.Id, c.LowWater, c.LastUnixMs, [.. c.Commands]))];
    }

    /// <summary>Loads a snapshot's clients into an empty window.</summary>
    public void Restore(IEnumerable<ClientCommands> clients)
    {
        foreach (var saved in clients)
        {
            var client = _clients[saved.Client] = new Client(saved.Client)
            {
                LowWater = saved.LowWater,
                LastUnixMs = saved.LastUnixMs,
            };
            foreach (var command in saved.Commands)
            {
                Count += client.Insert(command);
                client.HandledUpTo = Math.Max(client.HandledUpTo, command.Sequence);
            }
            _byUse.AddLast(client.ListNode);
        }
    }

    private ExecutedCommand WithoutForgottenFingerprint(ExecutedCommand command) =>
        _withoutFingerprint?.Contains(command.Seq) == true ? command with { Fingerprint = 0 } : command;

    private void ForgetLongestIdle()
    {
        var client = _byUse.First!.Value;
        _byUse.RemoveFirst();
        Count -= client.Commands.Count;
        _clients.Remove(client.Id);
    }

    private sealed class Client
    {
        public Client(ClientId id)
        {
            Id = id;
            ListNode = new LinkedListNode<Client>(this);
        }

        public ClientId Id { get; }

        public LinkedListNode<Client> ListNode { get; }

        /// <summary>The highest command number that was dropped from the window.</summary>
        public long LowWater { get; set; }

        /// <summary>The highest command number that was handled, with or without an effect.</summary>
        public long HandledUpTo { get; set; }

        public long LastUnixMs { get; set; }

        /// <summary>The executed commands, ordered by number.</summary>
        public List<ExecutedCommand> Commands { get; } = [];

        public ExecutedCommand? Find(long sequence)
        {
            var index = IndexOf(sequence);
            return index >= 0 ? Commands[index] : null;
        }

        /// <summary>Adds a command, and returns by how many commands the window grew: 0 or 1.</summary>
        public int Insert(ExecutedCommand command)
        {
            var index = IndexOf(command.Sequence);
            if (index >= 0)
                return 0;
            Commands.Insert(~index, command);
            if (Commands.Count <= PerClientMax)
                return 1;
            LowWater = Math.Max(LowWater, Commands[0].Sequence);
            Commands.RemoveAt(0);
            return 0;
        }

        private int IndexOf(long sequence)
        {
            if (Commands.Count == 0 || sequence > Commands[^1].Sequence)
                return ~Commands.Count; // The usual case: the command is newer than all others.
            var low = 0;
            var high = Commands.Count - 1;
            while (low <= high)
            {
                var middle = (low + high) >>> 1;
                var order = Commands[middle].Sequence.CompareTo(sequence);
                if (order == 0)
                    return middle;
                if (order < 0)
                    low = middle + 1;
                else
                    high = middle - 1;
            }
            return ~low;
        }
    }
}
