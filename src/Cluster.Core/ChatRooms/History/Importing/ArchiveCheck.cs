using System.Security.Cryptography;
using System.Text;
using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>
/// Gives records their ids here, and fits them into the limits of rooms. What does not fit becomes one of a record's
/// <see cref="ArchiveRecord.Losses"/>; what is invalid throws <see cref="HistoryException"/>. Not thread-safe.
/// </summary>
internal sealed class ArchiveCheck(ArchiveFolder folder, UserMapping users, string roomPrefix, DateTimeOffset now)
{
    private List<Reason> _losses = [];
    private ArchivePlace _place;
    private long _lastId;

    /// <summary>Returns 16 hexadecimal digits that stand for a text.</summary>
    public static string HashOf(string text) =>
        Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text)), 0, 8);

    /// <summary>Returns a room's key, and its record without nulls in the lists, texts and source.</summary>
    public (string Key, ArchiveRoom Room) Check(ArchiveRoom room)
    {
        Begin(room);
        _lastId = 0;
        var key = room switch
        {
            { Room: { } name, Private: null, Direct: null } => NameOf(name),
            { Room: null, Private: { } id, Direct: null } => RoomKey.Private(NameOf(id)),
            { Room: null, Private: null, Direct: { Count: 1 or 2 } both } => RoomKey.Direct(
                IdOf(both[0]),
                IdOf(both[^1])
            ),
            _ => throw _place.Error("a room needs one of 'room', 'private', and 'direct' with one or two users."),
        };
        var (type, data) = Fit(room.Type, room.Data);
        var members = (room.Members ?? []).Select(member => member with { User = IdOf(member?.User) });
        room = room with
        {
            Source = HashOf($"{(room.Direct is null ? roomPrefix : "")}\n{room.Source ?? key}"),
            PlainSource = room.Source is null ? null : HashOf($"\n{room.Source}"),
            Title = Line(room.Title, ChatRoom.TitleCharactersMax) ?? "",
            Topic = Line(room.Topic, ChatRoom.TopicCharactersMax) ?? "",
            Type = type ?? "",
            Data = data ?? "",
            SharedHistory = room.SharedHistory && room.Private is not null,
            Members = Limit([.. members.OrderBy(member => member.Since).DistinctBy(member => member.User)]),
            Invited = IdsOf(room.Invited),
            Banned = IdsOf(room.Banned),
            Blockers = IdsOf(room.Blockers),
            Pins = [.. (room.Pins ?? []).Distinct().TakeLast(PinnedMessages.Max)],
        };
        return (key, room with { Losses = _losses });
    }

    public ArchiveEntry Check(ArchiveEntry entry)
    {
        Begin(entry);
        if (entry.Id <= _lastId)
            throw _place.Error($"'id' must be a number above {_lastId}, because a room's entries are in their order.");
        _lastId = entry.Id;
        if (entry.At <= DateTimeOffset.UnixEpoch || entry.At > now + TimeSpan.FromDays(1))
            throw _place.Error("'at' must be a time between 1970 and now, such as 2026-03-01T09:30:00Z.");
        var needsUser = entry.Kind is "created" or "joined" or "left" or "blocked" or "erased" or "reacted";
        var needsWhom = entry.Act is { } act && !ManageCommand.ConcernsTheRoom(act);
        var (type, data) = Fit(entry.Type, entry.Data);
        entry = entry with
        {
            User = needsUser || entry.User is { Length: > 0 } ? IdOf(entry.User) : null,
            Whom = needsWhom ? IdOf(entry.Whom) : null,
            Title = Line(entry.Title, ChatRoom.TitleCharactersMax),
            Text = entry switch
            {
                { Act: RoomAct.Title } => Line(entry.Text, ChatRoom.TitleCharactersMax),
                { Kind: "did" or "created" } => Line(entry.Text, ChatRoom.TopicCharactersMax),
                _ => Shorten(entry.Text, Draft.CharactersMax),
            },
            Type = type,
            Data = data,
            Reactions = entry.Reactions is null ? null : Fit(entry.Reactions),
            Files = entry is { Kind: ArchiveEntry.Message, Deleted: false, Files: { } files } ? Check(files) : null,
        };
        return _losses.Count == 0 ? entry : entry with { Losses = _losses };
    }

    private void Begin(ArchiveRecord record)
    {
        _place = record.Place;
        _losses = [.. record.Losses];
    }

    private string IdOf(string? user) => users.IdOf(user, _place);

    private List<string> IdsOf(IEnumerable<string>? some) => Limit([.. (some ?? []).Select(IdOf).Distinct()]);

    private List<T> Limit<T>(List<T> listed)
    {
        _losses.AddRange(listed.Skip(ChatRoom.ListedMax).Select(_ => Reason.RoomFull));
        return [.. listed.Take(ChatRoom.ListedMax)];
    }

    private string NameOf(string given)
    {
        const int KeptMax = 55;
        var name = roomPrefix + given;
        return ChatNames.TryNormalize(name)
            ?? (name.Length > KeptMax ? ChatNames.TryNormalize($"{Shorten(name, KeptMax)}{HashOf(name)[..8]}") : null)
            ?? throw _place.Error(
                $"'{name}' cannot be a room's name. It needs a visible character, and no control character."
            );
    }

    private string? Line(string? text, int max) =>
        Shorten(
            text is null || ChatNames.IsLine(text)
                ? text
                : string.Concat(text.Select(c => char.IsControl(c) ? ' ' : c)),
            max
        );

    private string? Shorten(string? text, int max)
    {
        if (text is null || text.Length <= max)
            return text;
        _losses.Add(Reason.Shortened);
        return $"{text[..(char.IsHighSurrogate(text[max - 2]) ? max - 2 : max - 1)]}…";
    }

    private (string? Type, string? Data) Fit(string? type, string? data)
    {
        if (CustomData.Validate(type ?? "", data ?? "") is null)
            return (type, data);
        _losses.Add(Reason.Data);
        return (null, null);
    }

    private OrderedDictionary<string, IReadOnlyList<string>> Fit(OrderedDictionary<string, IReadOnlyList<string>> all)
    {
        OrderedDictionary<string, IReadOnlyList<string>> kept = [];
        foreach (var (emoji, given) in all)
        {
            List<string> reacting = [.. (given ?? []).Select(IdOf).Distinct()];
            var count = ChatNames.IsEmoji(emoji) && kept.Count < ChatRoom.ReactionsMax ? ChatRoom.ReactingMax : 0;
            if (count > 0 && reacting.Count > 0)
                kept[emoji] = [.. reacting.Take(count)];
            _losses.AddRange(reacting.Skip(count).Select(_ => Reason.Reaction));
        }
        return kept;
    }

    private List<ArchiveFile> Check(IReadOnlyList<ArchiveFile> files)
    {
        if (files.Count > RoomFile.PerMessageMax)
            throw _place.Error($"a message has at most {RoomFile.PerMessageMax} files. Divide it.");
        return [.. files.Select(CheckOne)];

        ArchiveFile CheckOne(ArchiveFile? file)
        {
            var bytes = LengthOf(file?.Path);
            if (file!.Bytes is { } stated && stated != bytes)
                throw _place.Error($"{file.Path} has {bytes} bytes instead of {stated}. Copy or export it again.");
            var isSmall = file.Thumbnail is { } thumbnail && LengthOf(thumbnail) <= Thumbnail.BytesMax;
            return file with
            {
                Name = FileName.Sanitize(file.Name ?? file.Path) ?? "file",
                Thumbnail = isSmall ? file.Thumbnail : null,
            };
        }

        long LengthOf(string? path) =>
            folder.LengthOf(path ?? "")
            ?? throw _place.Error($"the file '{path}' is missing, is a link, or is outside the archive.");
    }
}
