using System.Collections;
using System.Collections.Concurrent;
using System.Reflection;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;

namespace ActorCluster.Entities;

/// <summary>What reflection says about a type that occurs in a state, a command or an event. Thread-safe.</summary>
internal sealed class TypeFacts
{
    public const BindingFlags Declared =
        BindingFlags.Instance | BindingFlags.Public | BindingFlags.NonPublic | BindingFlags.DeclaredOnly;

    private static readonly ConcurrentDictionary<Type, TypeFacts> s_known = new();

    private readonly PropertyInfo? _comparer;
    private readonly PropertyInfo? _valueComparer;

    /// <summary>The collection inside a read-only wrapper.</summary>
    private readonly PropertyInfo? _wrapped;
    private readonly object? _defaultComparer;
    private readonly object? _defaultValueComparer;

    private TypeFacts(Type type)
    {
        IsCollection = HasItems(type);
        IsOpaque = type.IsEnum || (!IsCollection && IsOfTheFramework(type));
        IsInlineArray = type.IsDefined(typeof(InlineArrayAttribute));
        IsKeyed = IsSetOrDictionary(type);
        Fields = IsOpaque ? [] : [.. FieldsOf(type).Select(field => (field, MemberNameOf(field)))];
        AllFields =
        [
            .. FieldsOf(type)
                .Where(field => !field.FieldType.IsAssignableTo(typeof(Delegate)))
                .Select(field => (field, MemberNameOf(field))),
        ];
        PublicMembers = [.. type.GetMembers(BindingFlags.Instance | BindingFlags.Public).Where(HoldsAValue)];
        HasValueEquality = type.GetMethod(nameof(Equals), [typeof(object)])?.DeclaringType != typeof(object);
        IsImmutable = type.Namespace == "System.Collections.Immutable" && type.Name != "Builder";
        IsMutable = IsCollection
            ? type.Namespace == "System.Collections.Generic"
            : Fields.Any(member => !member.Field.IsInitOnly);
        var comparesACollection =
            type.Name != typeof(KeyValuePair<,>).Name && Fields.Any(member => HasItems(member.Field.FieldType));
        HasIdentity = !IsCollection && !IsOpaque && (comparesACollection || !HasValueEquality);
        HasHiddenState = type.Name is "Lazy`1" or "Dictionary`2" or "HashSet`1";
        if (type.Name is "ReadOnlyDictionary`2" or "ReadOnlySet`1")
            _wrapped = type.GetProperty("Dictionary", Declared) ?? type.GetProperty("Set", Declared);
        _valueComparer = IsImmutable ? type.GetProperty("ValueComparer") : null;
        _comparer =
            IsKeyed || IsKeyedCollection(type) ? type.GetProperty("KeyComparer") ?? type.GetProperty("Comparer") : null;
        IsSorted = _comparer?.PropertyType.Name == typeof(IComparer<>).Name;
        _defaultComparer = DefaultOf(_comparer, IsSorted ? typeof(Comparer<>) : typeof(EqualityComparer<>));
        _defaultValueComparer = DefaultOf(_valueComparer, typeof(EqualityComparer<>));
    }

    public bool IsCollection { get; }

    /// <summary>Whether the type is compared as a whole, such as a number, a text or a time.</summary>
    public bool IsOpaque { get; }

    /// <summary>Whether the type is a set or a dictionary.</summary>
    public bool IsKeyed { get; }

    public bool IsSorted { get; }

    public bool HasComparer => _comparer is not null;

    /// <summary>Reflection and the serializer see only the first item of such a struct.</summary>
    public bool IsInlineArray { get; }

    /// <summary>Whether the type is one of the immutable collections.</summary>
    public bool IsImmutable { get; }

    /// <summary>
    /// Whether equal values may behave differently, as by a cached result or a free slot for the next item.
    /// </summary>
    public bool HasHiddenState { get; }

    /// <summary>The fields that hold the application's data, each with the name that it has in the source.</summary>
    public (FieldInfo Field, string Name)[] Fields { get; }

