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
    TState Initial { get; }

    /// <summary>
    /// The version of the state. Raise it when you change <see cref="Apply"/> so that stored events lead to a different
    /// state. Snapshots of other versions are ignored, and the state is then rebuilt from all events.
    /// </summary>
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
    EntityTimer<TCommand>? TimerOf(TState state) => null;

    /// <summary>
    /// Converts a stored event whose name no current type has. Return null if the name is unknown; the entity then
    /// cannot be loaded.
    /// </summary>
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
    int KeysVersion => 1;

    /// <summary>
    /// Returns the user whose data an entity in this state is; null for none. That user's export has the entity, and
    /// their erasure deletes it.
    /// </summary>
    string? OwnerOf(TState state) => null;

    /// <summary>
    /// Returns a last command, which is decided before an erasure deletes the entity; null for none. If it is rejected,
    /// the entity is kept, and the erasure reports the reason.
    /// </summary>
    TCommand? OnErasure(TState state) => null;
}

/// <summary>The circumstances in which a command is decided.</summary>
/// <param name="Id">The entity's id.</param>
/// <param name="User">The user who sent it; null for the application itself, and for a timer.</param>
/// <param name="Now">The time on the entity's node, in whole milliseconds. The events are stored with it.</param>
public readonly record struct CommandContext(string Id, string? User, DateTimeOffset Now);

/// <summary>A command that an entity sends itself.</summary>
/// <param name="At">The earliest time. It is rounded up to a whole millisecond.</param>
/// <param name="Command">The command that is decided at that time.</param>
public sealed record EntityTimer<TCommand>(DateTimeOffset At, TCommand Command);
