using ActorCluster.Backups;

namespace ActorCluster.Hosting;

/// <summary>Adds the settings of backups to <see cref="ClusterOptions"/>.</summary>
public static class BackupSettings
{
    extension(ClusterOptions options)
    {
        /// <summary>The settings for scheduled backups.</summary>
        public BackupOptions Backup
        {
            get => options.Section<BackupOptions>();
            set => options.SetSection(value);
        }
    }
}
