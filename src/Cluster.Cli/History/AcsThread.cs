using System.Globalization;
using System.Text.Json;
using ActorCluster.ChatRooms;
using ActorCluster.History;

namespace ActorCluster.Cli.History;

/// <summary>
/// Reads the saved responses of Azure Communication Services' chat API for one thread. It recognizes a response by its
/// fields, so the files may have any names.
/// </summary>
internal sealed class AcsThread(ArchiveFolder folder, string name, List<string> paths)
{
    private const int FoldersMax = 4;

    private readonly Dictionary<string, ArchiveUser> _users = new(StringComparer.Ordinal);

    /// <summary>The participants, each with the time from which they may read.</summary>
    private readonly OrderedDictionary<string, DateTimeOffset> _members = [];
    private readonly List<(long Seq, string? Id, DateTimeOffset At)> _messages = [];
    private readonly Dictionary<string, string?> _receipts = new(StringComparer.Ordinal);
    private readonly ArchivePlace _place = folder.PlaceOf(name);

    /// <exception cref="HistoryException">A file is invalid.</exception>
    public static IEnumerable<ArchiveRecord> ReadAll(ArchiveFolder folder)
    {
        var threads = folder
            .Paths(FoldersMax)
            .Where(path => path.EndsWith(".json", StringComparison.OrdinalIgnoreCase))
            .GroupBy(path => path[..Math.Max(0, path.LastIndexOf('/'))])
            .OrderBy(thread => thread.Key, StringComparer.Ordinal)
            .ToList();
        var isEmpty = true;
        foreach (var record in threads.SelectMany(thread => new AcsThread(folder, thread.Key, [.. thread]).Read()))
        {
            isEmpty = false;
            yield return record;
        }

        if (isEmpty)
            throw folder
                .PlaceOf("")
                .Error(
                    "no file has messages or participants. Save each thread's responses as JSON, in a folder of its own."
                );
    }

    private static long SeqOf(JsonElement message) =>
        message.Number("sequenceId") is >= 1 and <= long.MaxValue and var seq ? (long)seq : 0;

    private static DateTimeOffset TimeOf(JsonElement json, string field) =>
        DateTimeOffset.TryParse(
            json.Text(field),
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var at
        )
            ? at
            : default;

    private static bool IsMessage(JsonElement json) => json.Text("sequenceId") is not null;

    /// <summary>
    /// Azure's UI library lists files as JSON text in the metadata. Any other text there is just data.
    /// </summary>
    private static IEnumerable<JsonElement> SharedFilesOf(JsonElement message)
    {
        try
        {
            return JsonElement.Parse(message.Text("metadata", "fileSharingMetadata") ?? "[]").Items();
        }
        catch (JsonException)
        {
            return [];
        }
    }

    private List<JsonElement> ItemsOf(string path) =>
        ForeignJson.Read(folder, path) switch
        {
            { ValueKind: JsonValueKind.Array } list => [.. list.Items()],
            var page when page.At("value").ValueKind == JsonValueKind.Array => [.. page.Items("value")],
            var failed when failed.Text("error", "code") is { } code => throw folder
                .PlaceOf(path)
                .Error($"this is the error response {code}. Fetch it again."),
            var one => [one.At("chatThread") is { ValueKind: JsonValueKind.Object } created ? created : one],
        };

    private IEnumerable<ArchiveRecord> Read()
    {
        List<JsonElement> changes = [];
        var thread = Survey(changes);
        if (_messages.Count == 0 && _members.Count == 0)
            return [];
        RequireLastPages();
        var room = RoomOf(thread, changes);
        return _users.Values.Append<ArchiveRecord>(room).Concat(Entries());
    }

    /// <summary>Reads all that the room's line needs. Returns the thread's properties.</summary>
    private JsonElement Survey(List<JsonElement> changes)
    {
        JsonElement thread = default;
        foreach (var path in paths.Order(StringComparer.Ordinal))
        {
            foreach (var json in ItemsOf(path))
            {
                var sender = UserOf(json.At("senderCommunicationIdentifier"), json.Text("senderDisplayName"));
                if (IsMessage(json))
                    _messages.Add((SeqOf(json), json.Text("id"), TimeOf(json, "createdOn")));
                if (IsMessage(json) && json.Text("type") is not ("text" or "html"))
                    changes.Add(json);
                if (json.Text("chatMessageId") is { } read && sender is not null)
                    _receipts[sender] = read;
                if (json.Text("topic") is not null && json.Text("createdOn") is not null)
                    thread =
                        thread.Text("id") is { } other && other != json.Text("id") ? throw SeveralThreads(path) : json;
                AddParticipant(json);
            }
        }

        _messages.Sort((one, other) => one.Seq.CompareTo(other.Seq));
        if (_messages.Zip(_messages.Skip(1), (one, next) => one.Seq == next.Seq && one.Id != next.Id).Contains(true))
            throw SeveralThreads(name);
        changes.Sort((one, other) => SeqOf(one).CompareTo(SeqOf(other)));
        return thread;
    }

    /// <summary>Each list must have a page without a link to the next. An empty page can end any one list.</summary>
    private void RequireLastPages()
    {
        var lists = paths
            .Select(path => (Path: path, Json: ForeignJson.Read(folder, path)))
            .Where(page => page.Json.At("value").ValueKind == JsonValueKind.Array)
            .ToLookup(
                page => ListOf(page.Json.Items("value").FirstOrDefault()),
                page => (page.Path, IsLast: page.Json.Text("nextLink") is null)
            );
        var unended = lists.Where(list => list.Key is not null && !list.Any(page => page.IsLast));
        if (unended.Skip(lists[null].Count(page => page.IsLast)).FirstOrDefault() is { } cut)
            throw folder
                .PlaceOf(cut.Last().Path)
                .Error("the last page of this list is missing. Follow nextLink until a response has none.");

        static string? ListOf(JsonElement item) =>
            Array.Find(["sequenceId", "chatMessageId", "communicationIdentifier"], field =>
                item.At(field).ValueKind != JsonValueKind.Undefined
            );
    }

