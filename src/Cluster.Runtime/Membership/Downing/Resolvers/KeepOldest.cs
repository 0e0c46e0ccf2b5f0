using ActorCluster.Downing;

namespace ActorCluster.Membership;

/// <summary>
/// The split-brain resolver under which the side with the oldest voting member survives, so that coordinators and
/// singletons stay where they are.
/// </summary>
/// <param name="downIfAlone">
/// Whether the oldest member loses if it alone is partitioned from two or more others.
/// </param>
/// <param name="isStrict">
/// Whether the losing sides always stop. Otherwise they wait longer, and one of them survives if no other side has
/// downed it by then.
/// </param>
internal sealed class KeepOldest(bool downIfAlone, bool isStrict) : ISplitBrainResolver
{
    public string Name => "keep-oldest";

    public TimeSpan? Wait(Side side)
    {
        var isOldestAlone = side.Voters > 2 && side.VotersHeard == (side.HearsOldest ? 1 : side.Voters - 1);
        var wins = downIfAlone && isOldestAlone ? !side.HearsOldest : side.HearsOldest;
        if (wins)
            return side.WinnerWait;
        return isStrict ? null : 2 * Side.Last;
    }
}
