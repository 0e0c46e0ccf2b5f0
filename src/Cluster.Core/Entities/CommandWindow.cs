namespace ActorCluster.Entities;

/// <summary>What an entity knows of a command id.</summary>
internal enum CommandKnowledge
{
    /// <summary>Never seen: execute it.</summary>
    Fresh,

    /// <summary>It was executed, and its reply is known.</summary>
    Retry,

    /// <summary>It is older than the window. Whether it was executed is forgotten, so it never is.</summary>
    TooOld,

    /// <summary>It was not executed, but a later command of the client was handled. Executing it would reverse their order.</summary>
    Overtaken,
}

/// <summary>An executed command.</summary>
/// <param name="Sequence">The client's number for it.</param>
/// <param name="Seq">Of its event.</param>
/// <param name="Count">What the kind counted after it, for the reply.</param>
/// <param name="Mark">The fingerprint that tells another command with the same id from a retry; 0 if unknown.</param>
internal readonly record struct ExecutedCommand(long Sequence, long Seq, int Count, uint Mark = 0);

/// <summary>A client's part of a window, as snapshots keep it.</summary>
/// <param name="Client">The client.</param>
/// <param name="LowWater">Highest number that was dropped.</param>
/// <param name="LastUnixMs">When the last was executed.</param>
/// <param name="Commands">By number.</param>
internal sealed record ClientCommands(
    ClientId Client,
    long LowWater,
    long LastUnixMs,
    IReadOnlyList<ExecutedCommand> Commands
);

/// <summary>The commands that an entity has executed, by client. It makes retries idempotent.</summary>
/// <remarks>
/// Not thread-safe. It keeps 256 commands of a client and 65,536 in all, and then drops the longest idle client. Of clients without
/// an executed command it keeps the latest 4,096.
/// </remarks>
internal sealed class CommandWindow
{
    public const int PerClientMax = 256;
    public const int PerEntityMax = 65_536;

    /// <summary>An unanswered call is retried for some seconds, so younger commands are kept beyond the bound.</summary>
    private const long RetriedWithinMs = 10_000;
    public const int RejectedClientsMax = 4_096;

    /// <summary>How long a retry is recognized after the client's last command.</summary>
    public static readonly TimeSpan Retention = TimeSpan.FromHours(24);

    private readonly Dictionary<ClientId, Client> _clients = [];
    private readonly LinkedList<Client> _byUse = new(); // Those with commands, the longest idle first.
    private readonly Queue<ClientId> _rejectedOnly = new(); // Some have had a command executed since.

    /// <summary>
    /// Events whose commands lose their fingerprints with the next snapshot. Finding one by its event would search all clients.
    /// </summary>
    private HashSet<long>? _withoutFingerprint;

    /// <summary>Clients that something is remembered of.</summary>
    public int Clients => _clients.Count;

    /// <summary>Commands whose answer is known.</summary>
    public int Count { get; private set; }

    /// <summary>The failure of a command whose fate is forgotten.</summary>
    public static EntityFailure TooOld(CommandId id) =>
        new(HostFailure.TooOld, $"Whether command {id.Sequence} was executed is forgotten; it never will be now.");

    public CommandKnowledge Find(CommandId id, out ExecutedCommand executed)
    {
        executed = default;
        if (!_clients.TryGetValue(id.Client, out var client))
            return CommandKnowledge.Fresh;
        if (client.Find(id.Sequence) is { } found)
        {
            executed = AsRemembered(found);
            return CommandKnowledge.Retry;
        }
        return id.Sequence <= client.LowWater ? CommandKnowledge.TooOld
            : id.Sequence < client.HandledUpTo ? CommandKnowledge.Overtaken
            : CommandKnowledge.Fresh;
    }

    /// <summary>
    /// True when the client's command <paramref name="sequence"/> was executed, finally rejected, or is older than the window.
    /// </summary>
    public bool HasHandled(ClientId id, long sequence) =>
        _clients.TryGetValue(id, out var client)
        && (sequence <= client.LowWater || sequence <= client.HandledUpTo || client.Find(sequence) is not null);

    /// <summary>Whether a command would come before its predecessor.</summary>
    public bool IsEarly(CommandId id, long after) => after > 0 && !HasHandled(id.Client, after);

