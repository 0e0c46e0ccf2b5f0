using System.Collections;
using System.Collections.Immutable;
using ActorCluster.Hosting;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Common;

/// <summary>
/// Binds a configuration section to an options object, and collects an error for every unknown key and every invalid
/// value.
/// </summary>
/// <remarks>
/// The binder of .NET throws at the first error, and names neither the full key nor the valid values.
/// </remarks>
internal sealed class ClusterOptionsBinder
{
    /// <summary>
    /// The settings that hold a comma-separated list in one string. They may also be given as an array.
    /// </summary>
    private static readonly string[] s_listSettings =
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

    private readonly ImmutableArray<string>.Builder _errors = ImmutableArray.CreateBuilder<string>();

    private ClusterOptionsBinder(object options, IConfigurationSection section) => BindSection(options, section);

    /// <summary>Binds the section, and returns the errors.</summary>
    public static ImmutableArray<string> Bind(object options, IConfigurationSection section) =>
        new ClusterOptionsBinder(options, section)._errors.ToImmutable();

    /// <summary>
    /// Binds values that are given by their full keys, such as <c>Cluster:Node:Name</c>, and returns the errors.
    /// </summary>
    public static ImmutableArray<string> Bind(object options, IEnumerable<KeyValuePair<string, string>> values) =>
        Bind(options, new ConfigurationBuilder().AddInMemoryCollection(values!).Build().GetSection("Cluster"));

    private void BindSection(object target, IConfigurationSection section)
    {
        var settings = Setting.AllOf(target);
        foreach (var child in section.GetChildren())
        {
            if (
                target is ISettingsRoot
                && child.Key.Equals(ISettingsRoot.Controllers, StringComparison.OrdinalIgnoreCase)
            )
            {
                continue; // Each controller binds its own section.
            }
            if (
                SecretFiles.SettingOf(child.Key) is { } name
                && settings.Find(p => p.Name.Equals(name, StringComparison.OrdinalIgnoreCase)) is { } secret
            )
            {
                if (ReadSecretFile(child, section.GetSection(name)) is not { } content)
                    continue;
                secret.Set(content);
                (target as IRereadsSecret)?.SetSecretFile(Path.GetFullPath(child.Value!.Trim()));
            }
            else if (
                settings.Find(p => p.Name.Equals(child.Key, StringComparison.OrdinalIgnoreCase)) is not { } setting
            )
            {
                var validNames = settings
                    .Select(s => s.Name)
                    .Concat(target is ISettingsRoot ? [ISettingsRoot.Controllers] : [])
                    .Order(StringComparer.Ordinal);
                _errors.Add(
                    $"{child.Path} is not a known setting; {section.Path} has {string.Join(", ", validNames)}. "
                        + $"Correct the name or remove it.{(target as ISettingsRoot)?.Hint}"
                );
            }
            else if (Read(setting.Type, setting.Get(), child) is { } read)
            {
                setting.Set(read);
            }
        }
    }

    /// <summary>
    /// Returns a setting's value after applying the section to its current value; null if an error was recorded.
    /// </summary>
    private object? Read(Type type, object? current, IConfigurationSection section)
    {
        var children = section.GetChildren().ToList();
        if (Nullable.GetUnderlyingType(type) is { } valueType)
            return children.Count == 0 && string.IsNullOrWhiteSpace(section.Value)
                ? null
                : Read(valueType, current, section);
        if (type == typeof(IReadOnlyList<string>))
        {
            if (children.Count == 0)
                return string.IsNullOrWhiteSpace(section.Value) ? [] : new[] { section.Value.Trim() };
            return children.Index().All(c => c.Item.Key == $"{c.Index}")
                ? children.ConvertAll(c => c.Value ?? "")
                : AddError($"{section.Path} is a list; number its entries from 0, without a gap.");
        }
        if (
            type == typeof(string)
            && children.Count > 0
            && s_listSettings.Contains(section.Key, StringComparer.OrdinalIgnoreCase)
            && children.TrueForAll(IsArrayElement)
        )
        {
            // If the key has both array entries and a single value, the two come from different configuration sources.
            // The single value is taken to be the override, as from the command line, and wins.
            return string.IsNullOrWhiteSpace(section.Value)
                ? string.Join(',', children.Select(entry => entry.Value!.Trim()))
                : ReadValue(type, section);
        }

        if (!IsSection(type))
            return children.Count > 0
                ? AddError(
                    $"{section.Path} is a section here; give it a single value: {TypedValues.DescribeExpected(type)}."
                )
                : ReadValue(type, section);

        current ??= Activator.CreateInstance(type)!;
        if (section.Value is { Length: > 0 } && children.Count == 0)
        {
            var exampleKey = current is IDictionary ? "NAME" : ExampleKeyOf(type);
            return AddError(
                $"{section.Path} has a value, but is a section: "
                    + $"set the keys below it, for example {section.Path}:{exampleKey}."
            );
        }
        if (current is IDictionary dictionary)
        {
            foreach (var child in children)
                if (Read(type.GenericTypeArguments[1], dictionary[child.Key], child) is { } entry)
                    dictionary[child.Key] = entry;
        }
        else
        {
            BindSection(current, section);
        }
        return current;
    }

    private static bool IsArrayElement(IConfigurationSection child) =>
        child.Value is not null && child.Key.All(char.IsAsciiDigit);

    private object? ReadValue(Type type, IConfigurationSection section)
    {
        var text = (section.Value ?? "").Trim();
        switch (TypedValues.Read(type, text))
        {
            case null:
                return AddError($"{section.Path} is '{section.Value}'; give {TypedValues.DescribeExpected(type)}.");
            case TimeSpan time when TypedValues.DescribeSurprisingDuration(text, time) is { } read:
                return AddError(
                    $"{section.Path} is '{text}', which would be read as {read}. "
                        + "Write it with a unit, such as 30s, 2 min, 48h or 30 days."
                );
            case string when section.Key.ToUpperInvariant() is "HOSTS" or "PREFER" or "ORIGINS":
                return string.Join(',', text.Split([';', ' '], StringSplitOptions.RemoveEmptyEntries))
                    .Replace(",,", ",", StringComparison.Ordinal);
            case string when SecretFiles.IsSecret(section.Key) && Path.IsPathRooted(text) && File.Exists(text):
                return AddError(
                    $"{section.Path} is the path of a file. To use the file's content, give it as {section.Path}File."
                );
            case var value:
                return value;
        }
    }

    /// <summary>
    /// Reads a secret from the file that a key such as <c>SecretFile</c> names; null if it names none, or on an error.
    /// </summary>
    private object? ReadSecretFile(IConfigurationSection file, IConfigurationSection value)
    {
        if (string.IsNullOrWhiteSpace(file.Value))
            return null;
        if (!string.IsNullOrWhiteSpace(value.Value))
            return AddError($"{value.Path} and {file.Path} are both set. Remove one.");
        try
        {
            return SecretFiles.Read(file.Path, file.Value.Trim());
        }
        catch (ClusterStartException cause)
        {
            return AddError(cause.Message);
        }
    }

    /// <summary>Records an error, and returns null as the setting's value.</summary>
    private object? AddError(string text)
    {
        _errors.Add(text);
        return null;
    }

    private static bool IsSection(Type type) => type.IsClass && type != typeof(string);

    private static string ExampleKeyOf(Type section) => section.GetProperties().First(p => p.CanWrite).Name;
}
