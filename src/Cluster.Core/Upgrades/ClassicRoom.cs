using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;
using Classic = ActorCluster.Upgrades.Wire;

namespace ActorCluster.Upgrades;

/// <summary>
/// Converts one room of the classic engine. Its events and state have the same format as this engine's. In addition,
/// each of its journal rows holds the reply that the client got, which includes the room's member count.
/// </summary>
/// <param name="rows">Builds the statements for the room's member rows.</param>
internal sealed class ClassicRoom(RoomRows rows) : IClassicEntity
{
    private const string StateSchema = "room.state.v1";
    private static readonly WireType Events = RoomWire.Types.Single(t => t.Type == typeof(StoredEvent));
    private static readonly WireType Snapshots = RoomWire.Types.Single(t => t.Type == typeof(RoomSnapshot));

    private readonly RoomMemory _memory = new(new ChatRoom());

    /// <summary>
    /// The member count in the classic engine's reply to the client, by the event's sequence number. It is collected
    /// only for the events that the initial snapshot covers, because those events are not replayed.
    /// </summary>
    private readonly Dictionary<long, int> _repliedMemberCounts = [];

    /// <summary>
    /// The snapshot from which the conversion starts if the oldest events were deleted. It is restored, and set to
    /// null, once the remaining events that it covers have been read.
    /// </summary>
    private (long Seq, RoomSnapshot Content)? _initialSnapshot;
    private long _lastUnixMs;
    private int? _lastRepliedMemberCount;
    private IReadOnlyList<RoomMember> _savedMembers = [];
    private long _messages;

    /// <summary>Creates the step that takes over all rooms that the classic engine left in a database.</summary>
    /// <param name="store">The database.</param>
    /// <param name="progress">Called with a progress text every few seconds.</param>
    /// <param name="log">The logger for the results.</param>
    /// <param name="time">The clock for the leases of the classic engine's nodes.</param>
    public static TakeOver CreateTakeOver(StoreAddress store, Action<string> progress, ILogger log, TimeProvider time)
    {
        var rows = new RoomRows(store);
        return new TakeOver(
            store,
            ChatRoomRegion.TypeName,
            () => new ClassicRoom(rows),
            ClassicNames.Convert,
            progress,
            log,
            time
        );
    }

    public void Begin(ClassicSnapshot snapshot)
    {
        if (snapshot.Schema != StateSchema)
            throw new InvalidDataException($"The state is '{snapshot.Schema}', which is not the state of a room.");
        var content = Classic.Snapshot.Parser.ParseFrom(snapshot.Payload);
        var state = (RoomSnapshot)Snapshots.Read(Snapshots.Manifests[0], content.State.ToByteArray());
        _initialSnapshot = (
            snapshot.Seq,
            state with
            {
                Clients =
                [
                    .. content
                        .Clients.OrderBy(c => c.LastUnixMs)
                        .Select(c => new ClientCommands(
                            new ClientId(new UInt128(c.IdHigh, c.IdLow)),
                            c.LowWater,
                            c.LastUnixMs,
                            [
                                .. c.Sequences.Zip(c.EntitySeqs, (sequence, seq) =>
                                    new ExecutedCommand(sequence, seq, state.Members.Count)
                                ),
                            ]
                        )),
                ],
            }
        );
    }

    public MigratedMessage Convert(ClassicRow row)
    {
        var reply = row.Result.Length > 0 ? Classic.RoomReply.Parser.ParseFrom(row.Result) : null;
        var stored = new EventRow(row.Kind, row.Payload).Decode() with
        {
            AtUnixMs = row.AtUnixMs,
            Command = new CommandId(new ClientId(row.Client), row.ClientSeq),
            Members = reply?.Members,
        };
        _lastRepliedMemberCount = reply?.Members;
        _lastUnixMs = Math.Max(_lastUnixMs, row.AtUnixMs);
        if (stored.Event is SaidEvent)
            _messages++;
        stored = stored with { Messages = _messages };
        if (_initialSnapshot is { } initial && row.Seq > initial.Seq)
            RestoreInitialSnapshot();
        if (_initialSnapshot is null)
        {
            _memory.Replay(stored, row.Seq);
            stored = stored with { Members = stored.Members ?? _memory.Members };
        }
        else if (reply is not null)
        {
            _repliedMemberCounts[row.Seq] = reply.Members;
        }
        return Encode(Events, stored);
    }

    public MigratedMessage Save()
    {
        if (_initialSnapshot is not null)
            RestoreInitialSnapshot();
        if (_lastRepliedMemberCount is { } replied && replied != _memory.Members)
            throw new InvalidDataException(
                $"Its events result in {_memory.Members} members, but its last reply to a client reported {replied}."
            );
        var snapshot = _memory.Save(_lastUnixMs) with { Messages = _messages };
        _savedMembers = snapshot.Members;
        return Encode(Snapshots, snapshot);
    }

    public IReadOnlyList<StoreStatement> RelatedStatements(string id) =>
        [.. _savedMembers.Select(m => rows.SetMember(id, new MemberChange(m.User, m.Since, m.Role)))];

    private static MigratedMessage Encode(WireType type, object message) =>
        new(type.ManifestOf(message), type.Write(message));

    private void RestoreInitialSnapshot()
    {
        var (seq, content) = _initialSnapshot!.Value;
        _memory.Restore(content with { Clients = [.. content.Clients.Select(WithRepliedCounts)] }, seq);
        _repliedMemberCounts.Clear();
        _initialSnapshot = null;
    }

    /// <summary>
    /// Returns a client's remembered commands, by which the room recognizes retries. Each command gets the member count
    /// from the classic engine's reply to it, if that reply is known.
    /// </summary>
    private ClientCommands WithRepliedCounts(ClientCommands client)
    {
        var commands = client.Commands.Select(command =>
            _repliedMemberCounts.TryGetValue(command.Seq, out var members) ? command with { Count = members } : command
        );
        return client with { Commands = [.. commands] };
    }
}
