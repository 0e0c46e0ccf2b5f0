using System.Text.Encodings.Web;
using System.Text.Json;

namespace ActorCluster.Entities;

/// <summary>Settings of a kind of entity. They must be the same on all nodes.</summary>
public sealed class EntityOptions
{
    /// <summary>
    /// Only members with this Akka.Cluster role host the entities, and each of them must call <c>WithEntities</c> for
    /// this kind. If it is null (the default), all nodes that make that call host the entities.
    /// </summary>
    /// <remarks>
    /// Without a role, the kind's nodes give themselves the role <c>actorcluster-entity-KIND</c>. If a member has the
    /// role but not the kind, calls can fail, a finding names that member, and the nodes with the kind restart after a
    /// minute. To add, change or remove the role, first stop all nodes that have the kind: a node that would host it
    /// beside a member with another role does not start.
    /// </remarks>
    public string? Role { get; set; }

    /// <summary>
    /// What happens to a stored event that no longer fits its type, as after a property was renamed. By default it is
    /// passed to the rules' <c>Upgrade</c> method, and its entity cannot be loaded unless that converts it. If this is
    /// false, it is read as well as possible and reported, and the state may be wrong.
    /// </summary>
    /// <remarks>
    /// <para>
    /// An event does not fit if it has a stored property that no member reads, lacks one that has no default, or has an
    /// enum's number that now has another name (event 2371 in the log). With this option, an entity also cannot be
    /// loaded if its replay gives a state that would lose data (event 2373); without it, reads lack that data and
    /// commands fail. If an event only has a further property or enum member, as one of a newer build does, the error
    /// is transient, and streams and feed handlers still get the event.
    /// </para>
    /// <para>
    /// The check misses an event that a snapshot covers, a changed converter, another type that reads the same JSON, a
    /// stored property that becomes a computed one, an enum's value after the first 64 different ones in an event, and
    /// a missing property that your options or attributes would leave out for null or its default.
    /// </para>
    /// </remarks>
    public bool RejectChangedEvents { get; set; } = true;

    /// <summary>
    /// The serializer options for states, commands and events. By default, public properties and fields are written in
    /// camel case.
    /// </summary>
    /// <remarks>
    /// <para>
    /// An entity always goes on from what was stored. A command fails if a public value would be lost, as with a
    /// property that cannot be set, a derived type with data of its own but no <c>JsonDerivedType</c>, or a stack,
    /// which the serializer reverses. Private fields, caches, a subclass without data and the sharing of one object by
    /// two members are reset, and the node reports that once (event 2374). Mark a cache with <c>[JsonIgnore]</c> to
    /// avoid the report.
    /// </para>
    /// <para>
    /// A set or dictionary in a state keeps the comparer that it has in <c>Initial</c>, or gets from your constructor.
    /// Any other comparer is reset, and the command fails only if items would be lost. Give sorted texts
    /// <c>StringComparer.Ordinal</c>, because their default order depends on each thread's culture.
    /// </para>
    /// <para>
    /// The serializer changes some values by design. A value with your own converter becomes what that reads back. A
    /// member of the type <c>object</c> becomes a <c>JsonElement</c>. One that is declared as an interface becomes a
    /// plain collection; <c>IReadOnlySet</c> cannot be read, so use <c>ImmutableHashSet</c>. A copy of a
    /// <c>JsonObject</c> ignores the case of keys, unless you turn off <c>PropertyNameCaseInsensitive</c>. A local
    /// <c>DateTime</c> is read in the time zone of the node that reads it, so use UTC or <c>DateTimeOffset</c>. Half of
    /// a surrogate pair becomes U+FFFD. Each command leaves separate copies of collections and classes, so do not
    /// compare them with <c>==</c>.
    /// </para>
    /// <para>
    /// A state with arrays, or with mutable, ignored or converted members, is copied and checked after each event, also
    /// in a replay. That takes in the order of 0.1 ms for each KB. So when snapshots are ignored, such an entity with
    /// 100,000 events can be unavailable for a minute or more.
    /// </para>
    /// <para>
    /// A node that sends effects to a kind with its own options must call <c>WithEntities</c> for that kind. Otherwise
    /// it writes the command with the sender's options or the default ones, and the effect can be stuck. It also needs
    /// the kind for a command type that has different names in several hierarchies.
    /// </para>
    /// </remarks>
    public JsonSerializerOptions Json { get; set; } =
        new(JsonSerializerDefaults.Web)
        {
            IncludeFields = true,
            // Otherwise each character outside ASCII would take six bytes.
            Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        };
}
