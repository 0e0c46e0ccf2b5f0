using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>
/// Tells how the serializer treats a property, and which value it has if the JSON lacks it. The stored
/// <see cref="CommandMeaning"/> depends on <see cref="IsComputed"/> and <see cref="IsDefault"/>. Thread-safe.
/// </summary>
internal static class PropertyFacts
{
    private static readonly JsonElement[] s_emptyValues =
    [
        .. JsonElement.Parse("""[null, false, 0, "", [], {}]""").EnumerateArray(),
    ];

    private static readonly ConditionalWeakTable<JsonPropertyInfo, StrongBox<JsonElement?>> s_known = [];

    /// <summary>
    /// An object or a list without a setter does not count as computed, as it may be filled in place.
    /// </summary>
    public static bool IsComputed(JsonPropertyInfo property, JsonElement value) =>
        property is { Set: null, AssociatedParameter: null }
        && value.ValueKind is not (JsonValueKind.Object or JsonValueKind.Array);

    public static bool IsDefault(JsonTypeInfo owner, JsonPropertyInfo property, JsonElement value) =>
        DefaultOf(owner, property) is { } byDefault && JsonElement.DeepEquals(byDefault, value);

    public static JsonElement? DefaultOf(JsonTypeInfo owner, JsonPropertyInfo property) =>
        s_known.GetOrAdd(property, static (property, owner) => new(DefaultJson(owner, property)), owner).Value;

    public static bool IsEmpty(JsonElement value) => s_emptyValues.Any(empty => JsonElement.DeepEquals(empty, value));

    public static bool HasNotableDefault(JsonTypeInfo owner, JsonPropertyInfo property) =>
        property.Get is not null
        && !IsRequiredParameter(property)
        && DefaultOf(owner, property) is { } value
        && !IsEmpty(value);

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
            .Fields.Any(field => field.Name.TrimStart('_').Equals(member.Name, StringComparison.OrdinalIgnoreCase));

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

    private static bool IsAlwaysWritten(JsonPropertyInfo property) =>
        property is { Get: not null, ShouldSerialize: null }
        && property.Options.DefaultIgnoreCondition switch
        {
            JsonIgnoreCondition.Never => true,
            JsonIgnoreCondition.WhenWritingNull => property is { PropertyType.IsValueType: true, IsGetNullable: false },
            _ => false,
        };

    private static JsonElement? DefaultJson(JsonTypeInfo owner, JsonPropertyInfo property)
    {
        try
        {
            var type = property.PropertyType;
            var value = property.AssociatedParameter is { IsMemberInitializer: false } parameter
                ? parameter.DefaultValue
                : InitialValue(owner, property);
            if (type.IsValueType && Nullable.GetUnderlyingType(type) is null)
                value ??= RuntimeHelpers.GetUninitializedObject(type);
            return JsonSerializer.SerializeToElement(value, type, owner.Options);
        }
        catch (Exception)
        {
            return null; // The default is not a valid value, so no command has it.
        }
    }

    private static object? InitialValue(JsonTypeInfo owner, JsonPropertyInfo property)
    {
        try
        {
            return property.Get!(owner.CreateObject?.Invoke() ?? JsonSerializer.Deserialize("{}"u8, owner)!);
        }
        catch (Exception)
        {
            return null; // The type cannot be created without values, so its initializers cannot be seen.
        }
    }
}
