using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>A room that is being imported into, as the database has it.</summary>
/// <param name="key">The room's key.</param>
/// <param name="wanted">The archive's room, which <see cref="ArchiveCheck"/> has returned.</param>
internal sealed class TargetRoom(string key, ArchiveRoom wanted)
{
    public string Key => key;

    public string Id { get; } = RoomJournal.IdOf(key);

    public bool IsDirect { get; } = RoomKey.KindOf(key) == RoomKind.Direct;

    public ArchiveRoom Wanted { get; set; } = wanted;

    public uint SourceNumber { get; } = Convert.ToUInt32(wanted.Source![..8], 16) | 1;

    public ChatRoom Rules { get; private set; } = null!;

    public RoomMemory Memory { get; private set; } = null!;

    public RoomPast Past { get; private set; } = null!;

    /// <summary>How many of the wanted members have had their turn to join.</summary>
    public int Admitted { get; set; }

    /// <summary>Whether the room has events, or the conversation messages, but never had any from this source.</summary>
    public bool IsForeign { get; private set; }

    /// <summary>Makes the room's bans and removals follow the people who get other ids in this import.</summary>
    public void KeepOut(Func<IEnumerable<string>, IEnumerable<string>> successorsOf)
    {
        var state = Rules.Save([]);
        Past.Superseded.UnionWith(
            state.Members.Select(member => member.User).Where(user => successorsOf([user]).Any())
        );
        List<string> banned = [.. successorsOf(state.Metadata.Banned)];
        HashSet<string> absent = [.. banned, .. successorsOf(Past.RemovedHere)];
        Wanted = Wanted with
        {
            Members = [.. Wanted.Members!.Where(member => !absent.Contains(member.User))],
            Banned = [.. Wanted.Banned!.Union(banned)],
        };
    }

    /// <summary>Loads the room. After the first call, it reads only what is new.</summary>
    /// <exception cref="HistoryException">The room was deleted since the first call.</exception>
    public async Task LoadAsync(RoomReplay replay, ImportTable imports)
    {
        var rules = new ChatRoom(key);
        Memory = await replay.LoadAsync(Id, rules).ConfigureAwait(false);
        if (Rules is not null && (Rules.DeletedSeq != rules.DeletedSeq || Memory.Head < Past.Seq))
            throw Wanted.Place.Error("the room was deleted or restored during its import. Run the import again.");
        Rules = rules;
        Admitted = 0;
        Past ??= new(SourceNumber) { Seq = rules.DeletedSeq };
        if (Memory.Head == rules.DeletedSeq)
            return;
        await foreach (var (seq, stored) in replay.EventsAsync(Id, Past.Seq, Memory.Head).ConfigureAwait(false))
            Past.Add(stored, seq);

        // The retention may have deleted the events that would show this.
        var lastId = await imports.LastIdAsync(Id, Wanted.Source!, rules.DeletedSeq).ConfigureAwait(false);
        Past.LastId = Math.Max(Past.LastId, lastId ?? 0);
        IsForeign = lastId is null && (!IsDirect || Past.HasLocalMessages);
    }
}
