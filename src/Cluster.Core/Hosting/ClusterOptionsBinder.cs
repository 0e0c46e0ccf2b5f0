using System.Collections;
using System.Collections.Immutable;
using System.ComponentModel;
using System.Reflection;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Hosting;

/// <summary>Puts a configuration section into the options and notes every key that is unknown and every value that cannot be read.</summary>
/// <remarks>The framework's binder throws at the first of them and names neither the whole key nor what would be right.</remarks>
internal sealed class ClusterOptionsBinder
{
    private readonly ImmutableArray<string>.Builder _faults = ImmutableArray.CreateBuilder<string>();
    private readonly ImmutableArray<string>.Builder _ignored = ImmutableArray.CreateBuilder<string>();

    private ClusterOptionsBinder(object options, IConfigurationSection section) => Bind(options, section, "");

    /// <summary>Binds, and says what could not be taken and which keys of the former engine were passed over.</summary>
    public static (ImmutableArray<string> Faults, ImmutableArray<string> Ignored) Bind(object options, IConfigurationSection section)
    {
        var binder = new ClusterOptionsBinder(options, section);
        return (binder._faults.ToImmutable(), binder._ignored.ToImmutable());
    }

    /// <summary>The same for whole keys, as <c>Cluster:Node:Name</c>.</summary>
    public static ImmutableArray<string> Bind(object options, IEnumerable<KeyValuePair<string, string>> values) =>
        Bind(options, new ConfigurationBuilder().AddInMemoryCollection(values!).Build().GetSection("Cluster")).Faults;

    private void Bind(object target, IConfigurationSection section, string prefix)
    {
        var settings = target.GetType().GetProperties(BindingFlags.Public | BindingFlags.Instance).Where(p => p.CanWrite).ToList();
        foreach (var child in section.GetChildren())
        {
            var key = prefix + child.Key;
            if (target is ClusterOptions && child.Key.Equals(ControllerExtensions.Section, StringComparison.OrdinalIgnoreCase))
            {
                continue; // Each controller reads its own.
            }
            if (FormerSettings.Has(key))
            {
                _ignored.Add(child.Path);
            }
            else if (settings.Find(p => p.Name.Equals(child.Key, StringComparison.OrdinalIgnoreCase)) is not { } setting)
            {
                _faults.Add($"{child.Path} is no setting; {section.Path} has {string.Join(", ", settings.Select(s => s.Name).Concat(target is ClusterOptions ? [ControllerExtensions.Section] : []).Order(StringComparer.Ordinal))}. Correct the name or remove it.");
            }
            else if (Read(setting.PropertyType, setting.GetValue(target), child, key) is { } read)
            {
                setting.SetValue(target, read);
            }
        }
    }

    /// <summary>What a setting is with the section put over it; null where a fault was noted.</summary>
    private object? Read(Type type, object? present, IConfigurationSection section, string key)
    {
        var children = section.GetChildren().ToList();
        if (type == typeof(IReadOnlyList<string>))
        {
            if (children.Count == 0) return string.IsNullOrWhiteSpace(section.Value) ? [] : new[] { section.Value.Trim() };
            return children.Index().All(c => c.Item.Key == $"{c.Index}") ? children.ConvertAll(c => c.Value ?? "") : Fault($"{section.Path} is a list; number its entries from 0, without a gap.");
        }
        // .NET reads 48:00:00 as days. Elsewhere released builds did so too, and a retention must not shrink.
        if (type == typeof(TimeSpan) && key.Split(':')[0].ToUpperInvariant() is "JOBS" or "SCHEDULES" or "CHECKERS"
            && section.Value?.Split(':') is [var first, _, _] && int.TryParse(first, out var hours) && hours >= 24)
        {
            return Fault($"{section.Path} is '{section.Value}', which would be days; for so many hours give {hours / 24}.{hours % 24:00}:00:00.");
        }
        if (!IsSection(type))
        {
            return children.Count > 0
                ? Fault($"{section.Path} is a section here; give it one value, of the kind {Kind(type)}.")
                : Read(type, (section.Value ?? "").Trim()) ?? Fault($"{section.Path} is '{section.Value}'; give {Kind(type)}.");
        }
        present ??= Activator.CreateInstance(type)!;
        if (section.Value is { Length: > 0 } && children.Count == 0)
            return Fault($"{section.Path} has a value, but is a section: set the keys below it, for example {section.Path}:{(present is IDictionary ? "NAME" : Example(type))}.");
        if (present is IDictionary named)
        {
            foreach (var child in children)
                if (Read(type.GenericTypeArguments[1], named[child.Key], child, $"{key}:{child.Key}") is { } entry) named[child.Key] = entry;
        }
        else
        {
            Bind(present, section, key + ":");
        }
        return present;
    }

    private object? Fault(string text)
    {
        _faults.Add(text);
        return null;
    }

    private static bool IsSection(Type type) => type.IsClass && type != typeof(string);

    private static string Example(Type section) => section.GetProperties().First(p => p.CanWrite).Name;

    /// <summary>The value of that type that a text stands for; null when it stands for none.</summary>
    private static object? Read(Type type, string value)
    {
        if (type == typeof(string)) return value;
        // A number is no name of a choice, though the converter would take it for one.
        if (type.IsEnum) return Array.Find(Enum.GetNames(type), n => n.Equals(string.Concat(value.Split('-', '_', ' ')), StringComparison.OrdinalIgnoreCase)) is { } name ? Enum.Parse(type, name) : null;
        try { return TypeDescriptor.GetConverter(type).ConvertFromInvariantString(value); }
        catch (Exception cause) when (cause is FormatException or OverflowException or ArgumentException or NotSupportedException) { return null; }
    }

    private static string Kind(Type type) =>
        type == typeof(bool) ? "true or false"
        : type == typeof(TimeSpan) ? "a time as [days.]hours:minutes:seconds, for example 00:00:05"
        : type == typeof(int) || type == typeof(long) ? "a whole number"
        : type == typeof(double) ? "a number, for example 1.5"
        : type.IsEnum ? string.Join(" or ", Enum.GetNames(type))
        : "a text";
}
