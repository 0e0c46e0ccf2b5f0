using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>
/// The constructor of a struct without <c>JsonConstructor</c>. The serializer does not call it, so a missing property
/// is zero, whatever its parameter or initializer says.
/// </summary>
internal sealed class SkippedConstructor(JsonTypeInfo type, ConstructorInfo constructor)
{
    /// <summary>Returns null for other types.</summary>
    public static SkippedConstructor? Of(JsonTypeInfo type)
    {
        if (
            type is not { Kind: JsonTypeInfoKind.Object, Type.IsValueType: true }
            || type.Type.GetConstructor([]) is not null
            || type.Properties.Any(property => property.AssociatedParameter is { IsMemberInitializer: false })
        )
            return null;
        var longest = type
            .Type.GetConstructors()
            .Where(one =>
                one.GetParameters().All(parameter => type.Properties.Any(property => Sets(parameter, property)))
            )
            .MaxBy(one => one.GetParameters().Length);
        return longest is null ? null : new(type, longest);
    }

    /// <summary>Returns whether a property's parameter needs a value, or has a default other than zero.</summary>
    public bool Needs(JsonPropertyInfo property) =>
        property.Set is not null
        && Array.Find(constructor.GetParameters(), one => Sets(one, property)) is { } parameter
        && (parameter.HasDefaultValue ? !IsZero(parameter.DefaultValue, property) : !property.IsGetNullable);

    /// <summary>Returns whether a property that an object lacks is not what the constructor would give.</summary>
    public bool Misreads(JsonElement owner, JsonPropertyInfo property)
    {
        if (property is not { Get: { } get, Set: not null } || !PropertyFacts.IsAlwaysWritten(property))
            return false;
        if (Needs(property))
            return true;
        var read = owner.Deserialize(type)!;
        var arguments = constructor
            .GetParameters()
            .Select(parameter => type.Properties.First(other => Sets(parameter, other)).Get?.Invoke(read));
        return IsZero(get(read), property) && !IsZero(get(constructor.Invoke([.. arguments])), property);
    }

    private static bool Sets(ParameterInfo parameter, JsonPropertyInfo property) =>
        parameter.ParameterType == property.PropertyType
        && string.Equals(
            parameter.Name,
            (property.AttributeProvider as MemberInfo)?.Name,
            StringComparison.OrdinalIgnoreCase
        );

    private static bool IsZero(object? value, JsonPropertyInfo property) =>
        value is null
        || (
            property is { PropertyType.IsValueType: true, IsGetNullable: false }
            && value.Equals(RuntimeHelpers.GetUninitializedObject(value.GetType()))
        );
}
