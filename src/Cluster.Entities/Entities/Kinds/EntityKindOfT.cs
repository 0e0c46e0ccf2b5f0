using System.Text.Json;

namespace ActorCluster.Entities;

/// <summary>The rules of a kind of entity, with the JSON serialization of its types. Thread-safe.</summary>
internal sealed class EntityKind<TState, TCommand, TEvent> : EntityKind
    where TState : notnull
    where TCommand : class
    where TEvent : class
{
    private readonly JsonSerializerOptions _json;
    private readonly string _schemaVersion;
    private readonly bool _hasTimers;

    /// <exception cref="InvalidOperationException">
    /// The commands or events have no stable names, or the initial state has a timer.
    /// </exception>
    /// <exception cref="InvalidDataException">The initial state cannot be serialized.</exception>
    public EntityKind(string name, IEntityRules<TState, TCommand, TEvent> rules, JsonSerializerOptions json)
        : base(name)
    {
        _json = Complete(json);
        Rules = rules;
        Commands = new JsonCodec<TCommand>(_json, "command");
        Events = new JsonCodec<TEvent>(_json, "event") { OnReset = Changes.ReportReset };
        var first = rules.Initial;
        States = new StateCodec<TState>(_json, first) { OnReset = Changes.ReportReset };
        Initial = new InitialState<TState>(first, () => rules.Initial, States);
        Effects = new EffectCodec(() => Others, _json);
        var optional = new OptionalRules(rules.GetType(), typeof(IEntityRules<TState, TCommand, TEvent>));
        IgnoredRule = optional.FindIgnored();
        _hasTimers = optional.Has(nameof(rules.TimerOf));
        HasEffects = optional.Has(nameof(rules.EffectsOf));
        if (optional.Has(nameof(rules.OnOutcome)))
            OutcomeBuild = rules.GetType().Module.ModuleVersionId.ToString("n")[..8];
        HasLookUps = optional.Has(nameof(rules.KeysOf));
        HasOwners = optional.Has(nameof(rules.OwnerOf));
        KeysVersion =
            $"{rules.KeysVersion}.{rules.StateVersion}{(HasLookUps ? "k" : "")}{(HasOwners ? WithOwners : "")}";
        if (rules.TimerOf(rules.Initial) is not null)
            throw new InvalidOperationException(
                "The initial state cannot have a timer, since every id has that state. Let an event set it."
            );
        var state = _json.GetTypeInfo(typeof(TState));
        _schemaVersion = $"{rules.StateVersion}:{StateSchema.HashOf(state)}";
        var initial = new CommandMeaning { CountsDefaults = true }.Of(new("", States.InitialJson), user: null, state);
        StateVersion = $"{_schemaVersion}:{StateSchema.HashOfTypes(state)}:{initial:x8}";
    }

    public IEntityRules<TState, TCommand, TEvent> Rules { get; }

    public override JsonCodec<TCommand> Commands { get; }

    public JsonCodec<TEvent> Events { get; }

    public StateCodec<TState> States { get; }

    public override EffectCodec Effects { get; }

    public InitialState<TState> Initial { get; }

    public override string? InitialWarning =>
        States.InitialLoss is { } loss ? $"The kind {Name} can store no command. {loss}"
        : Initial.HasChanged
            ? $"The Initial of the kind {Name} is not always the same, so states may be wrong. "
                + "Let it return a new object with the same values each time."
        : null;

    public override Type EventType => typeof(TEvent);

    /// <summary>
    /// The version that is stored with snapshots: the rules' own version and hashes of the state's JSON schema, its
    /// types and the initial state. After a change to any of them, a snapshot would differ from a replay.
    /// </summary>
    public string StateVersion { get; }

    /// <summary>A stored snapshot may have a version that leaves out the enums and the initial state.</summary>
    public bool AcceptsSnapshot(string version) => version == StateVersion || version == _schemaVersion;

    public override IJsonMemory NewMemory(string key) => new JsonMemory<TState, TCommand, TEvent>(this, IdOf(key));

    public override IClientKind ForClients() => new ClientKind<TState, TCommand, TEvent>(this, _json);

    public string? OwnerOf(TState state) => HasOwners ? Rules.OwnerOf(States.Lend(state)) : null;

    /// <inheritdoc cref="JsonRoundTrip.Read" path="/exception" />
    public TState ReadState(byte[] json) => States.Read(json);

    public override string? FindDifferingMember(byte[] state, byte[] other) =>
        States.FindDifference(ReadState(state), ReadState(other)) is { } difference
            ? typeof(TState).Name + difference.Path
            : null;

    /// <exception cref="InvalidDataException">The rules have failed.</exception>
    public EntityTimer<TCommand>? TimerOf(TState state) =>
        _hasTimers ? Guarded("TimerOf", () => Rules.TimerOf(States.Lend(state))) : null;

    public TState Apply(TState state, TEvent happened) =>
        Rules.Apply(state, happened) ?? throw new InvalidDataException("Apply returned null.");

    public override TEvent ReadEvent(NamedJson stored, (string Id, long Seq)? place = null)
    {
        if (RejectsChangedEvents)
            return ReadChecked(stored, acceptsAdditions: true);
        if (place is var (id, seq) && Events.FindChange(stored) is { } change)
            Changes.Report(stored.Name, change.Text, id, seq);
        return ReadOrUpgrade(stored);
    }

    /// <summary>Reads an event for a state. Decisions rest on that, so no value may be dropped.</summary>
    /// <inheritdoc cref="ReadEvent" path="/exception" />
    public TEvent ReadForReplay(NamedJson stored, (string Id, long Seq) place) =>
        RejectsChangedEvents ? ReadEventStrictly(stored) : ReadEvent(stored, place);

    public override TEvent ReadEventStrictly(NamedJson stored) => ReadChecked(stored, acceptsAdditions: false);

    public override NamedJson? CommandFor(string receiver, EffectBody effect, StoredOutcome outcome)
    {
        var read = Effects.Read(receiver, effect, outcome);
        return Guarded("OnOutcome", () => Rules.OnOutcome(read)) is { } command
            ? Commands.Write(command).Written
            : null;
    }

    /// <summary>Returns a state's keys, including that of its owner, sorted and without duplicates.</summary>
    /// <exception cref="InvalidDataException">The keys exceed a limit, or the rules have failed.</exception>
    public IReadOnlyList<string> KeysOf(TState state)
    {
        var keys = Guarded("KeysOf", () =>
            (Rules.KeysOf(States.Lend(state)) ?? []).Distinct().Take(EntityLimits.KeysPerEntityMax + 1).ToList()
        );
        if (keys.Count > EntityLimits.KeysPerEntityMax)
            throw new InvalidDataException(
                $"KeysOf returned more than {EntityLimits.KeysPerEntityMax} keys, which is the limit."
            );
        if (keys.Select(EntityLimits.KeyError).FirstOrDefault(found => found is not null) is { } error)
            throw new InvalidDataException($"KeysOf returned an invalid key. {error}");
        if (Guarded("OwnerOf", () => OwnerOf(state)) is { Length: > 0 } owner)
            keys.Add(
                EntityLimits.IsName(owner)
                    ? KeyTable.OwnerKey(owner)
                    : throw new InvalidDataException("OwnerOf returned an invalid user id.")
            );
        keys.Sort(StringComparer.Ordinal);
        return keys;
    }

    private static T Guarded<T>(string rule, Func<T> call)
    {
        try
        {
            return call();
        }
        catch (Exception cause)
        {
            throw new InvalidDataException($"{rule} threw {cause.GetType().Name}: {cause.Message}", cause);
        }
    }

    private TEvent ReadChecked(NamedJson stored, bool acceptsAdditions)
    {
        if (Events.FindChange(stored) is not { } change)
            return ReadOrUpgrade(stored);
        if (Upgrade(stored) is { } upgraded)
            return upgraded;
        if (acceptsAdditions && change.IsAddition)
            return ReadOrUpgrade(stored);
        var error = Events.ChangedError(stored, change).Message;
        const string Fix = "the stored names and numbers, or convert the event in the rules' Upgrade method.";
        throw change.IsAddition
            ? new InvalidDataException(
                $"{error} If that build is newer, retry once all nodes are updated. Otherwise restore {Fix}",
                new NewerBuildException()
            )
            : new InvalidDataException($"{error} Restore {Fix}");
    }

    private TEvent ReadOrUpgrade(NamedJson stored) =>
        Events.Read(stored)
        ?? Upgrade(stored)
        ?? throw new InvalidDataException(
            $"No event is named '{stored.Name}'. Update this node, or handle that name in the rules' Upgrade method."
        );

    private TEvent? Upgrade(NamedJson stored)
    {
        try
        {
            return Rules.Upgrade(stored.Name, JsonElement.Parse(stored.Json, JsonRow.ReadOptions));
        }
        catch (Exception cause)
        {
            throw new InvalidDataException($"Upgrade failed for the event '{stored.Name}': {cause.Message}", cause);
        }
    }
}