    private HistoryException SeveralThreads(string path) =>
        folder.PlaceOf(path).Error("the folder has several threads. Save each in a folder of its own.");

    /// <summary>
    /// Returns a user's id. Azure's own ids are too long, and begin with the same id of the resource.
    /// </summary>
    private string? UserOf(JsonElement identifier, string? displayName)
    {
        if ((identifier.Text("communicationUser", "id") ?? identifier.Text("rawId")) is not { } raw)
            return null;
        var id = new[] { raw, $"acs:{raw.Split('_')[^1]}" }.FirstOrDefault(ChatNames.IsUser)
            ?? $"acs:{ArchiveCheck.HashOf(raw)}";
        if (_users.GetValueOrDefault(id)?.Name is null)
            _users[id] = new(id, displayName) { Aliases = [raw], Place = _place };
        return id;
    }

    private void AddParticipant(JsonElement json)
    {
        if (UserOf(json.At("communicationIdentifier"), json.Text("displayName")) is { } user)
            _members[user] = TimeOf(json, "shareHistoryTime");
    }

    private ArchiveRoom RoomOf(JsonElement thread, List<JsonElement> changes)
    {
        foreach (var change in _members.Count == 0 ? changes : [])
        {
            foreach (var participant in change.Items("content", "participants"))
            {
                if (change.Text("type") == "participantAdded")
                    AddParticipant(participant);
                else
                    _members.Remove(UserOf(participant.At("communicationIdentifier"), null) ?? "");
            }
        }

        var creator = UserOf(thread.At("createdByCommunicationIdentifier"), null);
        var owner = _members.Keys.OrderBy(user => user != creator).FirstOrDefault();
        List<ArchiveMember> members =
        [
            .. _members.Select(member => MemberOf(member.Key, member.Value, member.Key == owner)),
        ];

        // The first message identifies a thread whose properties were not saved.
        var source = thread.Text("id") ?? $"{name.Split('/')[^1]}/{_messages.FirstOrDefault().Id}";
        return new()
        {
            Place = _place,
            Source = $"acs/{source}",
            Private = $"acs-{ArchiveCheck.HashOf(source)}",
            Title = thread.Text("topic")
                ?? changes.Select(change => change.Text("content", "topic")).LastOrDefault(topic => topic is not null),
            HasOnlyMessages = true,
            Members = members,
        };
    }

    private ArchiveMember MemberOf(string user, DateTimeOffset readsFrom, bool isOwner) =>
        new(
            user,
            isOwner ? RoomRole.Owner : RoomRole.Member,
            _messages.FindLast(message => message.At < readsFrom).Seq,
            _receipts.GetValueOrDefault(user) is { } read
            && _messages.FindLast(message => message.Id == read).Seq is > 0 and var seq
                ? seq
                : null
        );

    private IEnumerable<ArchiveRecord> Entries()
    {
        var last = 0L;
        var all = ForeignJson.Merge(
            paths,
            path => ItemsOf(path).FindAll(IsMessage).ConvertAll(json => (Json: json, Path: path)),
            one => SeqOf(one.Json)
        );
        foreach (var (json, path) in all)
        {
            var seq = SeqOf(json);
            ArchiveRecord record =
                seq == 0 || TimeOf(json, "createdOn") == default ? new LeftOut(SourceReasons.NoTime)
                : seq == last ? new LeftOut(SourceReasons.Duplicate)
                : json.Text("type") is "text" or "html" ? EntryOf(json)
                : new LeftOut(SourceReasons.Notice);
            last = seq;
            yield return record with
            {
                Place = new($"{folder.PlaceOf(path)}, sequenceId {seq}"),
            };
        }
    }

    private ArchiveEntry EntryOf(JsonElement json)
    {
        var author = UserOf(json.At("senderCommunicationIdentifier"), null);
        var text = json.Text("content", "message") ?? "";
        List<string> links =
        [
            .. json.Items("content", "attachments")
                .Concat(SharedFilesOf(json))
                .Select(file =>
                    (file.Text("url") ?? file.Text("previewUrl")) is { } url
                        ? LinkText.Of(file.Text("name"), url)
                        : $"({file.Text("name")})"
                ),
        ];
        return new()
        {
            Kind = ArchiveEntry.Message,
            Id = SeqOf(json),
            At = TimeOf(json, "createdOn"),
            User = author,
            Text = string.Join(
                '\n',
                links
                    .Prepend(json.Text("type") == "html" ? HtmlText.ToMarkdown(text) : text)
                    .Where(part => part.Length > 0)
            ),
            Data =
                json.At("metadata") is { ValueKind: JsonValueKind.Object } data && data.GetPropertyCount() > 0
                    ? CustomData.TextOf(data)
                    : null,
            Edited = json.Text("editedOn") is not null,
            Deleted = json.Text("deletedOn") is not null,
            Losses =
            [
                .. links.Select(_ => SourceReasons.FileLink),
                .. author is null ? [SourceReasons.NoAuthor] : Array.Empty<Reason>(),
            ],
        };
    }
}
