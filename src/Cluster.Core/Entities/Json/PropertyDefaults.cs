using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>
/// Recognizes the values that a property would also have if the JSON lacked it. The stored <see cref="CommandMeaning"/>
/// depends on the results. Thread-safe.
/// </summary>
internal static class PropertyDefaults
{
    private static readonly ConditionalWeakTable<JsonPropertyInfo, StrongBox<JsonElement?>> s_known = [];

    /// <summary>
    /// An object or a list without a setter does not count as computed, as it may be filled in place.
    /// </summary>
    public static bool IsComputed(JsonPropertyInfo property, JsonElement value) =>
        property is { Set: null, AssociatedParameter: null }
        && value.ValueKind is not (JsonValueKind.Object or JsonValueKind.Array);

    public static bool IsDefault(JsonTypeInfo owner, JsonPropertyInfo property, JsonElement value) =>
        Of(owner, property) is { } byDefault && JsonElement.DeepEquals(byDefault, value);

    public static JsonElement? Of(JsonTypeInfo owner, JsonPropertyInfo property) =>
        s_known.GetOrAdd(property, static (property, owner) => new(DefaultJson(owner, property)), owner).Value;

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
