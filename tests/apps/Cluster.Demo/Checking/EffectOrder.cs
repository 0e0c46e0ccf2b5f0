using System.Globalization;

namespace ActorCluster.Demo.Checking;

/// <summary>
/// What a controller did to the outside, in the order in which it happened: after the first effect of a term there must
/// be none of an earlier one, and no term has two processes.
/// </summary>
internal sealed class EffectOrder
{
    private long _process;

    /// <summary>The highest that was seen.</summary>
    public long Term { get; private set; }

    public long Effects { get; private set; }

    public long Terms { get; private set; }

    /// <summary>Effects that were out of order.</summary>
    public long Overlapping { get; private set; }

    /// <summary>The first of them, in words.</summary>
    public string? Finding { get; private set; }

    /// <summary>Takes the next effect.</summary>
    public void Take(long term, long process)
    {
        Effects++;
        if (term > Term)
        {
            (Term, _process) = (term, process);
            Terms++;
            return;
        }
        if (term < Term || process != _process)
        {
            Overlapping++;
            Finding ??= string.Create(
                CultureInfo.InvariantCulture,
                $"Effect {Effects} was of term {term} in process {process}, after one of term {Term} in process {_process}."
            );
        }
    }
}
