using ActorCluster.ChatRooms;

namespace ActorCluster.Hosting;

/// <summary>Adds the settings of rooms to <see cref="ClusterOptions"/>.</summary>
public static class RoomSettings
{
    extension(ClusterOptions options)
    {
        /// <summary>Receipts, notices and the deletion of rooms.</summary>
        public InboxOptions Inbox
        {
            get => options.Section<InboxOptions>();
            set => options.SetSection(value);
        }

        /// <summary>How long rooms keep their history.</summary>
        public RetentionOptions Retention
        {
            get => options.Section<RetentionOptions>();
            set => options.SetSection(value);
        }
    }
}
