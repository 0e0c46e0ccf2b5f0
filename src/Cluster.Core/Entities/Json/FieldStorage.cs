using System.Reflection;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>How a field gets into JSON, as far as the names of its type's members tell.</summary>
/// <param name="Property">The field's own member, or a property <c>X</c> for a field <c>_x</c>; null for none.</param>
/// <param name="IsIgnored">Whether the application has left the field out on purpose.</param>
internal readonly record struct FieldStorage(JsonPropertyInfo? Property, bool IsIgnored)
{
    /// <summary>A member that stores the field takes precedence over one that is ignored.</summary>
    public static FieldStorage Of(Type owner, FieldInfo field, string name, JsonSerializerOptions options)
    {
        if (!options.TryGetTypeInfo(owner, out var type))
            return new(null, IsMarkedAsIgnored(field, name));
        var members = type.Properties.Where(property => StandsFor(property, name)).ToList();
        if (members.Find(property => property.Get is not null && PropertyFacts.IsRead(type, property)) is { } restored)
            return new(restored, IsIgnored: false);
        var written = members.Find(property => property.Get is not null);
        var isLeftOut = written is null && members.Exists(property => property.Set is null);
        return new(written, isLeftOut || IsMarkedAsIgnored(field, name));
    }

    /// <summary>The serializer does not list members that are not public, even with an attribute.</summary>
    public static bool IsMarkedAsIgnored(FieldInfo field, string name) =>
        field
            .DeclaringType!.GetMember(name, TypeFacts.Declared)
            .Any(member =>
                member.GetCustomAttribute<JsonIgnoreAttribute>() is { Condition: JsonIgnoreCondition.Always }
            );

    private static bool StandsFor(JsonPropertyInfo property, string field) =>
        property.AttributeProvider is MemberInfo { Name: var name }
        && (
            name == field
            || (
                field.TrimStart('_').Equals(name, StringComparison.OrdinalIgnoreCase)
                && PropertyFacts.HasOwnGetter(property)
            )
        );
}
