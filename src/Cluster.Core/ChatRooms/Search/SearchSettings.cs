namespace ActorCluster.Hosting;

/// <summary>Adds the settings of the search to <see cref="ClusterOptions"/>.</summary>
public static class SearchSettings
{
    extension(ClusterOptions options)
    {
        /// <summary>The settings for message search.</summary>
        public SearchOptions Search
        {
            get => options.Section<SearchOptions>();
            set => options.SetSection(value);
        }
    }
}
