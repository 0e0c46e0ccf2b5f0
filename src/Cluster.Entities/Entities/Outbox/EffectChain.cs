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
/// <remarks>
/// An entity that works off a queue continues one chain with the work of many commands. So each independent command
/// earns a credit, by which the entity shortens a long chain. A long chain earns none, so loops still end.
/// </remarks>
/// <param name="earlierEvents">The entity's events before it was loaded, which count as independent commands.</param>
internal sealed class ChainClock(long earlierEvents = 0)
{
    private const int ChainsMax = 256;
    private const int CreditPerCommand = 10;
    private const int CreditMax = 50_000;
    private const int IndependentUpTo = 2 * EntityLimits.EffectsPerCommandMax;
    private const int ShortenedAt = 9_000;
    private const int ShortenedBy = 5_000;

    private readonly Dictionary<long, int> _lengths = [];
    private int _credit = (int)Math.Min(earlierEvents * CreditPerCommand, CreditMax);

    /// <summary>Numbers the effects of one command. Call it for a command without effects too.</summary>
    /// <param name="effects">The effects.</param>
    /// <param name="cause">The chain of the effect that brought the command; null if none did.</param>
    public List<NewEffect> Number(IReadOnlyList<NewEffect> effects, EffectChain? cause)
    {
        var (id, length) = cause ?? EffectChain.Begin();
        if (length <= IndependentUpTo && !_lengths.ContainsKey(id))
            _credit = Math.Min(_credit + CreditPerCommand, CreditMax);
        if (cause is not null && effects.Count > 0)
        {
            (id, length) = Continue(id, length);
            if (_lengths.Count == ChainsMax)
                _lengths.Clear();
            _lengths[id] = length + effects.Count;
        }

        return [.. effects.Select((effect, i) => effect with { Chain = new(id, length + i + 1) })];
    }

    /// <summary>
    /// A shortened chain gets the next id, because other entities remember its length. Its other branches follow it
    /// there at no cost.
    /// </summary>
    private EffectChain Continue(long id, int length)
    {
        length = Math.Max(length, _lengths.GetValueOrDefault(id));
        var cost = _lengths.ContainsKey(id + 1) ? 0 : ShortenedBy;
        if (length < ShortenedAt || cost > _credit)
            return new(id, length);
        _credit -= cost;
        return Continue(id + 1, length - ShortenedBy);
    }
}
