using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>
/// Tells how the serializer treats a property. The stored
/// <see cref="CommandMeaning"/> depends on <see cref="IsComputed"/>.
/// </summary>
internal static class PropertyFacts
{
    /// <summary>
    /// An object or a list without a setter does not count as computed, as it may be filled in place.
    /// </summary>
    public static bool IsComputed(JsonPropertyInfo property, JsonElement value) =>
        property is { Set: null, AssociatedParameter: null }
        && value.ValueKind is not (JsonValueKind.Object or JsonValueKind.Array);

    /// <summary>An object or a collection without a setter can be filled in place.</summary>
    public static bool IsRead(JsonTypeInfo owner, JsonPropertyInfo property) =>
        property is not { Set: null, AssociatedParameter: null }
        || (
            (
                property.ObjectCreationHandling
                ?? owner.PreferredPropertyObjectCreationHandling
                ?? owner.Options.PreferredObjectCreationHandling
            ) == JsonObjectCreationHandling.Populate
            && HasField(owner, property)
        );

    public static bool HasField(JsonTypeInfo owner, JsonPropertyInfo property) =>
        property.AttributeProvider is MemberInfo member
        && TypeFacts
            .Of(owner.Type)
            .Fields.Any(field =>
                field.Name.TrimStart('_').Equals(member.Name.TrimStart('_'), StringComparison.OrdinalIgnoreCase)
            );

    public static bool HasOwnGetter(JsonPropertyInfo property) =>
        property.AttributeProvider is PropertyInfo { GetMethod: { } getter }
        && !getter.IsDefined(typeof(CompilerGeneratedAttribute));

    public static bool NeedsAValue(JsonPropertyInfo property) =>
        IsAlwaysWritten(property)
        && (
            IsRequiredParameter(property)
            || property
                is { Set: not null, IsGetNullable: false, PropertyType.IsValueType: false, IsExtensionData: false }
        );

    public static bool IsRequiredParameter(JsonPropertyInfo property) =>
        property.AssociatedParameter is { HasDefaultValue: false, IsNullable: false, IsMemberInitializer: false };

    public static bool LacksAProperty(JsonElement owner, JsonTypeInfo type) =>
        type.Properties.Any(property =>
            IsAlwaysWritten(property) && IsRead(type, property) && !owner.TryGetProperty(property.Name, out _)
        );

    public static bool IsAlwaysWritten(JsonPropertyInfo property) =>
        property is { Get: not null, ShouldSerialize: null }
        && property.Options.DefaultIgnoreCondition switch
        {
            JsonIgnoreCondition.Never => true,
            JsonIgnoreCondition.WhenWritingNull => property is { PropertyType.IsValueType: true, IsGetNullable: false },
            _ => false,
        };
}
