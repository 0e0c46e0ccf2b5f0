using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <inheritdoc cref="IDrains" />
internal sealed class Drains(NodeState node, TimeProvider time) : IDrains
{
    public static readonly TimeSpan Longest = TimeSpan.FromDays(30);

    /// <summary>The deadline of an order that no operator gave: at once.</summary>
    public static readonly DateTimeOffset ByChecker = DateTimeOffset.UnixEpoch;

    public Task<DrainAnswer> DrainAsync(string node, TimeSpan within = default, CancellationToken cancel = default)
    {
        if (within < TimeSpan.Zero || within > Longest) throw new ArgumentOutOfRangeException(nameof(within), within, $"Give up to {Longest.TotalDays:0} days.");
        return OrderAsync(node, time.GetUtcNow() + within, cancel);
    }

    public Task<DrainAnswer> TakeBackAsync(string node, CancellationToken cancel = default) => OrderAsync(node, null, cancel, heedsChecker: true);

    public async Task<DrainAnswer> OrderAsync(string name, DateTimeOffset? emptyBy, CancellationToken cancel, bool heedsChecker = false)
    {
        if (node.Life is not { Joined.IsCompleted: true, Ended.IsCompleted: false } own)
            return new DrainAnswer(false, node.NotStarted ?? $"{node.Name} is no member yet; ask another node.");
        try
        {
            var members = (await own.Place.ReadAsync().WaitAsync(cancel).ConfigureAwait(false)).In.ToList();
            if (members.FindLast(l => l.Name == name) is not { } life) return new DrainAnswer(false, $"{name} is no live member; members are {string.Join(", ", members.Select(l => l.Name))}.");
            if (heedsChecker && life.EmptyBy == ByChecker) return new DrainAnswer(false, $"A checker drains {name} until it passes; the events say which.");
            return await own.Place.DrainAsync(life.Id, emptyBy).WaitAsync(cancel).ConfigureAwait(false)
                ? new DrainAnswer(true, "")
                : new DrainAnswer(false, "No other node would be left that takes rooms. Start one, or take back the order for another node.");
        }
        catch (StoreUnavailableException away)
        {
            return new DrainAnswer(false, $"The database is unavailable: {away.Message} It is safe to retry.");
        }
        finally
        {
            own.Wake();
        }
    }
}