    /// <summary>Like <see cref="Fields"/>, but also for the framework's types, and without events and callbacks.</summary>
    public (FieldInfo Field, string Name)[] AllFields { get; }

    /// <summary>The public fields and properties that hold a value, and are not ignored.</summary>
    public MemberInfo[] PublicMembers { get; }

    public bool HasValueEquality { get; }

    /// <summary>Whether an object of the type can itself be changed, whatever its members' types.</summary>
    public bool IsMutable { get; }

    /// <summary>Whether the type is the application's, and its equality depends on a reference.</summary>
    public bool HasIdentity { get; }

    public static TypeFacts Of(Type type) => s_known.GetOrAdd(type, static type => new TypeFacts(type));

    public static bool IsInSystem(Type type) => $"{type.Namespace}.".StartsWith("System.", StringComparison.Ordinal);

    /// <summary>Returns whether a rule may be able to change a value of this type in place.</summary>
    public static bool MayBeMutable(Type type, JsonSerializerOptions options) => MayBeMutable(type, options, []);

    /// <summary>Returns whether a value of this type may hold a set or a dictionary.</summary>
    public static bool MayBeUnordered(Type type) => MayBeUnordered(type, []);

    /// <summary>The serializer does not list members that are not public, even with an attribute.</summary>
    public static bool IsIgnored(FieldInfo field, string name) =>
        field.DeclaringType!.GetMember(name, Declared).Any(IsIgnored);

    /// <summary>Returns whether the type is the framework's, and calls two values equal.</summary>
    public bool IsComparedWhole(object value, object other) => IsOpaque && HasValueEquality && value.Equals(other);

    /// <summary>Returns whether the type has a public value that another type has no member for.</summary>
    public bool HasPublicValuesBeyond(Type other) =>
        Array.Exists(PublicMembers, member => other.GetMember(member.Name).Length == 0 && member.Name != "Count");

    /// <summary>Returns a collection's comparer; null if it has none, or one that acts as the default does.</summary>
    public object? ComparerOf(object collection)
    {
        if (_wrapped?.GetValue(collection) is { } inner)
            return Of(inner.GetType()).ComparerOf(inner);
        var comparer = _comparer?.GetValue(collection);
        return Equals(comparer, _defaultComparer) || (!IsSorted && comparer == StringComparer.Ordinal)
            ? null
            : comparer;
    }

    /// <summary>Like <see cref="ComparerOf"/>, for the values of an immutable dictionary.</summary>
    public object? ValueComparerOf(object collection) =>
        _valueComparer?.GetValue(collection) is { } comparer
        && !comparer.Equals(_defaultValueComparer)
        && comparer != StringComparer.Ordinal
            ? comparer
            : null;

    private static object? DefaultOf(PropertyInfo? comparer, Type defaults) =>
        comparer?.PropertyType.GenericTypeArguments is [var item]
            ? defaults.MakeGenericType(item).GetProperty("Default")!.GetValue(null)
            : null;

    private static bool MayBeMutable(Type type, JsonSerializerOptions options, HashSet<Type> seen)
    {
        if (!seen.Add(type))
            return false;
        var facts = Of(type);
        if (!IsReadOnly(type, facts))
            return true;
        var parts = type.GenericTypeArguments.Concat(facts.Fields.Select(member => member.Field.FieldType));
        if (facts is { IsOpaque: false, IsCollection: false } && options.TryGetTypeInfo(type, out var info))
        {
            if (MayHoldUnlistedTypes(info))
                return true;
            parts = parts.Concat(info.PolymorphismOptions?.DerivedTypes.Select(derived => derived.DerivedType) ?? []);
        }

        return parts.Any(part => MayBeMutable(part, options, seen));
    }

    /// <summary>The framework's fields are not examined, so its classes count only if they are known.</summary>
    private static bool IsReadOnly(Type type, TypeFacts facts) =>
        facts switch
        {
            { IsCollection: true } => facts.IsImmutable || type.Name.StartsWith("IReadOnly", StringComparison.Ordinal),
            _ when type.IsValueType => type.Name != typeof(Memory<>).Name,
            { IsOpaque: true } => type == typeof(string) || type == typeof(Version) || type == typeof(TimeZoneInfo),
            _ => !facts.IsMutable,
        };

