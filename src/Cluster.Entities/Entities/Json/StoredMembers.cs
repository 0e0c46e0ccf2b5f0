using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>A property of the serializer's contract, with the name that it has in the source.</summary>
internal sealed record StoredMember(JsonPropertyInfo Property, string Name, bool HasOwnGetter);

/// <summary>Sorts a type's members, once, by what JSON does with them. Thread-safe.</summary>
internal sealed class StoredMembers
{
    private static readonly ConditionalWeakTable<JsonTypeInfo, StoredMembers> s_known = [];

    /// <summary>The fields that no member of the contract restores directly.</summary>
    private readonly (FieldInfo Field, string Name)[] _unstored;

    /// <summary>Those of them that cannot be the cache of an ignored property.</summary>
    private readonly (FieldInfo Field, string Name)[] _unmarked;
    private readonly MemberInfo[] _unwritten;

    private StoredMembers(JsonTypeInfo type)
    {
        var facts = TypeFacts.Of(type.Type);
        var written = type.Properties.Where(property => property.Get is not null).Select(MemberOf).ToList();
        var read = written.FindAll(member => PropertyFacts.IsRead(type, member.Property));
        var ignored = type.Properties.Where(property => property is { Get: null, Set: null }).Select(MemberOf).ToList();
        Converted = [.. read.Where(member => member.Property is not { CustomConverter: null, IsExtensionData: false })];
        Restored = [.. read.Except(Converted)];
        Written = [.. written.Except(Restored)];
        var others = facts
            .AllFields.Where(field => !read.Exists(member => !member.HasOwnGetter && member.Name == field.Name))
            .ToList();
        IsPlain = others.Count == 0;
        _unstored =
        [
            .. others.Where(field =>
                !TypeFacts.IsIgnored(field.Field, field.Name) && !ignored.Exists(member => member.Name == field.Name)
            ),
        ];
        HasIgnoredFields = _unstored.Length < others.Count;
        _unwritten =
        [
            .. facts.PublicMembers.Where(member => !written.Concat(ignored).Any(known => known.Name == member.Name)),
        ];
        var caches = ignored.Where(member => member.HasOwnGetter).Select(member => member.Property.PropertyType);
        _unmarked = Array.FindAll(_unstored, field => !caches.Any(type => MayHold(field.Field.FieldType, type)));
    }

    /// <summary>The members that are written and read by the contracts of their types.</summary>
    public StoredMember[] Restored { get; }

    /// <summary>The members that are written and read by a converter.</summary>
    public StoredMember[] Converted { get; }

    /// <summary><see cref="Converted"/>, and the members that are written but never read.</summary>
    public StoredMember[] Written { get; }

    /// <summary>Whether all fields are restored directly.</summary>
    public bool IsPlain { get; }

    public bool HasIgnoredFields { get; }

    public static StoredMembers Of(JsonTypeInfo type) => s_known.GetOrAdd(type, static type => new(type));

    /// <summary>Returns the contract by which a member of a declared type is written if it is not null.</summary>
    public static JsonTypeInfo ContractOf(Type declared, JsonSerializerOptions options)
    {
        var type = options.GetTypeInfo(declared);
        return declared.IsValueType && !IsOwn(type) && Nullable.GetUnderlyingType(declared) is { } inner
            ? options.GetTypeInfo(inner)
            : type;
    }

    /// <summary>Returns the type whose members are written for a value.</summary>
    public static Type WrittenAs(JsonTypeInfo declared, object value) =>
        (declared.PolymorphismOptions?.DerivedTypes ?? [])
            .Select(listed => listed.DerivedType)
            .Where(listed => listed.IsInstanceOfType(value))
            .Aggregate(declared.Type, (nearest, listed) => listed.IsAssignableTo(nearest) ? listed : nearest);

    /// <summary>Returns whether a type has a converter of the application's.</summary>
    public static bool IsOwn(JsonTypeInfo type) => IsOwn(type.Converter);

    /// <summary>Returns whether a type has ignored members, or a converter of the application's.</summary>
    public static bool MayBeConverted(JsonTypeInfo type) =>
        IsOwn(type)
        || type.Properties.Any(property => property.CustomConverter is { } converter && IsOwn(converter))
        || TypeFacts.Of(type.Type).Fields.Any(member => TypeFacts.IsIgnored(member.Field, member.Name));

    /// <summary>Returns whether a field that is not stored directly differs in the copy.</summary>
    public bool HasReset(object value, object copy) => FindIn(_unstored, value, copy) is not null;

    /// <summary>Returns the name of such a field, unless it may be reset on purpose.</summary>
    public string? FindReset(object value, object copy) => FindIn(_unmarked, value, copy);

    /// <summary>Returns the name of a public member that is not written, and differs in the copy.</summary>
    public string? FindUnwritten(object value, object copy) =>
        Array
            .Find(_unwritten, member =>
                FieldComparison.FindDifference(ValueOf(member, value), ValueOf(member, copy)) is not null
            )
            ?.Name;

    private static string? FindIn((FieldInfo Field, string Name)[] fields, object value, object copy)
    {
        foreach (var (field, name) in fields)
        {
            if (FieldComparison.FindDifference(field.GetValue(value), field.GetValue(copy)) is not null)
                return name;
        }

        return null;
    }

    private static bool MayHold(Type field, Type value) =>
        field.IsAssignableTo(value) || (field.GenericTypeArguments is [var held] && held.IsAssignableTo(value));

    private static bool IsOwn(object converter) => converter.GetType().Assembly != typeof(JsonSerializer).Assembly;

    private static object? ValueOf(MemberInfo member, object owner) =>
        member is FieldInfo field ? field.GetValue(owner) : ((PropertyInfo)member).GetValue(owner);

    private static StoredMember MemberOf(JsonPropertyInfo property) =>
        property.AttributeProvider is MemberInfo member
            ? new(property, member.Name, PropertyFacts.HasOwnGetter(property))
            : new(property, property.Name, HasOwnGetter: true);
}
