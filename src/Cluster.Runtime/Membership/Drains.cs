using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <inheritdoc cref="IDrains" />
internal sealed class Drains(NodeState node, TimeProvider time) : IDrains
{
    public static readonly TimeSpan Longest = TimeSpan.FromDays(30);

    /// <summary>The deadline that marks a drain requested by a checker. It means "at once".</summary>
    public static readonly DateTimeOffset ByChecker = DateTimeOffset.UnixEpoch;

    public Task<DrainAnswer> DrainAsync(string node, TimeSpan within = default, CancellationToken cancel = default)
    {
        if (within < TimeSpan.Zero || within > Longest)
            throw new ArgumentOutOfRangeException(nameof(within), within, $"Give up to {Longest.TotalDays:0} days.");
        return RequestAsync(node, time.GetUtcNow() + within, cancel);
    }

    public Task<DrainAnswer> TakeBackAsync(string node, CancellationToken cancel = default) =>
        RequestAsync(node, null, cancel, heedsChecker: true);

    public async Task<DrainAnswer> RequestAsync(
        string name,
        DateTimeOffset? drainBy,
        CancellationToken cancel,
        bool heedsChecker = false
    )
    {
        if (node.Membership is not { Joined.IsCompleted: true, Ended.IsCompleted: false } own)
            return new DrainAnswer(false, node.NotStarted ?? $"{node.Name} is no member yet; ask another node.");
        try
        {
            var members = (await own.Table.ReadAsync().WaitAsync(cancel).ConfigureAwait(false)).Members.ToList();
            if (members.FindLast(row => row.Name == name) is not { } incarnation)
                return new DrainAnswer(
                    false,
                    $"{name} is no live member; members are {string.Join(", ", members.Select(row => row.Name))}."
                );
            if (heedsChecker && incarnation.DrainBy == ByChecker)
                return new DrainAnswer(false, $"A checker drains {name} until it passes; the events say which.");
            return await own.Table.DrainAsync(incarnation.Id, drainBy).WaitAsync(cancel).ConfigureAwait(false)
                ? new DrainAnswer(true, "")
                : new DrainAnswer(
                    false,
                    "No other node would be left that takes rooms. Start one, or take back the order for another node."
                );
        }
        catch (StoreUnavailableException failure)
        {
            return new DrainAnswer(false, $"The database is unavailable: {failure.Message} It is safe to retry.");
        }
        finally
        {
            own.Wake();
        }
    }
}
