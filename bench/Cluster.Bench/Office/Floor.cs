namespace ActorCluster.Bench.Office;

/// <summary>
/// Who is in which room. Each user has one room for each entry of <see cref="Sizes"/>, which is called a slot.
/// </summary>
internal sealed class Floor
{
    private const int Watched = 20;

    private readonly string[][] _roomsOfUsers;

    private Floor(int users, int[] sizes)
    {
        Sizes = sizes;
        _roomsOfUsers = [.. Enumerable.Range(0, users).Select(_ => new string[sizes.Length])];
        var random = new Random(1);
        foreach (var (slot, size) in sizes.Index())
        {
            var shuffled = Enumerable.Range(0, users).ToArray();
            random.Shuffle(shuffled);
            foreach (var (number, members) in shuffled.Chunk(size).Index())
            {
                var room = $"room{slot}-{number}";
                Members[room] = members;
                foreach (var user in members)
                    _roomsOfUsers[user][slot] = room;
            }
        }
    }

    public IReadOnlyList<int> Sizes { get; }

    public int Users => _roomsOfUsers.Length;

    public Dictionary<string, int[]> Members { get; } = new(StringComparer.Ordinal);

    /// <summary>Each user is in six rooms of 5, eight of 20, five of 50 and one of 200.</summary>
    public static Floor Mixed(int users) =>
        new(users, [5, 20, 50, 20, 5, 20, 50, 5, 20, 200, 5, 20, 50, 20, 5, 50, 20, 5, 20, 50]);

    /// <summary>All users are in the same 20 rooms.</summary>
    public static Floor Shared(int users) => new(users, [.. Enumerable.Repeat(users, 20)]);

    /// <summary>Rooms that are given by their keys and sizes. All begin with the same users.</summary>
    public static Floor Of(params (string Key, int Size)[] rooms)
    {
        var floor = new Floor(0, []);
        foreach (var (key, size) in rooms)
            floor.Members[key] = [.. Enumerable.Range(0, size)];
        return floor;
    }

    public static string NameOf(int user) => $"user{user}";

    public string RoomOf(int user, int slot) => _roomsOfUsers[user][slot % Sizes.Count];

    public string[] WatchedBy(int user) =>
        [.. Enumerable.Range(0, Watched).Select(i => NameOf((user + (37 * i)) % Users)).Distinct()];
}
