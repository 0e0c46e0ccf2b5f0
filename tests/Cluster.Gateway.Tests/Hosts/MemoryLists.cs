using System.Collections.Concurrent;
using ActorCluster.ChatRooms;

namespace ActorCluster.Gateway.Tests.Hosts;

/// <summary>Who is in which room, and how far he has read.</summary>
internal sealed class MemoryLists
{
    private readonly ConcurrentDictionary<(string User, string Room), (long Since, RoomRole Role, long Read)> _entries =
        new();

    /// <summary>Told of users whose list somebody else has changed.</summary>
    public event Action<string>? Changed;

    public event Action<ReadPositionUpdate>? MarkedRead;

    public void Notice(string user) => Changed?.Invoke(user);

    public void Note(string room, MemberChange change, string by)
    {
        if (change.User.Length == 0)
        {
            foreach (var entry in _entries.Keys.Where(k => k.Room == room))
                _entries.TryRemove(entry, out _);
            return;
        }
        if (change.IsGone)
            _entries.TryRemove((change.User, room), out _);
        else
            _entries.AddOrUpdate((change.User, room), (change.Since, change.Role, change.Since), (_, known) =>
                (change.Since, change.Role, known.Since == 0 ? change.Since : known.Read)
            );
        if (change.User != by)
            Changed?.Invoke(change.User);
    }

    public IReadOnlyList<OwnRoom> Of(string user, Func<string, IReadOnlyList<RoomItem>> journalOf) =>
        [
            .. _entries
                .Where(e => e.Key.User == user)
                .OrderBy(e => e.Key.Room, StringComparer.Ordinal)
                .Select(e => new OwnRoom(e.Key.Room, e.Value.Since, e.Value.Role)
                {
                    Read = e.Value.Read,
                    Head = journalOf(e.Key.Room)[^1].Seq,
                    Unread = journalOf(e.Key.Room).Count(i => i.Seq > e.Value.Read && i.Event is SaidEvent),
                    Title = journalOf(e.Key.Room).Select(i => i.Event).OfType<CreatedEvent>().FirstOrDefault()?.Title
                        ?? "",
                }),
        ];

    public IReadOnlyList<RoomMember> In(string room, string behind, int limit) =>
        [
            .. _entries
                .Where(e => e.Key.Room == room && e.Value.Since > 0 && string.CompareOrdinal(e.Key.User, behind) > 0)
                .OrderBy(e => e.Key.User, StringComparer.Ordinal)
                .Take(limit)
                .Select(e => new RoomMember(e.Key.User, e.Value.Since, e.Value.Role)),
        ];

    public void Read(ReadPositionUpdate mark)
    {
        var (user, room, seq) = mark;
        if (_entries.TryGetValue((user, room), out var known))
            _entries[(user, room)] = known with { Read = Math.Max(known.Read, seq) };
        MarkedRead?.Invoke(mark);
    }
}
