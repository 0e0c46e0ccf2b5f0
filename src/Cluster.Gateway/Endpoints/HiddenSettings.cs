using Microsoft.Extensions.Configuration;

namespace ActorCluster.Gateway;

/// <summary>A source of configuration that hides whole sections of the sources before it.</summary>
/// <param name="sections">The paths of the sections.</param>
internal sealed class HiddenSettings(IReadOnlyList<string> sections) : ConfigurationProvider, IConfigurationSource
{
    public IConfigurationProvider Build(IConfigurationBuilder builder) => this;

    public bool Hides(string? key) =>
        sections.Any(section => $"{key}:".StartsWith($"{section}:", StringComparison.OrdinalIgnoreCase));

    public override bool TryGet(string key, out string? value)
    {
        value = null;
        return Hides(key);
    }

    public override IEnumerable<string> GetChildKeys(IEnumerable<string> earlierKeys, string? parentPath) =>
        earlierKeys.Where(key => !Hides(parentPath is null ? key : ConfigurationPath.Combine(parentPath, key)));
}
