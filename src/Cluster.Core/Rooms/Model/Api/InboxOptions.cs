namespace ActorCluster.ChatRooms;

/// <summary>The settings under <c>Cluster:Inbox</c>. Give every node the same.</summary>
public sealed class InboxOptions
{
    /// <summary>The capability of nodes that know receipts, deleted rooms, shared history and keyed messages.</summary>
    internal const string Capability = "actorcluster:inbox";

    /// <summary>Whether members of a room of up to 20 see how far the others have read.</summary>
    public bool Receipts { get; set; }

    /// <summary>
    /// Whether a reply counts as a mention of the members who have begun its thread or written in it before.
    /// </summary>
    /// <remarks>
    /// That covers counts, the list of mentions, notices and missed messages. A webhook needs its own
    /// <c>ReplyNotices</c> as well.
    /// </remarks>
    public bool ReplyNotices { get; set; }

    /// <summary>Whether owners and admins may delete rooms through a client.</summary>
    public bool ClientsDeleteRooms { get; set; }

    /// <summary>How long a message stays unread before it causes a notice, 1 s to 1 hour.</summary>
    public TimeSpan NoticeDelay { get; set; } = TimeSpan.FromSeconds(30);

    internal IEnumerable<string> Validate()
    {
        if (NoticeDelay < TimeSpan.FromSeconds(1) || NoticeDelay > TimeSpan.FromHours(1))
            yield return $"Cluster:Inbox:NoticeDelay is {NoticeDelay}; give 1 s to 1 hour.";
    }
}
