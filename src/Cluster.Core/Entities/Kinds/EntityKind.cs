using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using System.Text.Json.Schema;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>One of the application's kinds of entity, for code that does not know its types.</summary>
internal abstract class EntityKind(string name)
{
    /// <summary>The first character of the keys of the application's entities. No other key begins with it.</summary>
    private const char KeyMarker = '\u0005';

    private const string IdPrefix = "entity/";

    private readonly string _keyPrefix = $"{KeyMarker}{name}/";

    public string Name => name;

    public static string PersistenceIdOf(string key) => string.Concat(IdPrefix, key.AsSpan(1));

    public static string KeyOfPersistenceId(string id) =>
        id.StartsWith(IdPrefix, StringComparison.Ordinal) ? KeyMarker + id[IdPrefix.Length..] : "";

    /// <summary>Returns an entity's name for error messages, such as "auction/lot-7".</summary>
    public static string Describe(string key) => key[1..];

    public string KeyOf(string id) => _keyPrefix + id;

    public string IdOf(string key) => key[_keyPrefix.Length..];

    public bool Has(string key) => key.StartsWith(_keyPrefix, StringComparison.Ordinal);

    public abstract IJsonMemory NewMemory(string key);

    public abstract IClientKind ForClients();
}

/// <summary>The rules of a kind of entity, with the JSON serialization of its types. Thread-safe.</summary>
internal sealed class EntityKind<TState, TCommand, TEvent> : EntityKind
    where TState : notnull
    where TCommand : class
    where TEvent : class
{
    private readonly JsonSerializerOptions _json;

    /// <exception cref="InvalidOperationException">
    /// The commands or events have no stable names, or the initial state has a timer.
    /// </exception>
    /// <exception cref="InvalidDataException">The initial state cannot be serialized.</exception>
    public EntityKind(string name, IEntityRules<TState, TCommand, TEvent> rules, JsonSerializerOptions json)
        : base(name)
    {
        _json = new JsonSerializerOptions(json);
        _json.TypeInfoResolver ??= new DefaultJsonTypeInfoResolver();
        _json.MakeReadOnly();
        Rules = rules;
        Commands = new JsonCodec<TCommand>(_json, "command");
        Events = new JsonCodec<TEvent>(_json, "event");
        InitialJson = WriteState(rules.Initial).Json;
        if (rules.TimerOf(rules.Initial) is not null)
            throw new InvalidOperationException(
                "The initial state cannot have a timer, since every id has that state. Let an event set it."
            );
        var shape = Encoding.UTF8.GetBytes(_json.GetJsonSchemaAsNode(typeof(TState)).ToJsonString());
        StateVersion = $"{rules.StateVersion}:{Convert.ToHexStringLower(SHA256.HashData(shape), 0, 8)}";
    }

    public IEntityRules<TState, TCommand, TEvent> Rules { get; }

    public JsonCodec<TCommand> Commands { get; }

    public JsonCodec<TEvent> Events { get; }

    public byte[] InitialJson { get; }

    /// <summary>
    /// The version that is stored with snapshots: the rules' own version and a hash of the state's JSON schema. The
    /// hash invalidates older snapshots when the state gains a property, because they would lack its value.
    /// </summary>
    public string StateVersion { get; }

    public override IJsonMemory NewMemory(string key) => new JsonMemory<TState, TCommand, TEvent>(this, IdOf(key));

    public override IClientKind ForClients() => new ClientKind<TState, TCommand, TEvent>(this, _json);

    /// <inheritdoc cref="JsonRoundTrip.WriteAndVerify" path="/exception" />
    public (byte[] Json, TState ReadBack) WriteState(TState state)
    {
        var (json, readBack) = JsonRoundTrip.WriteAndVerify(
            state,
            typeof(TState),
            _json,
            EntityLimits.StateBytesMax,
            "state"
        );
        return (json, (TState)readBack);
    }

    /// <inheritdoc cref="JsonRoundTrip.Read" path="/exception" />
    public TState ReadState(byte[] json) => (TState)JsonRoundTrip.Read(json, typeof(TState), _json, "state");

    /// <summary>Reads a stored event, of this version or an older one.</summary>
    /// <exception cref="InvalidDataException">The event is unknown, or does not fit its type.</exception>
    public TEvent ReadEvent(NamedJson stored) =>
        Events.Read(stored)
        ?? Upgrade(stored)
        ?? throw new InvalidDataException(
            $"No event is named '{stored.Name}'. Update this node, or handle that name in the rules' Upgrade method."
        );

    private TEvent? Upgrade(NamedJson stored)
    {
        try
        {
            return Rules.Upgrade(stored.Name, JsonElement.Parse(stored.Json));
        }
        catch (Exception cause)
        {
            throw new InvalidDataException($"Upgrade failed for the event '{stored.Name}': {cause.Message}", cause);
        }
    }
}
