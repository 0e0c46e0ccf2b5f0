using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>Converts between a room's events and an archive's entries, except for their files. Pure.</summary>
internal static class EntryEvents
{
    public static string? OrNull(string text) => text.Length > 0 ? text : null;

    public static ArchiveEntry ToEntry(RoomItem item)
    {
        var facts = item.Event.Describe();
        return new()
        {
            Kind = item.Event.Kind,
            Id = item.Seq,
            At = DateTimeOffset.FromUnixTimeMilliseconds(item.AtUnixMs),
            User = OrNull(item.Event.User),
            Of = item.Event is ErasedEvent erased ? erased.UpTo : facts.MessageSeq,
            Act = facts.Act as RoomAct?,
            Whom = OrNull(facts.Whom),
            Title = OrNull(facts.Title),
            Text = facts.Text,
            Type = OrNull(facts.Type),
            Data = OrNull(facts.Data),
            Reply = facts.Reply,
            Answers = facts.Answers,
            InRoom = facts.IsInRoom,
            Off = facts.IsOff,
            Deleted = facts.IsDeleted,
            Edited = facts.IsEdited,
            Owner = item.Event is CreatedEvent { IsOwned: true },
            Stream = Ended(facts.Stream),
            Reactions =
                facts.Reactions.Count == 0
                    ? null
                    : new(facts.Reactions.Select(reaction => KeyValuePair.Create(reaction.Emoji, reaction.Users))),
        };
    }

    /// <summary>Returns an entry's event; null if the message that it changes is missing.</summary>
    /// <param name="entry">An entry that <see cref="ArchiveCheck"/> has returned.</param>
    /// <param name="seq">The sequence number that the event gets.</param>
    /// <param name="seqOf">Returns the sequence number for an earlier entry's id; 0 if it was not imported.</param>
    public static RoomEvent? ToEvent(ArchiveEntry entry, long seq, Func<long, long> seqOf)
    {
        var user = entry.User ?? "";
        var text = entry.Text ?? "";

        return entry.Kind switch
        {
            ArchiveEntry.Message => MessageOf(entry, seq, seqOf),
            "created" => new CreatedEvent(user)
            {
                IsOwned = entry.Owner,
                Title = entry.Title ?? "",
                Topic = text,
                Type = entry.Type ?? "",
                Data = entry.Data ?? "",
            },

            "did" => new ManagedEvent(
                user,
                entry.Act ?? throw entry.Place.Error($"'act' is missing. Give one of {EnumNames.All<RoomAct>()}."),
                entry.Whom ?? "",
                text
            ),
            { } kind when RoomCodecs.All.ArchiveReaderOf(kind) is { } read => read(user, FactsOf(entry, seqOf)),
            _ => throw entry.Place.Error($"there is no kind '{entry.Kind}'. See docs/history.md for the kinds."),
        };
    }

    private static EventFacts FactsOf(ArchiveEntry entry, Func<long, long> seqOf) =>
        new(default)
        {
            MessageSeq = seqOf(entry.Of),
            Whom = entry.Whom ?? "",
            Title = entry.Title ?? "",
            Text = entry.Text,
            Type = entry.Type ?? "",
            Data = entry.Data ?? "",
            IsOff = entry.Off,
            Stream = Ended(entry.Stream),
        };

    /// <summary>No writer can continue a message in another cluster.</summary>
    private static StreamState Ended(StreamState state) => state == StreamState.Open ? StreamState.Interrupted : state;

    private static SaidEvent MessageOf(ArchiveEntry entry, long seq, Func<long, long> seqOf)
    {
        var reply = seqOf(entry.Reply);
        var message = new SaidEvent(entry.User ?? "", entry.Text ?? "")
        {
            Reply = reply,
            Answers = reply > 0 && seqOf(entry.Answers) is var answers && answers >= reply ? answers : 0,
            IsInRoom = reply > 0 && entry.InRoom,
            EditedBy = entry.Edited ? seq : 0,
            Stream = Ended(entry.Stream),
            Type = entry.Type ?? "",
            Data = entry.Data ?? "",
            Reactions = entry.Reactions is null
                ? []
                : [.. entry.Reactions.Select(one => new Reaction(one.Key, one.Value))],
        };
        return entry.Deleted ? new DeletedEvent("", seq).Apply(message, seq) : message;
    }
}
