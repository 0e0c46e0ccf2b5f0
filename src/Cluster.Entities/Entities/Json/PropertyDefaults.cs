using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>
/// Tells which value a property has if the JSON lacks it. The stored <see cref="CommandMeaning"/> depends on
/// <see cref="IsDefault"/>. Thread-safe.
/// </summary>
internal static class PropertyDefaults
{
    private static readonly ConditionalWeakTable<JsonPropertyInfo, Known> s_known = [];

    public static bool IsDefault(TypedObject owner, JsonPropertyInfo property, JsonElement value) =>
        Of(owner, property) is { } byDefault && JsonEquality.AreEqual(byDefault, value);

    /// <summary>Returns whether a property may have a default other than null.</summary>
    public static bool MayBeNotable(JsonTypeInfo owner, JsonPropertyInfo property) =>
        property is { Get: not null, IsRequired: false }
        && !PropertyFacts.IsRequiredParameter(property)
        && KnownOf(owner, property) is var known
        && (known.NeedsOwner || known.Value is { ValueKind: not JsonValueKind.Null });

    /// <summary>Returns the default's JSON; null if the property has no valid default.</summary>
    public static JsonElement? Of(TypedObject owner, JsonPropertyInfo property)
    {
        var known = KnownOf(owner.Type, property);
        if (!known.NeedsOwner)
            return known.Value;
        var others = JsonObject.Create(owner.Json)!;
        return TryWrite(property, known.Options, () =>
        {
            others.Remove(property.Name);
            return property.Get!(others.Deserialize(owner.Type)!);
        });
    }

    /// <summary>
    /// Returns whether a missing property loses the value of its initializer. Code that was generated before .NET 11
    /// assigns every init-only property, even if the JSON lacks it.
    /// </summary>
    public static bool IsInitializerSkipped(TypedObject owner, JsonPropertyInfo property)
    {
        if (
            property is not { Get: { } get, AssociatedParameter.IsMemberInitializer: true }
            || owner.Type.ConstructorAttributeProvider is not ConstructorInfo constructor
        )
            return false;
        var read = owner.Json.Deserialize(owner.Type)!;
        var arguments = owner
            .Type.Properties.Where(other => other.AssociatedParameter is { IsMemberInitializer: false })
            .OrderBy(other => other.AssociatedParameter!.Position)
            .Select(other => other.Get?.Invoke(read));
        return !Equals(get(read), get(constructor.Invoke([.. arguments])));
    }

    private static Known KnownOf(JsonTypeInfo owner, JsonPropertyInfo property) =>
        s_known.GetOrAdd(property, Find, owner);

    private static Known Find(JsonPropertyInfo property, JsonTypeInfo owner)
    {
        var options = owner.Options;
        if ((property.NumberHandling ?? owner.NumberHandling) is { } numbers)
            options = new(options) { NumberHandling = numbers };
        if (property.CustomConverter is { } converter)
            (options = new(options)).Converters.Insert(0, converter);
        if (property.AssociatedParameter is { IsMemberInitializer: false } parameter)
            return new(options, TryWrite(property, options, () => parameter.DefaultValue), NeedsOwner: false);
        var value = TryWrite(property, options, () =>
            property.Get!(owner.CreateObject?.Invoke() ?? JsonSerializer.Deserialize("{}"u8, owner)!)
        );
        return new(options, value, NeedsOwner: value is null && !property.IsRequired);
    }

    private static JsonElement? TryWrite(JsonPropertyInfo property, JsonSerializerOptions options, Func<object?> create)
    {
        try
        {
            var type = property.PropertyType;
            var value = create();
            if (type.IsValueType && Nullable.GetUnderlyingType(type) is null)
                value ??= RuntimeHelpers.GetUninitializedObject(type);
            return JsonSerializer.SerializeToElement(value, type, options);
        }
        catch (Exception)
        {
            return null; // The application's types reject such a value, so no command or event has it.
        }
    }

    /// <param name="Options">The options that write a value as the property does.</param>
    /// <param name="Value">The default, if the type alone tells it.</param>
    /// <param name="NeedsOwner">
    /// Whether the type can be created only with valid values for its other properties.
    /// </param>
    private sealed record Known(JsonSerializerOptions Options, JsonElement? Value, bool NeedsOwner);
}
