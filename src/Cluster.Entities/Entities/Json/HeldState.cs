namespace ActorCluster.Entities;

/// <summary>
/// One entity's state and its JSON. A command has verified its state, but a replay may reach one that JSON cannot hold,
/// because another build has written the events. Not thread-safe.
/// </summary>
internal sealed class HeldState<TState>(StateCodec<TState> codec, TState initial)
    where TState : notnull
{
    /// <summary>The JSON that gives the state whole; null if there is none, or it is not known yet.</summary>
    private byte[]? _json = codec.InitialJson;
    private string? _loss;

    /// <summary>The state itself, which the caller must not change.</summary>
    public TState Value { get; private set; } = initial;

    /// <summary>The size of the JSON; 0 if it is not known.</summary>
    public int Bytes => _json?.Length ?? 0;

    public void Set(TState state, byte[]? json)
    {
        Value = state;
        _json = json;
        _loss = null;
    }

    /// <summary>Returns what the state would lose in JSON; null for nothing.</summary>
    public string? FindLoss()
    {
        if (_json is null && _loss is null)
            (Value, _json, _loss) = codec.TryCopy(Value);
        return _loss;
    }

    /// <exception cref="InvalidDataException">The state cannot be serialized, or is too large.</exception>
    public byte[] ToJson() => _json is { Length: <= EntityLimits.StateBytesMax } ? _json : codec.Write(Value);

    /// <summary>Returns the state, or a copy if a rule could change it in place and then store nothing.</summary>
    /// <exception cref="InvalidDataException">The copy would lose data.</exception>
    public TState ForRules()
    {
        if (!codec.MayBeMutable)
            return Value;
        return FindLoss() is { } loss ? throw new InvalidDataException(loss) : codec.Read(_json!);
    }

    /// <summary>Applies a stored event. The rule's exceptions are passed on.</summary>
    public void Replay(Func<TState, TState> apply, bool wasCopied)
    {
        var before = Value;
        try
        {
            Set(apply(before), json: null);
        }
        catch (ArgumentException) when (_json is not null || !codec.MayBeMutable)
        {
            // Stored events may have been accepted without the comparer, with keys that it takes for duplicates.
            Set(apply(codec.ReadPlain(_json ?? codec.WriteAnySize(Value))), json: null);
        }

        if (wasCopied || codec.NeedsCopy(Value))
            (Value, _json, _loss) = codec.TryCopy(Value, codec.MayBeMutable && ReferenceEquals(before, Value));
    }
}
