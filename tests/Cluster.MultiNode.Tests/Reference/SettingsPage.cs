using System.Collections;
using System.Globalization;
using System.Reflection;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Modules;
using ActorCluster.Sample.SignIn;

namespace ActorCluster.MultiNode.Tests.Reference;

/// <summary>
/// Lists the properties of the options classes. A default is that of a new instance, unless a <c>value</c> element
/// describes it.
/// </summary>
internal static class SettingsPage
{
    private static readonly (string Name, TimeSpan Length)[] s_units =
    [
        ("days", TimeSpan.FromDays(1)),
        ("h", TimeSpan.FromHours(1)),
        ("min", TimeSpan.FromMinutes(1)),
        ("s", TimeSpan.FromSeconds(1)),
        ("ms", TimeSpan.FromMilliseconds(1)),
    ];

    public static Page Create()
    {
        var page = new Page("Settings", "the XML documentation of the options classes").Paragraph(
            "[Configuration](../configuration.md) says where settings come from, and how values are written. "
                + "`NAME` stands for a name that you choose."
        );
        AddSection(page, "Cluster", new ClusterOptions());
        foreach (
            var (name, type) in ModuleList
                .Installed.All.SelectMany(module => module.Sections)
                .OrderBy(section => section.Name)
        )
        {
            var entry = type.GenericTypeArguments.LastOrDefault(type);
            var path = entry == type ? $"Cluster:{name}" : $"Cluster:{name}:NAME";
            AddSection(page, path, Activator.CreateInstance(entry)!, CodeDocs.Summary(entry));
        }

        AddSection(page, "Cluster:Controllers:NAME", new ControllerOptions());
        AddSection(
            page,
            "SignIn",
            new SignInOptions(),
            "Only the [sample server](../../src/Cluster.Sample/README.md) reads these settings."
        );
        return page;
    }

    public static string Format(object? value) =>
        value switch
        {
            null or "" or ICollection { Count: 0 } => "None",
            bool flag => flag ? "`true`" : "`false`",
            TimeSpan duration => FormatDuration(duration),
            int and < 10_000 => $"{value}", // A port has no separator.
            int or long or double => ((IFormattable)value).ToString("#,0.###", CultureInfo.InvariantCulture),
            IEnumerable<string> list => $"`{string.Join(", ", list)}`",
            _ => $"`{value}`",
        };

    private static void AddSection(Page page, string path, object options, string? introduction = null)
    {
        var properties = options.GetType().GetProperties().Where(IsBound).OrderBy(p => p.MetadataToken).ToList();
        page.Heading(path);
        if (introduction is not null)
            page.Paragraph(introduction);
        page.Table(
            ["Key", "Default", "Meaning"],
            from property in properties
            where !IsSection(EntryTypeOf(property))
            select new[]
            {
                $"`{KeyOf(path, property)}`",
                CodeDocs.Part(property, "value") ?? Format(property.GetValue(options)),
                CodeDocs.Summary(property),
            }
        );
        foreach (var property in properties.Where(property => IsSection(EntryTypeOf(property))))
        {
            var current = IsDictionary(property) ? null : property.GetValue(options);
            var section = current ?? Activator.CreateInstance(EntryTypeOf(property))!;
            AddSection(page, KeyOf(path, property), section, CodeDocs.Part(property, "summary"));
        }
    }

    private static bool IsBound(PropertyInfo property) => property.CanWrite || IsSection(property.PropertyType);

    private static bool IsSection(Type type) => type.Name.EndsWith("Options", StringComparison.Ordinal);

    private static bool IsDictionary(PropertyInfo property) =>
        property.PropertyType.IsAssignableTo(typeof(IDictionary));

    private static Type EntryTypeOf(PropertyInfo property) =>
        IsDictionary(property) ? property.PropertyType.GenericTypeArguments[1] : property.PropertyType;

    private static string KeyOf(string path, PropertyInfo property) =>
        $"{path}:{property.Name}{(IsDictionary(property) ? ":NAME" : "")}";

    private static string FormatDuration(TimeSpan duration)
    {
        if (duration == TimeSpan.Zero)
            return "0";
        var (name, length) = s_units.First(unit => duration.Ticks % unit.Length.Ticks == 0);
        return duration == TimeSpan.FromDays(1) ? "1 day" : $"{Format(duration / length)} {name}";
    }
}
