using ActorCluster.Hooks;

namespace ActorCluster.Hosting;

/// <summary>Adds the settings of hooks and checkers to <see cref="ClusterOptions"/>.</summary>
public static class HookSettings
{
    extension(ClusterOptions options)
    {
        /// <summary>Programs that this node runs when it starts or stops.</summary>
        public HookOptions Hooks
        {
            get => options.Section<HookOptions>();
            set => options.SetSection(value);
        }

        /// <summary>This node's periodic health checks, by a name of your choice.</summary>
        public Dictionary<string, CheckerOptions> Checkers
        {
            get => options.Section<Dictionary<string, CheckerOptions>>();
            set => options.SetSection(value);
        }
    }
}
