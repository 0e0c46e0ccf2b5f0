using ActorCluster.Diagnosis;
using ActorCluster.Membership;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The retention in effect, which keeps whatever any node keeps. One node's setting therefore never deletes or hides
/// what another's keeps. Thread-safe.
/// </summary>
/// <param name="own">This node's setting.</param>
/// <param name="snapshot">Returns the current membership.</param>
/// <param name="clock">The node's clock.</param>
internal sealed class ClusterRetention(EventRetention own, Func<MembershipSnapshot> snapshot, TimeProvider clock)
{
    /// <summary>A node that has gone may only be restarting, so its setting counts for this long.</summary>
    public static readonly TimeSpan Remembered = TimeSpan.FromHours(1);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, (EventRetention Setting, long SeenAt)> _byNode = [];
    private MembershipSnapshot? _observed;
    private EventRetention _current = EventRetention.None;

    public EventRetention Own => own;

    public EventRetention Current => own == EventRetention.None ? own : Observe(snapshot());

    /// <summary>Returns a warning if members have different settings, and otherwise null.</summary>
    /// <remarks>It also notes the members, so that they are remembered even if no room is read meanwhile.</remarks>
    public Finding? Check()
    {
        var now = snapshot();
        Observe(now);
        var groups = Announced(now).GroupBy(node => node.Setting, node => node.Name).ToList();
        if (groups.Count < 2)
            return null;
        var settings = groups
            .Select(group => $"{Describe(group.Key)} on {string.Join(", ", group.Order(StringComparer.Ordinal))}")
            .Order(StringComparer.Ordinal);
        return Finding.Warning(
            Codes.RetentionDiffers,
            $"Cluster:Retention differs: {string.Join("; ", settings)}. "
                + "Whatever one of them keeps stays. Give all nodes the same settings."
        );
    }

    private static IEnumerable<(string Name, EventRetention Setting)> Announced(MembershipSnapshot now) =>
        from member in now.Members
        let setting = EventRetention.AnnouncedIn(member.Roles)
        where setting is not null
        select (member.Name, setting);

    private static string Describe(EventRetention setting) =>
        FormattableString.Invariant($"JournalAge={setting.Age.TotalDays:0.##}d and JournalRows={setting.Rows}");

    private EventRetention Observe(MembershipSnapshot now)
    {
        lock (_lock)
        {
            if (ReferenceEquals(now, _observed))
                return _current;
            _observed = now;
            foreach (var (name, setting) in Announced(now))
                _byNode[name] = (setting, clock.GetTimestamp());
            foreach (var (name, seen) in _byNode)
                if (clock.GetElapsedTime(seen.SeenAt) > Remembered)
                    _byNode.Remove(name);
            return _current = EventRetention.LongestOf([own, .. _byNode.Values.Select(seen => seen.Setting)])!;
        }
    }
}
