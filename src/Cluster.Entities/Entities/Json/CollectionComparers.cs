using System.Collections;
using System.Reflection;

namespace ActorCluster.Entities;

/// <summary>
/// Gives the sets and dictionaries of a deserialized state the comparers that they have in the initial state. JSON
/// does not store comparers. Thread-safe.
/// </summary>
internal sealed class CollectionComparers
{
    private readonly object? _comparer;
    private readonly List<(FieldInfo Field, CollectionComparers Below)> _members = [];

    private CollectionComparers(object? comparer) => _comparer = comparer;

    public IEnumerable<object> All =>
        _members.SelectMany(member => member.Below.All).Prepend(_comparer).OfType<object>();

    /// <summary>Finds the comparers in a value and its members. Returns null if it has only default ones.</summary>
    public static CollectionComparers? In(object value) => In(value, []);

    /// <summary>
    /// Returns whether two comparers act alike. An application may create a new instance each time, so those of one
    /// type with equal fields count as the same.
    /// </summary>
    public static bool AreSame(object? one, object? other) =>
        Equals(one, other)
        || (one is not (null or StringComparer) && one.GetType() == other?.GetType() && HaveSameFields(one, other));

    /// <summary>Returns whether a value has a set or a dictionary without its comparer.</summary>
    public bool AreMissingIn(object value) =>
        (_comparer is not null && !AreSame(_comparer, TypeFacts.Of(value.GetType()).ComparerOf(value)))
        || _members.Exists(member => ValueOf(member.Field, value) is { } part && member.Below.AreMissingIn(part));

    /// <summary>Restores the comparers in a value that nobody else has yet, and returns it.</summary>
    public object Restore(object value)
    {
        foreach (var (field, below) in _members)
        {
            if (ValueOf(field, value) is { } member)
                field.SetValue(value, below.Restore(member));
        }

        return _comparer is not null && TypeFacts.Of(value.GetType()).IsKeyed ? WithComparer(value, _comparer) : value;
    }

    private static object? ValueOf(FieldInfo field, object owner) =>
        field.DeclaringType!.IsInstanceOfType(owner) ? field.GetValue(owner) : null;

    private static bool HaveSameFields(object one, object other) =>
        one.GetType()
            .GetFields(BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic)
            .All(field => Equals(field.GetValue(one), field.GetValue(other)));

    private static CollectionComparers? In(object value, object[] parents)
    {
        if (parents.Contains(value, ReferenceEqualityComparer.Instance))
            return null;
        var facts = TypeFacts.Of(value.GetType());
        var found = new CollectionComparers(facts.ComparerOf(value));
        foreach (var (field, _) in facts.Fields)
        {
            if (field.GetValue(value) is { } member && In(member, [.. parents, value]) is { } below)
                found._members.Add((field, below));
        }

        return found._comparer is null && found._members.Count == 0 ? null : found;
    }

    /// <summary>
    /// Returns the collection unchanged if its type takes no such comparer, or if the comparer would merge keys, which
    /// a stored snapshot may hold. <see cref="CopyCheck"/> reports a comparer that is thus lost.
    /// </summary>
    public static object WithComparer(object collection, object comparer)
    {
        var type = collection.GetType();
        try
        {
            var method = type.GetMethods()
                .FirstOrDefault(method => method.Name is "WithComparer" or "WithComparers" && Takes(method, comparer));
            var rebuilt = method?.Invoke(collection, [comparer])
                ?? type.GetConstructors()
                    .FirstOrDefault(create => Takes(create, collection, comparer))
                    ?.Invoke([collection, comparer]);
            return rebuilt is not null && CountOf(rebuilt) == CountOf(collection) ? rebuilt : collection;
        }
        catch (TargetInvocationException duplicate) when (duplicate.InnerException is ArgumentException)
        {
            return collection;
        }
    }

    private static int CountOf(object collection) => ((IEnumerable)collection).Cast<object>().Count();

    private static bool Takes(MethodBase method, params object[] arguments) =>
        method.GetParameters() is var parameters
        && parameters.Length == arguments.Length
        && parameters.All(parameter => parameter.ParameterType.IsInstanceOfType(arguments[parameter.Position]));
}
