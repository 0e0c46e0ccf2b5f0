using System.Text.Json;

namespace ActorCluster.Entities;

/// <summary>
/// Writes and reads a kind's states. An entity always goes on from what its JSON gives, so that a running entity, a
/// replay and a snapshot agree. A state is rejected only if that would lose a public value. Thread-safe.
/// </summary>
internal sealed class StateCodec<TState>
    where TState : notnull
{
    private const string Noun = "state";

    /// <summary>Up to this size, copying the state after each event adds little to a replay.</summary>
    private const int CheapCopyBytesMax = 2_048;

    private readonly JsonSerializerOptions _options;
    private readonly CollectionComparers? _comparers;
    private readonly ValueReader _reader;
    private readonly TState _initial;
    private readonly Difference? _initialReset;
    private readonly bool _mayBeConverted;

    /// <exception cref="InvalidDataException">The initial state cannot be serialized.</exception>
    public StateCodec(JsonSerializerOptions options, TState initial)
    {
        _options = options;
        _comparers = CollectionComparers.In(initial);
        InitialJson = Write(initial);
        _reader = new(typeof(TState), options, Noun, [.. _comparers?.All ?? []]);
        _initial = initial;
        var verdict = new CopyCheck(options, isState: true).Run(initial, Read(InitialJson), typeof(TState));
        InitialLoss = verdict.Loss is { } loss ? JsonRoundTrip.Describe(loss, typeof(TState), Noun) : null;
        _initialReset = verdict.Reset;
        MayBeMutable = TypeFacts.MayBeMutable(typeof(TState), options);
        _mayBeConverted = JsonShape.TypesIn(options.GetTypeInfo(typeof(TState))).Exists(StoredMembers.MayBeConverted);
    }

    /// <summary>Whether a rule could change a state in place, so that each rule needs a copy of its own.</summary>
    public bool MayBeMutable { get; }

    /// <summary>Is told of a state whose private state, subclass or comparer is not stored.</summary>
    public Action<string> OnReset { get; init; } = _ => { };

    public byte[] InitialJson { get; }

    /// <summary>What the initial state loses in JSON; null for nothing.</summary>
    public string? InitialLoss { get; }

    public TState Copy(TState state) => Read(WriteAnySize(state));

    /// <summary>
    /// Returns whether the next event needs a copy of a state, in a command and in a replay alike. JSON may change the
    /// state by design, and a mutable one may hold a constant or a part of an event.
    /// </summary>
    public bool NeedsCopy(TState state) => MayBeMutable || _mayBeConverted || _comparers?.AreMissingIn(state) == true;

    /// <summary>
    /// Returns a state's copy and JSON, of any size. If JSON would lose data, returns the state itself and the reason.
    /// </summary>
    public (TState State, byte[]? Json, string? Loss) TryCopy(TState state, bool isChangedInPlace = false)
    {
        try
        {
            var json = WriteAnySize(state);
            var copy = Read(json);
            return Compare(state, copy, isChangedInPlace).Loss is { } loss ? (state, null, loss) : (copy, json, null);
        }
        catch (InvalidDataException cause)
        {
            return (state, null, cause.Message);
        }
    }

    /// <summary>Reads a snapshot's state. Its version does not tell whether each property can still be set.</summary>
    /// <exception cref="InvalidDataException">The JSON does not fit the type.</exception>
    public TState ReadSaved(byte[] json)
    {
        var state = Read(json);
        return
            !Write(state).SequenceEqual(json)
            && ShapeCheck.FindChange(new("", json), _options.GetTypeInfo(typeof(TState))) is { } change
            ? throw new InvalidDataException(change.Text)
            : state;
    }

    /// <summary>Returns the state for a rule that must not change it: a copy, if the rule could.</summary>
    public TState Lend(TState state) => MayBeMutable ? Copy(state) : state;

    /// <exception cref="InvalidDataException">The state cannot be serialized, or is too large.</exception>
    public byte[] Write(TState state) =>
        JsonRoundTrip.Write(state, typeof(TState), _options, Noun, EntityLimits.StateBytesMax);

    /// <exception cref="InvalidDataException">The state cannot be serialized.</exception>
    public byte[] WriteAnySize(TState state) => JsonRoundTrip.Write(state, typeof(TState), _options, Noun);

    /// <summary>Returns a state's JSON, and the copy that deserializing it gives.</summary>
    /// <exception cref="InvalidDataException">The state cannot be serialized, is too large, or would lose data.</exception>
    public (byte[] Json, TState ReadBack, bool IsExact) WriteAndVerify(TState state, bool isChangedInPlace)
    {
        var json = Write(state);
        var copy = Read(json);
        var (loss, isExact) = Compare(state, copy, isChangedInPlace);
        // Rules may recognize a constant by equality, which a copy of its lists does not keep.
        if (isExact && (json.Length <= CheapCopyBytesMax || state.Equals(_initial)))
            isExact = state.Equals(copy);
        return (InitialLoss ?? loss) is { } reason ? throw new InvalidDataException(reason) : (json, copy, isExact);
    }

    /// <inheritdoc cref="JsonRoundTrip.Read" path="/exception" />
    public TState Read(byte[] json)
    {
        var state = _reader.Read(json);
        return (TState)(_comparers?.Restore(state) ?? state);
    }

    /// <summary>Reads a state without its comparers.</summary>
    public TState ReadPlain(byte[] json) => (TState)_reader.Read(json);

    /// <summary>Returns a public value in which two states differ; null if there is none.</summary>
    public Difference? FindDifference(TState state, TState other) =>
        new CopyCheck(_options, isState: false).Run(state, other, typeof(TState)).Loss;

    private (string? Loss, bool IsExact) Compare(TState state, TState copy, bool isChangedInPlace = false)
    {
        var check = new CopyCheck(_options, isState: true) { IsChangedInPlace = isChangedInPlace };
        var verdict = check.Run(state, copy, typeof(TState));
        if (verdict.Loss is { } loss)
            return (JsonRoundTrip.Describe(loss, typeof(TState), Noun), false);
        if ((_initialReset ?? verdict.Reset) is { } reset)
            OnReset($"{typeof(TState).Name}{reset}");
        return (null, verdict.IsExact);
    }
}
