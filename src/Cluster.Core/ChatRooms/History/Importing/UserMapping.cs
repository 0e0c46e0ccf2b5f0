using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>Gives the users of an archive their ids here. Not thread-safe.</summary>
internal sealed class UserMapping
{
    private const int ListedMax = 100;

    private readonly IReadOnlyDictionary<string, string> _given;
    private readonly Dictionary<string, string> _keys = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> _unused;
    private readonly HistoryTally _tally;
    private readonly Func<string, IEnumerable<string>>? _earlierIdsOf;

    /// <summary>The new id of each user who was seen. It stays empty without a mapping, now or earlier.</summary>
    private readonly Dictionary<string, string> _ids = new(StringComparer.Ordinal);

    /// <summary>How the source names each user who was seen, and how many messages they have.</summary>
    private readonly Dictionary<string, (string Names, long Messages)> _seen = new(StringComparer.Ordinal);

    private readonly HashSet<string> _unmapped = new(StringComparer.Ordinal);

    /// <summary>The key of the mapping by which each new id was first given.</summary>
    private readonly Dictionary<string, string> _givenBy = new(StringComparer.Ordinal);

    /// <summary>The users whom the mapping names by an address, with that address.</summary>
    private readonly Dictionary<string, string> _addresses = new(StringComparer.Ordinal);

    /// <summary>Those of them who are in a private room or a conversation.</summary>
    private readonly HashSet<string> _confidants = new(StringComparer.Ordinal);

    /// <summary>The new id for each id that an earlier import may have given to the same person.</summary>
    private readonly Dictionary<string, string> _successors = new(StringComparer.Ordinal);

    private readonly HashSet<string> _withdrawn = new(StringComparer.Ordinal);

    /// <param name="given">The new ids, by users' former ids or aliases.</param>
    /// <param name="tally">Gets the users whom the mapping or the source lacks.</param>
    /// <param name="earlierIdsOf">The result of <see cref="MappedUsers.ReadAsync"/>.</param>
    /// <exception cref="HistoryException">A new id is invalid.</exception>
    public UserMapping(
        IReadOnlyDictionary<string, string> given,
        HistoryTally tally,
        Func<string, IEnumerable<string>>? earlierIdsOf
    )
    {
        _earlierIdsOf = earlierIdsOf;
        _given = given;
        _tally = tally;
        _unused = [.. given.Keys];
        foreach (var (key, id) in given)
        {
            Validate(id, new($"The mapping for {key}"));
            _keys.TryAdd(key, key);
        }
    }

    /// <inheritdoc cref="HistoryImportOptions.MergesUsers" />
    public bool MergesUsers { get; init; }

    /// <summary>The users who were seen and have got another id.</summary>
    public IEnumerable<KeyValuePair<string, string>> Mapped => _ids.Where(user => user.Key != user.Value);

    /// <summary>Those of them whom no earlier import has mapped.</summary>
    public IEnumerable<KeyValuePair<string, string>> NewlyMapped => Mapped.Where(user => !EarlierIdsOf(user.Key).Any());

    /// <summary>Returns the id if it is valid here.</summary>
    public static string Validate(string? id, ArchivePlace place) =>
        id is not null && ChatNames.IsUser(id)
            ? id
            : throw place.Error(
                $"'{id}' cannot be a user's id, which has 1 to {ChatNames.CharactersMax} characters and no control "
                    + "character. Correct it, or map it to another id."
            );

    /// <summary>Returns a user's id here. Give the aliases before the user occurs elsewhere.</summary>
    public string IdOf(string? user, ArchivePlace place, IReadOnlyList<string>? aliases = null)
    {
        if ((_given.Count == 0 && _earlierIdsOf is null) || user is null)
            return Validate(user, place);
        if (_ids.TryGetValue(user, out var known))
            return known;
        string[] names = [user, .. (aliases ?? []).OfType<string>()];
        var key = names.FirstOrDefault(_given.ContainsKey)
            ?? names.Select(name => _keys.GetValueOrDefault(name)).FirstOrDefault(found => found is not null);
        _seen[user] = (string.Join(" = ", names), 0);
        if (key is null)
        {
            _unmapped.Add(user);
            return _ids[user] = Validate(user, place);
        }

        var id = _given[key];
        if (!_givenBy.TryAdd(id, key) && _givenBy[id] != key && !MergesUsers)
            throw new HistoryException(
                $"The mapping gives {id} to both {_givenBy[id]} and {key}, so that each could read the other's messages. "
                    + "If they are one person, pass --merge-users, or set MergesUsers."
            );
        _unused.Remove(key);
        if (key.Contains('@', StringComparison.Ordinal) && !key.Equals(user, StringComparison.OrdinalIgnoreCase))
            _addresses[user] = key;
        _withdrawn.UnionWith(EarlierIdsOf(user).Where(former => former != id));
        foreach (var former in EarlierIdsOf(user).Append(user).Where(former => former != id))
            _successors[former] = id;
        return _ids[user] = id;
    }

