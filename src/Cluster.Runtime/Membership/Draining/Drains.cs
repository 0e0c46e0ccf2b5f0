using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <inheritdoc cref="IDrains" />
internal sealed class Drains(NodeState node, TimeProvider time) : IDrains
{
    public static readonly TimeSpan DurationMax = TimeSpan.FromDays(30);

    /// <summary>
    /// The deadline that marks a drain as requested by a checker, which is a configured health check of a node. It lies
    /// in the past, so the node is drained at once.
    /// </summary>
    public static readonly DateTimeOffset CheckerDeadline = DateTimeOffset.UnixEpoch;

    public Task<DrainAnswer> DrainAsync(string node, TimeSpan within = default, CancellationToken cancel = default)
    {
        if (within < TimeSpan.Zero || within > DurationMax)
            throw new ArgumentOutOfRangeException(
                nameof(within),
                within,
                $"The duration of a drain must be 0 to {DurationMax.TotalDays:0} days."
            );
        return RequestAsync(node, time.GetUtcNow() + within, cancel);
    }

    public Task<DrainAnswer> TakeBackAsync(string node, CancellationToken cancel = default) =>
        RequestAsync(node, null, cancel, respectsChecker: true);

    /// <summary>Stores or cancels a drain request.</summary>
    /// <param name="name">The name of the node.</param>
    /// <param name="drainBy">The deadline of the drain; null cancels it.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <param name="respectsChecker">Whether to reject the request while a checker drains the node.</param>
    public async Task<DrainAnswer> RequestAsync(
        string name,
        DateTimeOffset? drainBy,
        CancellationToken cancel,
        bool respectsChecker = false
    )
    {
        if (node.Membership is not { Joined.IsCompleted: true, Ended.IsCompleted: false } membership)
            return new DrainAnswer(false, node.NotStarted ?? $"{node.Name} is not a member yet; ask another node.");
        try
        {
            var members = (await membership.Table.ReadAsync().WaitAsync(cancel).ConfigureAwait(false)).Members.ToList();
            if (members.FindLast(row => row.Name == name) is not { } incarnation)
                return new DrainAnswer(
                    false,
                    $"{name} is not a live member; members are {string.Join(", ", members.Select(row => row.Name))}."
                );
            if (respectsChecker && incarnation.DrainBy == CheckerDeadline)
                return new DrainAnswer(
                    false,
                    $"A checker is draining {name} until its health check passes again. "
                        + "The event log names the checker."
                );
            return await membership.Table.DrainAsync(incarnation.Id, drainBy).WaitAsync(cancel).ConfigureAwait(false)
                ? new DrainAnswer(true, "")
                : new DrainAnswer(
                    false,
                    "No other node would be left to host rooms. Start one, or cancel the drain of another node."
                );
        }
        catch (StoreUnavailableException failure)
        {
            return new DrainAnswer(false, $"The database is unavailable: {failure.Message} It is safe to retry.");
        }
        finally
        {
            membership.Wake();
        }
    }
}
