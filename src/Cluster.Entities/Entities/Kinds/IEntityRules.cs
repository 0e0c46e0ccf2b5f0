using System.Text.Json;

namespace ActorCluster.Entities;

/// <summary>
/// The rules of a kind of entity: pure functions that use no clock, randomness or IO. One instance serves all entities.
/// </summary>
/// <remarks>
/// All three types are stored or sent as JSON. Give each command and event a name that never changes, by
/// <see cref="System.Text.Json.Serialization.JsonDerivedTypeAttribute"/> on its base type.
/// </remarks>
/// <typeparam name="TState">The entity's state. It should be immutable; at most 100 KB of JSON.</typeparam>
/// <typeparam name="TCommand">The base type of the commands; at most 32 KB of JSON each.</typeparam>
/// <typeparam name="TEvent">The base type of the events; at most 32 KB of JSON each.</typeparam>
public interface IEntityRules<TState, TCommand, TEvent>
    where TState : notnull
    where TCommand : class
    where TEvent : class
{
    /// <summary>
    /// The state of an entity without events. Each replay starts from it, so a change affects all entities.
    /// </summary>
    /// <remarks>
    /// <para>
    /// It is not stored, so it must have the same values in every process; a node that sees it change reports a
    /// finding. If it would lose data in JSON, the node starts with a finding, and the kind can be read but stores no
    /// command. Raise <c>StateVersion</c> when you change it, which also rebuilds the keys.
    /// </para>
    /// <para>
    /// With a mutable state, return a new object each time, and do not compare with it in <c>Apply</c>. Each rule gets
    /// a copy of such a state, and only what <c>Apply</c> returns is kept. Rules must not change objects that they keep
    /// themselves, such as static ones, or cast a read-only collection in order to change it.
    /// </para>
    /// </remarks>
    TState Initial { get; }

    /// <summary>
    /// The version of the state. Raise it when you change <see cref="Apply"/> so that stored events lead to a different
    /// state. Snapshots of other versions are ignored, and the state is then rebuilt from all events.
    /// </summary>
    /// <remarks>
    /// Snapshots are ignored automatically once <c>Initial</c>, the names or types of the state's properties, or its
    /// enums change. Raise the version for any other change that gives stored events another result: in <c>Upgrade</c>,
    /// an event's type, a comparer, the code of your types, or a type with a converter. Raise it too after you have
    /// repaired a type that misread events, because snapshots and keys may hold the wrong state.
    /// </remarks>
    int StateVersion => 1;

    /// <summary>
    /// Returns the events of a command, or its rejection. If it throws, the call fails and nothing is stored.
    /// </summary>
    Decision<TEvent> Decide(TState state, TCommand command, CommandContext context);

    /// <summary>
    /// Returns the state after an event. It is also called for stored events, whenever the entity is loaded.
    /// </summary>
    TState Apply(TState state, TEvent happened);

    /// <summary>
    /// Returns the command that an entity in this state sends itself, and when; null for none. The timer fires once for
    /// as long as its time and command stay the same. It fires even if the entity is unloaded or its node has crashed,
    /// and before any command that arrives after its time.
    /// </summary>
    /// <remarks>
    /// <para>
    /// Two commands count as the same if they differ only in a member with <c>[JsonIgnore]</c>, or in the order of a
    /// member that is declared as a set or a dictionary. The order in a list counts, so sort a list that you make from
    /// a set.
    /// </para>
    /// <para>
    /// A timer has also fired if its command is rejected, which is logged, or changes nothing. Only a snapshot records
    /// that, so the command is decided once more if the node crashes at that moment, or if snapshots are ignored. After
    /// a change of this method, such a timer fires again with a changed command; one that has caused an event needs
    /// another time.
    /// </para>
    /// <para>
    /// A repeating timer catches up after an outage, before any command. If it is still due after 5,000 rounds, and
    /// would need more than 100,000 further ones, the node logs a warning (event 2370) and lets commands in. The timer
    /// then gets 1,000 rounds a minute.
    /// </para>
    /// </remarks>
    EntityTimer<TCommand>? TimerOf(TState state) => null;

    /// <summary>
    /// Converts a stored event whose name no current type has. Return null if the name is unknown; the entity then
    /// cannot be loaded.
    /// </summary>
    /// <remarks>
    /// <para>
    /// A new property of an event needs no conversion if it has a default. A <c>JsonSerializerContext</c> in a project
    /// for .NET 10 or earlier skips the initializer of an <c>init</c> property, so do not give the default that way. A
    /// struct needs <c>[JsonConstructor]</c> for its defaults to apply, written <c>[method: JsonConstructor]</c> on a
    /// record struct. A tuple is stored by position, so keep its order.
    /// </para>
    /// <para>
    /// In a rolling update, an older build ignores a new property of an event or a command while it has its constant
    /// default, or is computed. That holds for 128 such properties in a value, and for defaults of up to 100 characters
    /// of JSON. An older build fails a call whose command it does not know or would misread. <c>GetAsync</c> gives
    /// defaults for the properties that the state on the entity's node lacks, so keep the stored names in states too.
    /// </para>
    /// </remarks>
    /// <param name="name">The name under which it was stored.</param>
    /// <param name="data">Its JSON.</param>
    TEvent? Upgrade(string name, JsonElement data) => null;

    /// <summary>
    /// Returns what follows from a new event: at most 100 effects for all events of a command. They are stored in the
    /// event's commit. It is never called for a replay. If it throws, the command fails and nothing is stored.
    /// </summary>
    /// <param name="state">The state after the event.</param>
    /// <param name="happened">The event.</param>
    /// <param name="context">The circumstances of the event's command.</param>
    IEnumerable<Effect> EffectsOf(TState state, TEvent happened, CommandContext context) => [];

    /// <summary>
    /// Turns the outcome of an entity's effect into a command, which that entity then gets once; null for none.
    /// </summary>
    /// <remarks>
    /// <para>
    /// The sender's nodes must call <c>WithEntities</c> for the receivers' kinds, in order to read their events;
    /// <c>EntityOptions.Role</c> keeps them from hosting those. An outcome is not ordered with the receiver's own
    /// effects, nor an effect with a direct <c>SendAsync</c>. A job that is retried after its outcome gives no second
    /// one. An entity is not told of an outcome that an operator skips, and a deleted entity's outcomes are dropped.
    /// </para>
    /// <para>
    /// An outcome goes to the build of the rules' assembly that sent its effect, or to any build if no node runs that
    /// one. So deploy a branch ahead of its effect if you may go back a build.
    /// </para>
    /// </remarks>
    TCommand? OnOutcome(EffectOutcome outcome) => null;

    /// <summary>
    /// Returns the keys by which <see cref="IEntities{TState, TCommand, TEvent}.FindAsync"/> finds an entity in this
    /// state: at most 32, of 1 to 256 UTF-16 code units. They are stored in the commit of its events.
    /// </summary>
    IEnumerable<string> KeysOf(TState state) => [];

    /// <summary>
    /// The version of the keys. Raise it when <see cref="KeysOf"/> or <see cref="OwnerOf"/> would return something else
    /// for a stored entity. The keys of all entities are then rebuilt.
    /// </summary>
    /// <remarks>
    /// Keys are also rebuilt when one of the two methods is first added, and when <c>StateVersion</c> is raised. It can
    /// also happen when the cluster has no record of the kind's last host.
    /// The rebuild scans the whole journal. An entity that it cannot read keeps its old keys and is logged (event
    /// 2372). A finding then stays until that entity is deleted, stores an event, or is read by the next rebuild.
    /// </remarks>
    int KeysVersion => 1;

    /// <summary>
    /// Returns the user whose data an entity in this state is; null for none. That user's export has the entity, and
    /// their erasure deletes it.
    /// </summary>
    /// <remarks>
    /// <para>
    /// Only the current owner counts: their export has all the entity's events, and a former owner's erasure does not
    /// reach it. In an export, an entity that cannot be read, or is deleted while it is read, has an <c>error</c>, and
    /// lacks its <c>state</c> or its later events. The tool exits with 1 after an incomplete export or erasure.
    /// </para>
    /// <para>
    /// An erasure waits 5 seconds for the effects and outcomes that concern the user, and then searches again, at most
    /// 20 times. They are those to or from an entity that it has found, those from a command to an entity that the user
    /// owned just before or after it, and those that have the user's id as a whole JSON value or name. An id of digits
    /// also matches an equal number, unless the JSON is indented. Other effects are not found, such as one between two
    /// shared entities, one for an entity that was deleted before the erasure, or a rejection by such an entity. Nor
    /// can the erasure foresee what a later timer, job or command gives the user. Its result counts only messages, not
    /// entities, and its <c>Remains</c> names at most 20 entities and effects, the failures first.
    /// </para>
    /// </remarks>
    string? OwnerOf(TState state) => null;

    /// <summary>
    /// Returns a last command, which is decided before an erasure deletes the entity; null for none. If it is rejected,
    /// the entity is kept, and the erasure reports the reason.
    /// </summary>
    /// <remarks>
    /// <para>
    /// The command is decided in the commit of the deletion. A user's entities are deleted in no set order, so an
    /// effect from one to another may be dropped, unless the receiver's rules keep it until the effect has come.
    /// <c>TestEntities</c> always drops it.
    /// </para>
    /// <para>
    /// An entity is also kept if it cannot be loaded, or if its rules throw. A later export for the same user id has
    /// only the <c>kind</c> of a kept entity, and <c>withheld</c>. But its state and keys still name the id, so your
    /// own look-ups and policies would give it to a new user with that id.
    /// </para>
    /// </remarks>
    TCommand? OnErasure(TState state) => null;
}

/// <summary>The circumstances in which a command is decided.</summary>
/// <remarks><c>Now</c> can go back when the entity moves to a node whose clock is behind.</remarks>
/// <param name="Id">The entity's id.</param>
/// <param name="User">The user who sent it; null for the application itself, and for a timer.</param>
/// <param name="Now">The time on the entity's node, in whole milliseconds. The events are stored with it.</param>
public readonly record struct CommandContext(string Id, string? User, DateTimeOffset Now);

/// <summary>A command that an entity sends itself.</summary>
/// <param name="At">The earliest time. It is rounded up to a whole millisecond.</param>
/// <param name="Command">The command that is decided at that time.</param>
public sealed record EntityTimer<TCommand>(DateTimeOffset At, TCommand Command);
