using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>One of the application's kinds of entity, for code that does not know its types.</summary>
internal abstract class EntityKind(string name)
{
    /// <summary>The first character of the keys of the application's entities. No other key begins with it.</summary>
    private const char KeyMarker = '\u0005';

    /// <summary>The end of <see cref="KeysVersion"/> for a kind with owners.</summary>
    public const string WithOwners = "o";

    private const string IdPrefix = "entity/";

    private readonly string _keyPrefix = $"{KeyMarker}{name}/";

    public string Name => name;

    /// <summary>The beginning of the persistence ids of this kind's entities.</summary>
    public string PersistenceIdPrefix { get; } = $"{IdPrefix}{name}/";

    /// <summary>The kinds of this node, to which its effects go.</summary>
    public KindNames Others { get; init; } = KindNames.None;

    /// <summary>The class of the application's rules.</summary>
    public Type? RulesType { get; init; }

    /// <inheritdoc cref="EntityOptions.RejectChangedEvents" />
    public bool RejectsChangedEvents { get; init; }

    public ChangedEvents Changes { get; } = new(name);

    /// <inheritdoc cref="OptionalRules.FindIgnored" path="/summary" />
    public string? IgnoredRule { get; protected init; }

    public bool HasEffects { get; protected init; }

    /// <summary>Identifies the build of the rules' assembly, if they handle outcomes; otherwise null.</summary>
    public string? OutcomeBuild { get; protected init; }

    /// <summary>Whether the application can look entities up by keys of its own.</summary>
    public bool HasLookUps { get; protected init; }

    public bool HasOwners { get; protected init; }

    /// <summary>Whether the kind stores keys, for look-ups or for owners.</summary>
    public bool HasKeys => HasLookUps || HasOwners;

    /// <summary>A text that changes whenever the stored keys must be rebuilt.</summary>
    public string KeysVersion { get; protected init; } = "";

    /// <summary>The finding about the rules' initial state; null for none.</summary>
    public abstract string? InitialWarning { get; }

    public abstract JsonCodec Commands { get; }

    public abstract EffectCodec Effects { get; }

    public abstract Type EventType { get; }

    /// <summary>Returns a read-only copy of the application's serializer options.</summary>
    public static JsonSerializerOptions Complete(JsonSerializerOptions json)
    {
        var complete = new JsonSerializerOptions(json);
        complete.TypeInfoResolver ??= new DefaultJsonTypeInfoResolver();
        complete.MakeReadOnly();
        return complete;
    }

    /// <summary>Returns the persistence id of the entity with an <see cref="EffectAddress"/>.</summary>
    public static string PersistenceIdAt(string address) => IdPrefix + address;

    public static bool IsKey(string key) => key.StartsWith(KeyMarker);

    public static string PersistenceIdOf(string key) => string.Concat(IdPrefix, key.AsSpan(1));

    public static string KeyOfPersistenceId(string id) =>
        id.StartsWith(IdPrefix, StringComparison.Ordinal) ? KeyMarker + id[IdPrefix.Length..] : "";

    /// <summary>Returns an entity's name for error messages, such as "auction/lot-7".</summary>
    public static string Describe(string key) => key[1..];

    public string KeyOf(string id) => _keyPrefix + id;

    public string IdOf(string key) => key[_keyPrefix.Length..];

    public bool Has(string key) => key.StartsWith(_keyPrefix, StringComparison.Ordinal);

    /// <summary>Reports a replayed state that JSON cannot hold.</summary>
    /// <exception cref="InvalidDataException">The kind rejects changes.</exception>
    public void ReportLoss(string id, string loss)
    {
        if (RejectsChangedEvents)
            throw new InvalidDataException(loss);
        Changes.ReportLoss(id, loss);
    }

    public abstract IJsonMemory NewMemory(string key);

    public abstract IClientKind ForClients();

    /// <summary>Returns the path of the first member in which two states differ; null if they are equal.</summary>
    public abstract string? FindDifferingMember(byte[] state, byte[] other);

    /// <summary>Reads a stored event, of this version or an older one.</summary>
    /// <param name="stored">The event.</param>
    /// <param name="place">
    /// Where it is stored, for reporting a changed type; null if loading its entity reports that.
    /// </param>
    /// <exception cref="InvalidDataException">The event is unknown, or does not fit its type.</exception>
    public abstract object ReadEvent(NamedJson stored, (string Id, long Seq)? place = null);

    /// <summary>
    /// Reads a stored event, but never one that would be misread. What is decided on such an event stays wrong after
    /// its type is repaired.
    /// </summary>
    /// <exception cref="InvalidDataException">The event is unknown, or its type has changed.</exception>
    public abstract object ReadEventStrictly(NamedJson stored);

    /// <summary>Returns the command for the outcome of an effect that this kind has sent; null for none.</summary>
    /// <exception cref="InvalidDataException">The outcome cannot be read, or the rules have failed.</exception>
    public abstract NamedJson? CommandFor(string receiver, EffectBody effect, StoredOutcome outcome);

    /// <exception cref="InvalidDataException">The event cannot be read.</exception>
    public EntityEntry<TEvent> EntryOf<TEvent>(string key, JsonItem item)
    {
        var id = IdOf(key);
        var at = DateTimeOffset.FromUnixTimeMilliseconds(item.AtUnixMs);
        return new(id, item.Seq, at, item.User, (TEvent)ReadEvent(item.Content, (id, item.Seq)));
    }
}
