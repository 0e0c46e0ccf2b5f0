using System.Collections;
using System.Collections.Immutable;
using System.Reflection;
using ActorCluster.Hosting;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Common;

/// <summary>Puts a configuration section into the options and notes every key that is unknown and every value that cannot be read.</summary>
/// <remarks>The framework's binder throws at the first of them and names neither the whole key nor what would be right.</remarks>
internal sealed class ClusterOptionsBinder
{
    /// <summary>Settings that hold a list as one text, separated by commas. They may also be given as an array.</summary>
    private static readonly string[] s_lists =
    [
        "Hosts",
        "Origins",
        "Roles",
        "Prefer",
        "To",
        "Events",
        "Witnesses",
        "Links",
        "Secret",
    ];

    private readonly ImmutableArray<string>.Builder _warnings = ImmutableArray.CreateBuilder<string>();
    private readonly ImmutableArray<string>.Builder _faults = ImmutableArray.CreateBuilder<string>();
    private readonly ImmutableArray<string>.Builder _ignored = ImmutableArray.CreateBuilder<string>();

    private ClusterOptionsBinder(object options, IConfigurationSection section) => Bind(options, section, "");

    /// <summary>Binds, and says what could not be taken, which keys of the former engine were passed over, and what is probably a mistake.</summary>
    public static (ImmutableArray<string> Faults, ImmutableArray<string> Ignored, ImmutableArray<string> Warnings) Bind(
        object options,
        IConfigurationSection section
    )
    {
        var binder = new ClusterOptionsBinder(options, section);
        return (binder._faults.ToImmutable(), binder._ignored.ToImmutable(), binder._warnings.ToImmutable());
    }

    /// <summary>The same for whole keys, as <c>Cluster:Node:Name</c>.</summary>
    public static ImmutableArray<string> Bind(object options, IEnumerable<KeyValuePair<string, string>> values) =>
        Bind(options, new ConfigurationBuilder().AddInMemoryCollection(values!).Build().GetSection("Cluster")).Faults;

    private void Bind(object target, IConfigurationSection section, string prefix)
    {
        var settings = target
            .GetType()
            .GetProperties(BindingFlags.Public | BindingFlags.Instance)
            .Where(p => p.CanWrite)
            .ToList();
        foreach (var child in section.GetChildren())
        {
            var key = prefix + child.Key;
            if (
                target is ISettingsRoot
                && child.Key.Equals(ISettingsRoot.Controllers, StringComparison.OrdinalIgnoreCase)
            )
            {
                continue; // Each controller reads its own.
            }
            if (FormerSettings.Has(key))
            {
                _ignored.Add(child.Path);
            }
            else if (
                SecretFiles.SettingOf(child.Key) is { } name
                && settings.Find(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is { } secret
            )
            {
                if (FromFile(child, section.GetSection(name)) is not { } content)
                    continue;
                secret.SetValue(target, content);
                (target as IRereadsSecret)?.CameFrom(Path.GetFullPath(child.Value!.Trim()));
            }
            else if (
                settings.Find(p => p.Name.Equals(child.Key, StringComparison.OrdinalIgnoreCase)) is not { } setting
            )
            {
                _faults.Add(
                    $"{child.Path} is no setting; {section.Path} has {string.Join(", ", settings.Select(s => s.Name).Concat(target is ISettingsRoot ? [ISettingsRoot.Controllers] : []).Order(StringComparer.Ordinal))}. Correct the name or remove it."
                );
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
            if (children.Count == 0)
                return string.IsNullOrWhiteSpace(section.Value) ? [] : new[] { section.Value.Trim() };
            return children.Index().All(c => c.Item.Key == $"{c.Index}")
                ? children.ConvertAll(c => c.Value ?? "")
                : Fault($"{section.Path} is a list; number its entries from 0, without a gap.");
        }
        // .NET reads 48:00:00 as days. Elsewhere released builds did so too, and a retention must not shrink.
        if (
            type == typeof(TimeSpan)
            && key.Split(':')[0].ToUpperInvariant() is "JOBS" or "SCHEDULES" or "CHECKERS"
            && section.Value?.Split(':') is [var first, _, _]
            && int.TryParse(first, out var hours)
            && hours >= 24
        )
        {
            return Fault(
                $"{section.Path} is '{section.Value}', which would be days; for so many hours give {hours / 24}.{hours % 24:00}:00:00."
            );
        }
        if (
            type == typeof(string)
            && children.Count > 0
            && s_lists.Contains(section.Key, StringComparer.OrdinalIgnoreCase)
            && children.TrueForAll(IsEntry)
        )
        {
            // A single value can only come from a later source than the array, such as the command line.
            return string.IsNullOrWhiteSpace(section.Value)
                ? string.Join(',', children.Select(entry => entry.Value!.Trim()))
                : Value(type, section);
        }

        if (!IsSection(type))
            return children.Count > 0
                ? Fault(
                    $"{section.Path} is a section here; give it one value, of the kind {TypedValues.Expected(type)}."
                )
                : Value(type, section);

        present ??= Activator.CreateInstance(type)!;
        if (section.Value is { Length: > 0 } && children.Count == 0)
            return Fault(
                $"{section.Path} has a value, but is a section: set the keys below it, for example {section.Path}:{(present is IDictionary ? "NAME" : Example(type))}."
            );
        if (present is IDictionary named)
        {
            foreach (var child in children)
                if (Read(type.GenericTypeArguments[1], named[child.Key], child, $"{key}:{child.Key}") is { } entry)
                    named[child.Key] = entry;
        }
        else
        {
            Bind(present, section, key + ":");
        }
        return present;
    }

    private static bool IsEntry(IConfigurationSection child) =>
        child.Value is not null && child.Key.All(char.IsAsciiDigit);

    private object? Value(Type type, IConfigurationSection section)
    {
        var text = (section.Value ?? "").Trim();
        switch (TypedValues.Read(type, text))
        {
            case null:
                return Fault($"{section.Path} is '{section.Value}'; give {TypedValues.Expected(type)}.");
            case TimeSpan time when TypedValues.Surprise(text, time) is { } read:
                _warnings.Add(
                    $"{section.Path} is '{text}', which is read as {read}. Write it with a unit, such as 30s, 2 min, 48h or 30 days."
                );
                return time;
            case string when section.Key.ToUpperInvariant() is "HOSTS" or "PREFER" or "ORIGINS":
                return string.Join(',', text.Split([';', ' '], StringSplitOptions.RemoveEmptyEntries))
                    .Replace(",,", ",", StringComparison.Ordinal);
            case string when SecretFiles.IsSecret(section.Key) && Path.IsPathRooted(text) && File.Exists(text):
                _warnings.Add(
                    $"{section.Path} is the path of a file, and that path itself is used as the value. "
                        + $"To use the file's content, give it as {section.Path}File."
                );
                return text;
            case var value:
                return value;
        }
    }

    private object? FromFile(IConfigurationSection file, IConfigurationSection value)
    {
        if (string.IsNullOrWhiteSpace(file.Value))
            return null;
        if (!string.IsNullOrWhiteSpace(value.Value))
            return Fault($"{value.Path} and {file.Path} are both set. Remove one.");
        try
        {
            return SecretFiles.Read(file.Path, file.Value.Trim());
        }
        catch (ClusterStartException unread)
        {
            return Fault(unread.Message);
        }
    }

    private object? Fault(string text)
    {
        _faults.Add(text);
        return null;
    }

    private static bool IsSection(Type type) => type.IsClass && type != typeof(string);

    private static string Example(Type section) => section.GetProperties().First(p => p.CanWrite).Name;
}
