using ActorCluster.Notifications;

namespace ActorCluster.Hosting;

/// <summary>Adds the settings of notifications to <see cref="ClusterOptions"/>.</summary>
public static class NotifySettings
{
    extension(ClusterOptions options)
    {
        /// <summary>Notifications of cluster events to operators, by mail or webhook.</summary>
        public NotifyOptions Notify
        {
            get => options.Section<NotifyOptions>();
            set => options.SetSection(value);
        }
    }
}