    /// <summary>
    /// Notes that a command was answered without an effect; remembered while the entity is in memory, for the order alone.
    /// </summary>
    public void NoteHandled(CommandId id)
    {
        if (_clients.TryGetValue(id.Client, out var client))
        {
            client.HandledUpTo = Math.Max(client.HandledUpTo, id.Sequence);
            return;
        }
        _clients[id.Client] = new Client(id.Client) { HandledUpTo = id.Sequence };
        _rejectedOnly.Enqueue(id.Client);
        // Its next command is told that its predecessor is unknown, as it would be after a failover.
        if (_rejectedOnly.Count <= RejectedClientsMax)
            return;
        var first = _rejectedOnly.Dequeue();
        if (_clients.GetValueOrDefault(first) is { Commands.Count: 0, LowWater: 0 })
            _clients.Remove(first);
    }

    public void NoteExecuted(CommandId id, long seq, int count, long atUnixMs, uint mark = 0)
    {
        if (!_clients.TryGetValue(id.Client, out var client))
            client = _clients[id.Client] = new Client(id.Client);
        Count += client.Insert(new ExecutedCommand(id.Sequence, seq, count, mark));
        client.HandledUpTo = Math.Max(client.HandledUpTo, id.Sequence);
        client.LastUnixMs = Math.Max(client.LastUnixMs, atUnixMs);
        if (client.Place.List is not null)
            _byUse.Remove(client.Place);
        _byUse.AddLast(client.Place);
        while (Count > PerEntityMax && atUnixMs - _byUse.First!.Value.LastUnixMs > RetriedWithinMs)
            ForgetLongestIdle();
    }

    /// <summary>Forgets the fingerprint of an event's command, from which a deleted text could be guessed.</summary>
    public void Unmark(long seq) => (_withoutFingerprint ??= []).Add(seq);

    /// <summary>Drops the commands up to an event, but for each client's last, so that busy clients do not displace idle ones.</summary>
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

    /// <summary>Drops clients that were silent for longer than the retention.</summary>
    public void Expire(long nowUnixMs)
    {
        while (_byUse.First is { } first && nowUnixMs - first.Value.LastUnixMs > Retention.TotalMilliseconds)
            ForgetLongestIdle();
    }

    /// <summary>For a snapshot, the longest idle first.</summary>
    public IReadOnlyList<ClientCommands> Save()
    {
        if (_withoutFingerprint is not null)
        {
            foreach (var commands in _byUse.Select(client => client.Commands))
                for (var i = 0; i < commands.Count; i++)
                    commands[i] = AsRemembered(commands[i]);
            _withoutFingerprint = null;
        }
        return [.. _byUse.Select(c => new ClientCommands(c.Id, c.LowWater, c.LastUnixMs, [.. c.Commands]))];
    }

    /// <summary>Takes a snapshot's clients into an empty window.</summary>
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
            _byUse.AddLast(client.Place);
        }
    }

    private ExecutedCommand AsRemembered(ExecutedCommand command) =>
        _withoutFingerprint?.Contains(command.Seq) == true ? command with { Mark = 0 } : command;

    private void ForgetLongestIdle()
    {
        var client = _byUse.First!.Value;
        _byUse.RemoveFirst();
        Count -= client.Commands.Count;
        _clients.Remove(client.Id);
    }

    private sealed class Client
    {
        public Client(ClientId id) => (Id, Place) = (id, new LinkedListNode<Client>(this));

        public ClientId Id { get; }

        public LinkedListNode<Client> Place { get; }

        /// <summary>Highest number that was dropped from the window.</summary>
        public long LowWater { get; set; }

        public long HandledUpTo { get; set; }

        public long LastUnixMs { get; set; }

        /// <summary>By number.</summary>
        public List<ExecutedCommand> Commands { get; } = [];

        public ExecutedCommand? Find(long sequence)
        {
            var at = IndexOf(sequence);
            return at >= 0 ? Commands[at] : null;
        }

        /// <summary>Returns by how much the window grew.</summary>
        public int Insert(ExecutedCommand command)
        {
            var at = IndexOf(command.Sequence);
            if (at >= 0)
                return 0;
            Commands.Insert(~at, command);
            if (Commands.Count <= PerClientMax)
                return 1;
            LowWater = Math.Max(LowWater, Commands[0].Sequence);
            Commands.RemoveAt(0);
            return 0;
        }

        private int IndexOf(long sequence)
        {
            if (Commands.Count == 0 || sequence > Commands[^1].Sequence)
                return ~Commands.Count; // The usual case: the next one.
            int low = 0,
                high = Commands.Count - 1;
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