    /// <summary>A converter, or the initializer of an ignored member, can create any derived type.</summary>
    private static bool MayHoldUnlistedTypes(JsonTypeInfo info) =>
        info
            is { Type.IsSealed: false, Kind: JsonTypeInfoKind.None }
                or { Type.IsAbstract: true, PolymorphismOptions: null }
        || info.Properties.Any(property => property is { CustomConverter: not null, PropertyType.IsSealed: false });

    private static bool HasItems(Type type) => type != typeof(string) && type.IsAssignableTo(typeof(IEnumerable));

    private static bool MayBeUnordered(Type type, HashSet<Type> seen) =>
        seen.Add(type)
        && (
            type.IsInterface
            || type == typeof(object)
            || Of(type).IsKeyed
            || type.GenericTypeArguments.Concat(Of(type).Fields.Select(member => member.Field.FieldType))
                .Append(type.GetElementType() ?? type)
                .Any(part => MayBeUnordered(part, seen))
        );

    private static bool IsIgnored(MemberInfo member) =>
        member.GetCustomAttribute<JsonIgnoreAttribute>() is { Condition: JsonIgnoreCondition.Always };

    /// <summary>
    /// A property with only a getter of its own may show a field of its class. In a collection, that field may just as
    /// well hold the items.
    /// </summary>
    private static bool HoldsAValue(MemberInfo member)
    {
        var owner = member.DeclaringType!;
        if (IsIgnored(member) || (HasItems(owner) && (IsOfTheFramework(owner) || IsUnnamed(owner))))
            return false;
        if (member is not PropertyInfo { GetMethod: { IsPublic: true } getter } property)
            return member is FieldInfo;
        return getter.GetParameters().Length == 0
            && !property.PropertyType.IsByRefLike
            && (
                getter.IsDefined(typeof(CompilerGeneratedAttribute))
                || property.SetMethod is not null
                || (
                    owner.GetFields(Declared).Length > 0
                    && (!HasItems(owner) || HasItems(owner.BaseType ?? typeof(object)))
                )
            );
    }

    private static bool IsKeyedCollection(Type? type) =>
        type is not null && (type.Name == "KeyedCollection`2" || IsKeyedCollection(type.BaseType));

    private static bool IsSetOrDictionary(Type type) =>
        type.GetInterfaces()
            .Append(type)
            .Any(face =>
                face.Name
                    is "ISet`1"
                        or "IReadOnlySet`1"
                        or "IImmutableSet`1"
                        or "IDictionary`2"
                        or "IReadOnlyDictionary`2"
            );

    /// <summary>Tuples and pairs do not count, because their fields are the application's values.</summary>
    private static bool IsOfTheFramework(Type type) =>
        IsInSystem(type) && !type.IsAssignableTo(typeof(ITuple)) && type.Name != typeof(KeyValuePair<,>).Name;

    /// <summary>Includes inherited fields, except those of the framework's collections.</summary>
    private static IEnumerable<FieldInfo> FieldsOf(Type? type) =>
        type is null || (IsOfTheFramework(type) && HasItems(type)) || IsUnnamed(type)
            ? []
            : FieldsOf(type.BaseType).Concat(type.GetFields(Declared));

    /// <summary>Source generators use the compiler's attribute too, but for types with ordinary names.</summary>
    private static bool IsUnnamed(Type type) =>
        type.IsDefined(typeof(CompilerGeneratedAttribute), inherit: false) && type.Name.ContainsAny('<', '$', '@');

    /// <summary>The compiler names the field of a property or a captured parameter <c>&lt;Name&gt;suffix</c>.</summary>
    private static string MemberNameOf(FieldInfo field) =>
        field.Name[0] == '<' ? field.Name[1..field.Name.IndexOf('>', StringComparison.Ordinal)] : field.Name;
}
