using System.Text;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.History;
using ActorCluster.Persistence;

namespace ActorCluster.Cli.History;

/// <summary>
/// Reads a Slack export: lists of users and channels, and for each channel a folder with a file for each day.
/// </summary>
internal sealed class SlackExport
{
    private const int FoldersMax = 4;
    private const string Users = "users.json";
    private const string Channels = "channels.json";
    private const string Conversations = "dms.json";
    private const string GroupConversations = "mpims.json";
    private const string Canvas = "/canvas_in_the_conversation.json";

    private static readonly string[] s_lists = [Channels, "groups.json", GroupConversations, Conversations];

    private readonly ArchiveFolder _folder;
    private readonly Dictionary<string, string> _names = new(StringComparer.Ordinal);
    private readonly HashSet<string> _guests = new(StringComparer.Ordinal);
    private readonly HashSet<string> _gone = new(StringComparer.Ordinal);
    private readonly SlackText _markup;

    private SlackExport(ArchiveFolder folder)
    {
        _folder = folder;
        _markup = new(_names);
    }

    /// <exception cref="HistoryException">A file is invalid.</exception>
    public static IEnumerable<ArchiveRecord> Read(ArchiveFolder folder) =>
        folder.TryEnterFolderOf(s_lists)
            ? new SlackExport(folder).ReadAll()
            : throw folder.PlaceOf("").Error($"there is no {Channels}, so this is not an export of Slack.");

    private static bool IsPublic(string list, JsonElement channel) => list == Channels && !channel.Is("is_private");

    private IEnumerable<ArchiveRecord> ReadAll()
    {
        foreach (var list in (string[])[Users, "org_users.json"])
        {
            foreach (var user in ItemsOf(list).Where(user => user.Text("id") is not null))
            {
                var record = UserOf(user) with { Place = _folder.PlaceOf(list) };
                yield return record;
                _names[record.User!] = record.NameHere ?? record.Name!;
            }
        }

        var channels = s_lists.SelectMany(list => ItemsOf(list).Select(json => (List: list, Json: json))).ToList();
        foreach (var (list, json) in channels)
        {
            // A message that refers to a private channel may be read by those who must not know its name.
            if (json.Text("id") is { } id && json.Text("name") is { } name)
                _names[id] = IsPublic(list, json) ? name : "private-channel";
        }

        foreach (var path in _folder.Paths(FoldersMax).Where(path => path.EndsWith(Canvas, StringComparison.Ordinal)))
        {
            foreach (var canvas in ReadDay(path))
                yield return new LeftOut(SourceReasons.Canvas) { Place = canvas.Place };
        }

        var dayFiles = _folder
            .Paths(FoldersMax)
            .Where(path =>
                path.Split('/') is [_, .., [>= '0' and <= '9', ..]]
                && path.EndsWith(".json", StringComparison.OrdinalIgnoreCase)
            )
            .ToLookup(path => path.Count('/') == 1);
        foreach (var path in dayFiles[false])
        {
            foreach (var nested in ReadDay(path))
                yield return new LeftOut(SourceReasons.Nested) { Place = nested.Place };
        }

        // macOS stores names in another Unicode form than the lists have.
        var days = dayFiles[true]
            .GroupBy(path => NameForm.Normalize(path.Split('/')[0]))
            .ToDictionary(group => group.Key, group => group.ToList());
        RejectGarbledFolder(days.Keys, channels.ConvertAll(channel => channel.Json));
        foreach (var (list, json) in channels)
        {
            var room = RoomOf(list, json);
            var paths = FoldersOf(json).SelectMany(folder => days.Remove(folder, out var files) ? files : []).ToList();

            // Older exports list no members for an archived channel.
            if (room is { Room: not null, Members: [] } && json.Is("is_archived"))
                room = room with { Members = MembersOf(AuthorsOf(paths), json.Text("creator")) };
            foreach (var record in MessagesOf(paths).Prepend(room))
                yield return record;
        }

        foreach (var (name, paths) in days.OrderBy(unlisted => unlisted.Key, StringComparer.Ordinal))
        {
            foreach (var record in MessagesOf(paths).Prepend(UnlistedRoomOf(name, paths)))
                yield return record;
        }
    }

    /// <summary>A channel's folder has its name or its id.</summary>
    private static IEnumerable<string> FoldersOf(JsonElement channel) =>
        new[] { channel.Text("name"), channel.Text("id") }.OfType<string>().Select(NameForm.Normalize);

    /// <summary>Some programs unpack names in another encoding. The channel would then lose its history.</summary>
    private void RejectGarbledFolder(IReadOnlyCollection<string> folders, List<JsonElement> channels)
    {
        var orphan = folders
            .Except(channels.SelectMany(FoldersOf))
            .FirstOrDefault(name =>
                name is not ['F', 'C', ':' or '_', ..] && (!Ascii.IsValid(name) || name.Contains('?'))
            );
        var empty = channels
            .Where(channel => !FoldersOf(channel).Any(folders.Contains))
            .Select(channel => channel.Text("name"))
            .FirstOrDefault(name => !Ascii.IsValid(name));
        if (orphan is not null && empty is not null)
            throw _folder
                .PlaceOf(orphan)
                .Error(
                    $"no channel has this folder's name, and the channel {empty} has no folder. Unpacking has probably "
                        + "garbled the names. Import Slack's ZIP file itself, or give each folder its channel's name."
                );
    }

    private IEnumerable<JsonElement> ItemsOf(string path) =>
        _folder.LengthOf(path) is null ? []
        : ForeignJson.Read(_folder, path) is { ValueKind: JsonValueKind.Array } list ? list.EnumerateArray()
        : throw _folder.PlaceOf(path).Error("the file is not a JSON array.");

