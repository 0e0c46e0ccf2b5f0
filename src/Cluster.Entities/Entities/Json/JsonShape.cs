using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>Finds the types that the parts of a JSON value are read as. Null stands for an unknown type.</summary>
internal static class JsonShape
{
    /// <summary>Returns the derived type that an object's discriminator names, or else the declared type.</summary>
    public static JsonTypeInfo? Actual(JsonTypeInfo? declared, JsonElement value)
    {
        if (DiscriminatorOf(declared, value) is not { } name)
            return declared;
        var named = declared!.PolymorphismOptions!.DerivedTypes.FirstOrDefault(type =>
            $"{type.TypeDiscriminator}" == name
        );
        return InfoOf(named.DerivedType, declared.Options);
    }

    public static string? DiscriminatorOf(JsonTypeInfo? declared, JsonElement value) =>
        declared?.PolymorphismOptions is { } derived
        && value.TryGetProperty(derived.TypeDiscriminatorPropertyName, out var name)
            ? name.ToString()
            : null;

    /// <summary>Returns whether a member of an object belongs to the serializer, as a discriminator does.</summary>
    public static bool IsMetadata(JsonTypeInfo? declared, string name) =>
        name.StartsWith('$') || name == declared?.PolymorphismOptions?.TypeDiscriminatorPropertyName;

    /// <summary>Returns whether the type's properties are all the members that it reads.</summary>
    public static bool HasFixedMembers(JsonTypeInfo? type) =>
        type is { Kind: JsonTypeInfoKind.Object } && !type.Properties.Any(property => property.IsExtensionData);

    public static JsonPropertyInfo? PropertyOf(JsonTypeInfo? type, string name)
    {
        if (type is not { Kind: JsonTypeInfoKind.Object })
            return null;
        var comparison = type.Options.PropertyNameCaseInsensitive
            ? StringComparison.OrdinalIgnoreCase
            : StringComparison.Ordinal;
        for (var i = 0; i < type.Properties.Count; i++)
        {
            if (name.Equals(type.Properties[i].Name, comparison))
                return type.Properties[i];
        }

        return null;
    }

    public static JsonTypeInfo? TypeOf(JsonPropertyInfo property) =>
        property is { CustomConverter: null, Get: not null } ? InfoOf(property.PropertyType, property.Options) : null;

    /// <summary>Returns the type of a list's items or a dictionary's values.</summary>
    public static JsonTypeInfo? ItemOf(JsonTypeInfo? type) =>
        type is null ? null : InfoOf(type.ElementType, type.Options);

    /// <summary>Returns a type and all types that its values can contain, each once and in a fixed order.</summary>
    public static List<JsonTypeInfo> TypesIn(JsonTypeInfo root)
    {
        List<JsonTypeInfo> types = [root];
        for (var i = 0; i < types.Count; i++)
        {
            var derived = types[i]
                .PolymorphismOptions?.DerivedTypes.Select(listed => InfoOf(listed.DerivedType, root.Options));
            var parts = types[i].Properties.Select(TypeOf).Append(ItemOf(types[i])).Concat(derived ?? []);
            types.AddRange([
                .. parts.OfType<JsonTypeInfo>().ExceptBy(types.Select(known => known.Type), part => part.Type),
            ]);
        }

        return types;
    }

    private static JsonTypeInfo? InfoOf(Type? type, JsonSerializerOptions options) =>
        type is not null && options.TryGetTypeInfo(Nullable.GetUnderlyingType(type) ?? type, out var info)
            ? info
            : null;
}
