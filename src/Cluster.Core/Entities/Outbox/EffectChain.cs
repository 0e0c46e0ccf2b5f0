namespace ActorCluster.Entities;

/// <summary>An effect's place among all effects that follow from one command, timer or transaction.</summary>
/// <param name="Id">A random number that these effects share.</param>
/// <param name="Length">How many of them are known to precede this one, plus one.</param>
internal readonly record struct EffectChain(long Id, int Length)
{
    public const int LengthMax = 10_000;

    public static readonly string TooLong =
        $"More than {LengthMax} effects have followed from one command, "
        + "so entities may be answering each other for ever.";

    public bool IsTooLong => Length > LengthMax;

    public static EffectChain Begin() => new(Random.Shared.NextInt64(), 0);
}

/// <summary>
/// Numbers one entity's effects within their chains, as a Lamport clock does. Counting only the hops would not stop a
/// loop that multiplies its effects, which fills the database long before it is deep.
/// </summary>
internal sealed class ChainClock
{
    private const int ChainsMax = 256;

    private readonly Dictionary<long, int> _lengths = [];

    /// <summary>Numbers the effects of one command.</summary>
    /// <param name="effects">The effects.</param>
    /// <param name="cause">The chain of the effect that brought the command; null if none did.</param>
    public List<NewEffect> Number(IReadOnlyList<NewEffect> effects, EffectChain? cause)
    {
        var (id, length) = cause ?? EffectChain.Begin();
        if (cause is not null)
        {
            length = Math.Max(length, _lengths.GetValueOrDefault(id));
            if (_lengths.Count == ChainsMax)
                _lengths.Clear();
            _lengths[id] = length + effects.Count;
        }

        return [.. effects.Select((effect, i) => effect with { Chain = new(id, length + i + 1) })];
    }
}
