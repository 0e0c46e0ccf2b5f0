using System.Collections;

namespace ActorCluster.Entities;

/// <summary>
/// Gives new entities their state. Rules may compare it with their <c>Initial</c>, which for classes and collections
/// needs the same objects. But what a rule changes in those objects must not reach another entity. Thread-safe.
/// </summary>
internal sealed class InitialState<TState>
    where TState : notnull
{
    private const int DepthMax = 8;

    private readonly Lock _lock = new();
    private readonly Func<TState> _ofRules;
    private readonly StateCodec<TState> _codec;
    private readonly bool _isConstant;
    private readonly TState _pristine;

    /// <summary>How the rules' state differs from its copy from the start, as by an ignored member.</summary>
    private readonly string? _usualDifference;

    public InitialState(TState first, Func<TState> ofRules, StateCodec<TState> codec)
    {
        _ofRules = ofRules;
        _codec = codec;
        _isConstant = !codec.MayBeMutable || CannotChange(first, depth: 0);
        _pristine = _isConstant ? first : codec.Read(codec.InitialJson);
        _usualDifference = FieldComparison.FindDifference(first, _pristine);
        var second = ofRules();
        HasChanged =
            !codec.Write(second).SequenceEqual(codec.InitialJson) && codec.FindDifference(second, first) is not null;
    }

    /// <summary>Whether the rules' <c>Initial</c> is no longer what it was at the start.</summary>
    public bool HasChanged { get; private set; }

    /// <summary>Returns a state that the caller may keep and change.</summary>
    public TState New() => _isConstant ? _pristine : _codec.Read(_codec.InitialJson);

    /// <summary>
    /// Calls a rule with the rules' own initial state, or with a copy if they have changed their own.
    /// </summary>
    public TResult Lend<TResult>(Func<TState, TResult> rule)
    {
        if (_isConstant)
            return rule(_pristine);
        lock (_lock)
        {
            var own = _ofRules();
            HasChanged =
                HasChanged
                || !_codec.Write(own).SequenceEqual(_codec.InitialJson)
                || FieldComparison.FindDifference(own, _pristine) != _usualDifference;
            return rule(HasChanged ? New() : own);
        }
    }

    /// <summary>A value of a mutable type may still be constant, for example if its arrays are empty.</summary>
    private static bool CannotChange(object? value, int depth)
    {
        if (value is null or Array { Length: 0 })
            return true;
        var facts = TypeFacts.Of(value.GetType());
        if (facts.IsCollection)
            return facts.IsImmutable && value is not ValueType and ICollection { Count: 0 };
        return facts is { IsMutable: false } and ({ IsOpaque: false } or { HasValueEquality: true })
            && value.GetType().Name != typeof(Memory<>).Name
            && value.GetType().Name != typeof(ReadOnlyMemory<>).Name
            && depth < DepthMax
            && facts.Fields.All(member => CannotChange(member.Field.GetValue(value), depth + 1));
    }
}
