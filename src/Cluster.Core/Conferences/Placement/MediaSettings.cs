using ActorCluster.Media;

namespace ActorCluster.Hosting;

/// <summary>Adds the settings of conferences to <see cref="ClusterOptions"/>.</summary>
public static class MediaSettings
{
    extension(ClusterOptions options)
    {
        /// <summary>Audio and video of conferences on this node.</summary>
        public MediaOptions Media
        {
            get => options.Section<MediaOptions>();
            set => options.SetSection(value);
        }

        /// <summary>Which node's media server a conference uses.</summary>
        public PlacementOptions Placement
        {
            get => options.Section<PlacementOptions>();
            set => options.SetSection(value);
        }
    }
}
