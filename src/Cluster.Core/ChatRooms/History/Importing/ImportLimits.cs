using ActorCluster.ChatRooms;

namespace ActorCluster.History;

/// <summary>What an import must not bring into this cluster: expired events, and erased users.</summary>
internal sealed class ImportLimits(EventRetention retention, DateTimeOffset now, bool skipsExpired)
{
    private const string Choice = "on all nodes (0 keeps all), or accept the loss with --skip-expired.";

    public long OldestUnixMs { get; } =
        retention.Age > TimeSpan.Zero ? (now - retention.Age).ToUnixTimeMilliseconds() : 0;

    public Reason Expired { get; } =
        new(
            "expired",
            $"These are older than Cluster:Retention:JournalAge, which is {retention.Age.TotalDays:0.#} days. "
                + $"Raise it {Choice}"
        )
        {
            NeedsAttention = !skipsExpired,
        };

    public Reason TooLong { get; } =
        new(
            "room-too-long",
            $"The room has more than Cluster:Retention:JournalRows, which is {retention.Rows:N0} events, "
                + $"so its oldest will be deleted. Raise it {Choice}"
        )
        {
            NeedsAttention = !skipsExpired,
        };

    public HashSet<string> Erased { get; } = new(StringComparer.Ordinal);

    public bool IsTooLong(long events) => retention.Rows > 0 && events > retention.Rows;

    public long TimeOfEmptyRoom(DateTimeOffset? given) =>
        (given is { } at && at < now && at.ToUnixTimeMilliseconds() > OldestUnixMs ? at : now).ToUnixTimeMilliseconds();

    public ArchiveRoom WithoutErased(ArchiveRoom room) =>
        Erased.Count == 0
            ? room
            : room with
            {
                Members = [.. room.Members!.Where(member => !Erased.Contains(member.User))],
                Invited = [.. room.Invited!.Except(Erased)],
            };

    /// <summary>
    /// Returns null if nothing is left. A message stays as a deleted one, so that its thread does too.
    /// </summary>
    public ArchiveEntry? WithoutErased(ArchiveEntry entry)
    {
        if (Erased.Count == 0)
            return entry;
        if (Erased.Contains(entry.User ?? "") || Erased.Contains(entry.Whom ?? ""))
            return entry.Kind == ArchiveEntry.Message
                ? entry with
                {
                    Deleted = true,
                    Files = null,
                    Losses = [Reason.ErasedUser],
                }
                : null;
        if (entry.Reactions?.Values.Any(users => users.Any(Erased.Contains)) != true)
            return entry;
        var kept = entry
            .Reactions.Select(one => KeyValuePair.Create(one.Key, (IReadOnlyList<string>)[.. one.Value.Except(Erased)]))
            .Where(one => one.Value.Count > 0);
        return entry with { Reactions = new(kept), Losses = [.. entry.Losses, Reason.ErasedUser] };
    }
}