    private ArchiveUser UserOf(JsonElement user)
    {
        var id = user.Text("id")!;
        var name = user.Text("profile", "real_name") ?? user.Text("real_name") ?? user.Text("name") ?? id;
        if (user.Is("is_restricted") || user.Is("is_ultra_restricted"))
            _guests.Add(id);
        if (user.Is("deleted") || user.Is("is_bot"))
            _gone.Add(id);
        if (user.Text("profile", "bot_id") is { } bot)
            _names[bot] = name;
        return new(id, name)
        {
            Aliases = [.. new[] { user.Text("profile", "email"), user.Text("name") }.OfType<string>()],
        };
    }

    private ArchiveRoom RoomOf(string list, JsonElement json)
    {
        var place = _folder.PlaceOf(list);
        var id = json.Text("id") ?? json.Text("name") ?? throw place.Error("a channel has neither an id nor a name.");
        var users = json.Texts("members");
        var created = SlackMessage.IdOf(json, "created");
        var room = new ArchiveRoom
        {
            Place = place,
            Source = $"slack/{id}",
            HasOnlyMessages = true,
            At = created > 0 ? SlackMessage.TimeOf(created) : null,
            Members = MembersOf(users, json.Text("creator")),
            Pins = [.. json.Items("pins").Select(pin => SlackMessage.IdOf(pin, "id")).Where(pin => pin > 0)],
        };
        if (list == Conversations && users.Count is 1 or 2)
            return room with { Direct = users };
        var isGroup = list is GroupConversations or Conversations;
        var isPublic = IsPublic(list, json);
        var (topic, purpose) = (json.Text("topic", "value"), json.Text("purpose", "value"));
        Reason[] losses =
            isGroup || topic is null || purpose is null || purpose == topic ? [] : [SourceReasons.Purpose];
        return room with
        {
            Losses = isPublic && json.Is("is_archived") ? [.. losses, SourceReasons.Archived] : losses,
            Room = isPublic ? json.Text("name") ?? id : null,
            Private = isPublic ? null : id,
            Title =
                isPublic ? null
                : isGroup ? string.Join(", ", users.Select(user => _names.GetValueOrDefault(user, user)))
                : json.Text("name"),
            Topic = isGroup ? null : _markup.ToPlain(topic ?? purpose ?? ""),
            SharedHistory = true,
            Closed = !isPublic && json.Is("is_archived"),
        };
    }

    private ArchiveRoom UnlistedRoomOf(string name, List<string> paths) =>
        new()
        {
            Place = _folder.PlaceOf(name),
            Source = $"slack-folder/{name}",
            Private = $"slack-{ArchiveCheck.HashOf(name)}",
            Title = name.Split('_', 3) is ["FC", _, var canvas] ? canvas : name,
            SharedHistory = true,
            Members = MembersOf(AuthorsOf(paths), null),
            Losses = [SourceReasons.Unlisted],
        };

    /// <summary>
    /// Slack's channels have no owner. The creator becomes one, or else the first member who can act as one.
    /// </summary>
    private List<ArchiveMember> MembersOf(List<string> users, string? creator)
    {
        var owner = users
            .OrderBy(user => _gone.Contains(user) || _guests.Contains(user))
            .ThenBy(user => user != creator)
            .FirstOrDefault();
        return users.ConvertAll(user => new ArchiveMember(
            user,
            _guests.Contains(user) ? RoomRole.Guest
                : user == owner ? RoomRole.Owner
                : RoomRole.Member
        ));
    }

    private List<string> AuthorsOf(List<string> paths) =>
        [
            .. paths
                .Order(StringComparer.Ordinal)
                .SelectMany(ReadDay)
                .Select(one => one.Json.Text("user"))
                .OfType<string>()
                .Distinct(),
        ];

    private List<SlackMessage> ReadDay(string path) =>
        [
            .. ItemsOf(path)
                .Select((json, index) => new SlackMessage(json, new($"{_folder.PlaceOf(path)}, record {index + 1}"))),
        ];

    private IEnumerable<ArchiveRecord> MessagesOf(List<string> paths)
    {
        // A user of another workspace is named only by their own messages, and may be mentioned before the first.
        HashSet<long> deleted = [];
        foreach (var message in paths.Order(StringComparer.Ordinal).SelectMany(ReadDay))
        {
            deleted.Add(message.DeletedId);
            if (message.Named is not { } named || !_names.TryAdd(named.User!, named.Name!))
                continue;
            var user = named with { Place = message.Place };
            yield return user;
            _names[user.User!] = user.NameHere ?? user.Name!;
        }

        List<SlackMessage> ofThisTime = [];
        foreach (var message in ForeignJson.Merge(paths, ReadDay, message => message.Id))
        {
            ofThisTime.RemoveAll(earlier => earlier.Id != message.Id);
            if (message.Id == 0 || ofThisTime.Exists(message.Repeats) || ofThisTime.Count == SlackMessage.IdsPerTime)
            {
                yield return new LeftOut(message.Id == 0 ? SourceReasons.NoTime : SourceReasons.Duplicate)
                {
                    Place = message.Place,
                };
                continue;
            }

            var record = message.ToRecord(message.Id + ofThisTime.Count, _markup);
            if (record is ArchiveEntry entry && deleted.Contains(message.Id))
                record = entry with { Deleted = true, Text = "", Reactions = null, Losses = [] };
            ofThisTime.Add(message);
            yield return message.Author is null || _names.ContainsKey(message.Author)
                ? record
                : record with
                {
                    Losses = [.. record.Losses, SourceReasons.UnknownAuthor],
                };
        }
    }
}
