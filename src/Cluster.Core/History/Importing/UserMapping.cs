using ActorCluster.Rooms;

namespace ActorCluster.History;

/// <summary>Gives the users of an archive their ids here. Not thread-safe.</summary>
internal sealed class UserMapping
{
    private const int ListedAuthorsMax = 100;

    private readonly IReadOnlyDictionary<string, string> _given;
    private readonly Dictionary<string, string> _keys = new(StringComparer.OrdinalIgnoreCase);
    private readonly HashSet<string> _unused;
    private readonly HistoryTally _tally;

    /// <summary>The new id of each user who was seen. It stays empty without a mapping.</summary>
    private readonly Dictionary<string, string> _ids = new(StringComparer.Ordinal);

    private readonly Dictionary<string, (string Names, long Messages)> _unmapped = new(StringComparer.Ordinal);

    /// <exception cref="HistoryException">A new id is invalid.</exception>
    public UserMapping(IReadOnlyDictionary<string, string> given, HistoryTally tally)
    {
        _given = given;
        _tally = tally;
        _unused = [.. given.Keys];
        foreach (var (key, id) in given)
        {
            Validate(id, new($"The mapping for {key}"));
            _keys.TryAdd(key, key);
        }
    }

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
        if (_given.Count == 0 || user is null)
            return Validate(user, place);
        if (_ids.TryGetValue(user, out var known))
            return known;
        string[] names = [user, .. (aliases ?? []).OfType<string>()];
        var key = names.FirstOrDefault(_given.ContainsKey)
            ?? names.Select(name => _keys.GetValueOrDefault(name)).FirstOrDefault(found => found is not null);
        if (key is null)
            _unmapped[user] = (string.Join(" = ", names), 0);
        else
            _unused.Remove(key);
        return _ids[user] = key is null ? Validate(user, place) : _given[key];
    }

    /// <summary>Counts an entry of the source, after <see cref="IdOf"/> has seen its user.</summary>
    public void CountAuthor(ArchiveEntry entry)
    {
        if (entry is { Kind: ArchiveEntry.Message, User: { } user } && _unmapped.TryGetValue(user, out var known))
            _unmapped[user] = known with { Messages = known.Messages + 1 };
    }

    /// <summary>Reports the users whom the mapping or the source lacks.</summary>
    public void Finish(string? heading)
    {
        var unmapped = _unmapped.Values.OrderByDescending(user => user.Messages).ToList();
        unmapped.ForEach(user => _tally.Change(Reason.Unmapped, new(user.Names)));
        foreach (var (names, messages) in unmapped.Where(user => user.Messages > 0).Take(ListedAuthorsMax))
            _tally.Details.Add($"Unmapped author: {names}. Messages: {messages:N0}.");
        foreach (var key in _unused.Where(key => key != heading))
            _tally.Change(Reason.UnusedMapping, new(key));
    }
}
