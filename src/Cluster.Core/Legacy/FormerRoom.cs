using ActorCluster.Chat;
using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;
using Former = ActorCluster.Legacy.Wire;

namespace ActorCluster.Legacy;

/// <summary>A room of the former engine. Its events and state have the shape of ours; what its clients were answered stands beside the events.</summary>
/// <param name="rows">Writes who is in it.</param>
internal sealed class FormerRoom(RoomRows rows) : IFormerEntity
{
    private const string StateSchema = "room.state.v1";
    private static readonly WireType Events = RoomWire.Types.Single(t => t.Type == typeof(StoredEvent));
    private static readonly WireType Snapshots = RoomWire.Types.Single(t => t.Type == typeof(RoomSnapshot));

    private readonly RoomMemory _memory = new(new ChatRoom());
    private readonly Dictionary<long, int> _answered = []; // Members after those events whose commands the snapshot knows.
    private (long Seq, RoomSnapshot Content)? _begin;
    private long _lastUnixMs;
    private int? _members;
    private IReadOnlyList<RoomMember> _saved = [];
    private long _messages;

    /// <summary>Takes over all rooms that the former engine left in a store.</summary>
    /// <param name="store">Which.</param>
    /// <param name="progress">Told how far it is, every few seconds.</param>
    /// <param name="log">For what was done.</param>
    /// <param name="time">By which former nodes are watched.</param>
    public static TakeOver All(StoreAddress store, Action<string> progress, ILogger log, TimeProvider time)
    {
        var rows = new RoomRows(store);
        return new TakeOver(
            store,
            ChatRoomRegion.TypeName,
            () => new FormerRoom(rows),
            ChatNames.Former,
            progress,
            log,
            time
        );
    }

    public void Begin(FormerSnapshot snapshot)
    {
        if (snapshot.Schema != StateSchema)
            throw new InvalidDataException($"The state is '{snapshot.Schema}', which is no room's.");
        var content = Former.Snapshot.Parser.ParseFrom(snapshot.Payload);
        var state = (RoomSnapshot)Snapshots.Read(Snapshots.Manifests[0], content.State.ToByteArray());
        _begin = (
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

    public KeptMessage Take(FormerRow row)
    {
        var answer = row.Result.Length > 0 ? Former.RoomReply.Parser.ParseFrom(row.Result) : null;
        var stored = RoomWire.ReadEvent(row.Kind, row.Payload) with
        {
            AtUnixMs = row.AtUnixMs,
            Command = new CommandId(new ClientId(row.Client), row.ClientSeq),
            Members = answer?.Members,
        };
        (_members, _lastUnixMs) = (answer?.Members, Math.Max(_lastUnixMs, row.AtUnixMs));
        if (stored.Event is SaidEvent)
            _messages++;
        stored = stored with { Messages = _messages };
        if (_begin is { } begin && row.Seq > begin.Seq)
            Restore();
        if (_begin is null)
        {
            _memory.Replay(stored, row.Seq);
            stored = stored with { Members = stored.Members ?? _memory.Members };
        }
        else if (answer is not null)
        {
            _answered[row.Seq] = answer.Members;
        }
        return Write(Events, stored);
    }

    public KeptMessage Save()
    {
        if (_begin is not null)
            Restore();
        if (_members is { } told && told != _memory.Members)
            throw new InvalidDataException(
                $"Its events make {_memory.Members} members, and its last client was told of {told}."
            );
        var snapshot = _memory.Save(_lastUnixMs) with { Messages = _messages };
        _saved = snapshot.Members;
        return Write(Snapshots, snapshot);
    }

    public IReadOnlyList<StoreStatement> Beside(string id) =>
        [.. _saved.Select(m => rows.Member(id, new MemberChange(m.User, m.Since, m.Role)))];

    private static KeptMessage Write(WireType type, object message) =>
        new(type.ManifestOf(message), type.Write(message));

    private void Restore()
    {
        var (seq, content) = _begin!.Value;
        _memory.Restore(
            content with
            {
                Clients =
                [
                    .. content.Clients.Select(c =>
                        c with
                        {
                            Commands =
                            [
                                .. c.Commands.Select(e =>
                                    _answered.TryGetValue(e.Seq, out var members) ? e with { Count = members } : e
                                ),
                            ],
                        }
                    ),
                ],
            },
            seq
        );
        _answered.Clear();
        _begin = null;
    }
}
