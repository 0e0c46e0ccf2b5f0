using ActorCluster.Feed;

namespace ActorCluster.Hosting;

/// <summary>Adds the settings of webhooks to <see cref="ClusterOptions"/>.</summary>
public static class WebhookSettings
{
    extension(ClusterOptions options)
    {
        /// <summary>Receivers of the events of rooms and conferences, by a name of your choice.</summary>
        public Dictionary<string, RoomWebhookOptions> Webhooks
        {
            get => options.Section<Dictionary<string, RoomWebhookOptions>>();
            set => options.SetSection(value);
        }
    }
}
