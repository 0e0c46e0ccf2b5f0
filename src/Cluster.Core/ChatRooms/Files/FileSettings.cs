using ActorCluster.Files;

namespace ActorCluster.Hosting;

/// <summary>Adds the settings of files to <see cref="ClusterOptions"/>.</summary>
public static class FileSettings
{
    extension(ClusterOptions options)
    {
        /// <summary>Where uploaded files are kept, and how large they may be.</summary>
        public FileStoreOptions Files
        {
            get => options.Section<FileStoreOptions>();
            set => options.SetSection(value);
        }
    }
}
