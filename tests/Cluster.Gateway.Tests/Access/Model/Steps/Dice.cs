namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>All chance of one sequence.</summary>
internal sealed class Dice(int seed)
{
    private readonly Random _random = new(seed);
    private int _markers;

    public int Seed => seed;

    /// <summary>Ends every name and marker of this sequence.</summary>
    public string Tag { get; } = $"s{seed}q";

    public string Marker() => $"m{++_markers}{Tag}";

    public string FormerMarker() => $"m{1 + _random.Next(_markers)}{Tag}";

    public bool Chance(int percent) => _random.Next(100) < percent;

    public long Below(long limit) => _random.NextInt64(limit);

    public T Of<T>(params IReadOnlyList<T> choices) => choices[_random.Next(choices.Count)];

    /// <summary>Mostly one of those that fit, so that a sequence gets somewhere; sometimes any.</summary>
    public T Mostly<T>(IReadOnlyList<T> choices, Func<T, bool> fits) =>
        choices.Where(fits).ToList() is { Count: > 0 } fitting && Chance(85) ? Of(fitting) : Of(choices);
}
