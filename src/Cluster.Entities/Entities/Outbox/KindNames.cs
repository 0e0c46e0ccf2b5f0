using ActorCluster.Controller;

namespace ActorCluster.Entities;

/// <summary>Finds a node's kinds of entity and job, for the effects that name them.</summary>
/// <param name="Entities">The kinds of entity. The collection grows until the node starts.</param>
/// <param name="JobKindOf">Returns the kind of a job's class.</param>
internal sealed record KindNames(IEnumerable<EntityKind> Entities, Func<Type, string> JobKindOf)
{
    public static readonly KindNames None = new([], ControllerNames.FromType);

    public EntityKind? Find(string name) => Entities.FirstOrDefault(kind => kind.Name == name);

    /// <summary>Returns an effect that names its kind, for one that may name a type.</summary>
    /// <exception cref="InvalidDataException">No kind, or several, have that type.</exception>
    public Effect Resolve(Effect effect)
    {
        if (effect.Target is not { } type)
            return effect;
        try
        {
            return effect.Named(effect.Id is null ? JobKindOf(type) : EntityKindOf(type));
        }
        catch (ArgumentException cause)
        {
            throw new InvalidDataException(cause.Message, cause);
        }
    }

    private string EntityKindOf(Type rules) =>
        Entities.Where(kind => kind.RulesType == rules).ToList() is [var only]
            ? only.Name
            : throw new InvalidDataException(
                $"An effect is sent to {rules.Name}, which must be the rules of one kind on this node. Call WithEntities for it, or name the kind."
            );
}
