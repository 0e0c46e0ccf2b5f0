using System.Reflection;

namespace ActorCluster.Common;

/// <summary>One key of an options object: a value, or a section with keys of its own.</summary>
internal sealed record Setting(string Name, Type Type, Func<object?> Get, Action<object> Set)
{
    /// <summary>Returns an object's writable properties, and the sections that features have added to it.</summary>
    public static List<Setting> AllOf(object options) =>
        [
            .. from property in options.GetType().GetProperties(BindingFlags.Public | BindingFlags.Instance)
            where property.CanWrite
            select new Setting(
                property.Name,
                property.PropertyType,
                () => property.GetValue(options),
                value => property.SetValue(options, value)
            ),
            .. (options as ISettingsRoot)?.Sections ?? [],
        ];
}