    /// <summary>Returns whether an earlier import gave this id to a user who now has another.</summary>
    public bool WasMappedTo(string id) => _withdrawn.Contains(id);

    /// <summary>Returns the new ids of the people who had these in an earlier import.</summary>
    public IEnumerable<string> SuccessorsOf(IEnumerable<string> former) =>
        former.Select(user => _successors.GetValueOrDefault(user)).OfType<string>();

    /// <summary>Notes the users of a room of the source, after <see cref="IdOf"/> has seen them.</summary>
    public void NoteMembers(ArchiveRoom room)
    {
        if (room.Room is null)
            _confidants.UnionWith(
                (room.Direct ?? [.. (room.Members ?? []).Select(member => member.User), .. room.Invited ?? []]).Where(
                    _addresses.ContainsKey
                )
            );
    }

    /// <summary>Returns the question about those who would get private history by an address; null if nobody would.</summary>
    public string? DoubtOnAddresses(IReadOnlyDictionary<string, string> namesHere)
    {
        return Listing(
            "These accounts would get private history by their email address alone, which anybody may have "
                + "registered. Check that each is that person's. Then pass --trust-addresses, or set TrustsAddresses.",
            _confidants
                .Order(StringComparer.Ordinal)
                .Select(user => $"{_addresses[user]}: {namesHere.GetValueOrDefault(_ids[user], _ids[user])}")
        );
    }

    /// <summary>Returns the objection to new ids that belong to nobody; null if there are none.</summary>
    /// <param name="accounts">The ids of all accounts; null if they are unknown.</param>
    public string? DoubtOnIds(IReadOnlySet<string>? accounts) =>
        Listing(
            "No account in the table AspNetUsers has these ids, and a later import would not change the authors. Give "
                + "each row the account's exact Id, or remove the row until that person has registered.",
            from user in Mapped
            where accounts?.Contains(user.Value) == false && !EarlierIdsOf(user.Key).Contains(user.Value)
            select $"{_givenBy[user.Value]}: {user.Value}"
        );

    /// <summary>Counts an entry of the source, after <see cref="IdOf"/> has seen its user.</summary>
    public void CountAuthor(ArchiveEntry entry)
    {
        if (entry is { Kind: ArchiveEntry.Message, User: { } user } && _seen.TryGetValue(user, out var known))
            _seen[user] = known with { Messages = known.Messages + 1 };
    }

    /// <summary>
    /// Returns why this mapping cannot continue an earlier import; null if it can. A user who was mapped must be mapped
    /// again, and to the same id if that was erased.
    /// </summary>
    public string? ConflictWithEarlier(IReadOnlySet<string> erased)
    {
        return Listing(
            "An earlier import gave ids to users whom this one would import again as others. Give its mapping, and keep "
                + "the rows of deleted accounts. It needs these rows:",
            from user in _ids
            let earlier = EarlierIdsOf(user.Key)
            where !earlier.Contains(user.Value)
            from id in earlier
            where _unmapped.Contains(user.Key) || erased.Contains(id)
            select $"{user.Key},{id}"
        );
    }

    /// <summary>Reports the users whom the mapping or the source lacks.</summary>
    public void Finish(string? heading)
    {
        if (_given.Count == 0)
            return;
        var unmapped = _unmapped.Select(user => _seen[user]).OrderByDescending(user => user.Messages).ToList();
        unmapped.ForEach(user => _tally.Change(Reason.Unmapped, new(user.Names)));
        foreach (var (names, messages) in unmapped.Where(user => user.Messages > 0).Take(ListedMax))
            _tally.Details.Add($"Unmapped author: {names}. Messages: {messages:N0}.");
        foreach (var key in _unused.Where(key => key != heading))
            _tally.Change(Reason.UnusedMapping, new(key));
    }

    /// <summary>Says who becomes whom, for the users with the most messages.</summary>
    public IEnumerable<string> Describe(IReadOnlyDictionary<string, string> namesHere)
    {
        var mapped = _seen.Where(user => !_unmapped.Contains(user.Key)).ToList();
        foreach (var (user, (names, messages)) in mapped.OrderByDescending(one => one.Value.Messages).Take(ListedMax))
        {
            var name = namesHere.TryGetValue(_ids[user], out var given) ? $" ({given})" : "";
            yield return $"{names} becomes {_ids[user]}{name}. Messages: {messages:N0}.";
        }
        if (mapped.Count > ListedMax)
            yield return $"{mapped.Count - ListedMax:N0} more users are mapped.";
    }

    /// <summary>Returns a text with its first rows; null if there are no rows.</summary>
    private static string? Listing(string text, IEnumerable<string> rows) =>
        rows.ToList() is { Count: > 0 } all
            ? string.Join('\n', all.Take(ListedMax).Prepend(text))
                + (all.Count > ListedMax ? $"\nand {all.Count - ListedMax:N0} more" : "")
            : null;

    private IEnumerable<string> EarlierIdsOf(string user) => _earlierIdsOf?.Invoke(user) ?? [];
}
