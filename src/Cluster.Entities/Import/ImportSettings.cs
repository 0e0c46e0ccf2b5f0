using ActorCluster.Import;

namespace ActorCluster.Hosting;

/// <summary>Adds the settings of imports to <see cref="ClusterOptions"/>.</summary>
public static class ImportSettings
{
    extension(ClusterOptions options)
    {
        /// <summary>Configuration files of other products from which settings are imported.</summary>
        public ImportOptions Import
        {
            get => options.Section<ImportOptions>();
            set => options.SetSection(value);
        }
    }
}
