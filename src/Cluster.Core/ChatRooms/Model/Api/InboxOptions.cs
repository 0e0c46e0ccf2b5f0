namespace ActorCluster.ChatRooms;

/// <summary>Receipts, notices and the deletion of rooms. Give every node the same settings.</summary>
public sealed class InboxOptions
{
    /// <summary>Whether members of a room of up to 20 see how far the others have read.</summary>
    public bool Receipts { get; set; }

    /// <summary>
    /// Whether a reply counts as a mention of the members who have begun its thread or written in it before.
    /// </summary>
    /// <remarks>
    /// That covers counts, the list of mentions, notices and missed messages. A webhook can turn it off for itself.
    /// </remarks>
    public bool ReplyNotices { get; set; } = true;

    /// <summary>Whether owners and admins may delete rooms through a client.</summary>
    public bool ClientsDeleteRooms { get; set; }

    /// <summary>Whether users can report messages and users to moderators and admins.</summary>
    public bool Reports { get; set; }

    /// <summary>
    /// How long a report with its copy of the message is kept, decided or not; 1 to 3,650 days. The retention of
    /// messages does not shorten it.
    /// </summary>
    public TimeSpan ReportAge { get; set; } = TimeSpan.FromDays(90);

    /// <summary>
    /// Whether a block also hides that user's messages in public and private rooms: in the elements and the store, in
    /// unread counts and in last messages. Streams, histories and searches still have them, for clients to leave out.
    /// </summary>
    public bool BlocksHide { get; set; } = true;

    /// <summary>How long a message stays unread before it causes a notice, 1 s to 1 hour.</summary>
    public TimeSpan NoticeDelay { get; set; } = TimeSpan.FromSeconds(30);

    internal IEnumerable<string> Validate()
    {
        if (NoticeDelay < TimeSpan.FromSeconds(1) || NoticeDelay > TimeSpan.FromHours(1))
            yield return $"Cluster:Inbox:NoticeDelay is {NoticeDelay}; give 1 s to 1 hour.";
        if (ReportAge < TimeSpan.FromDays(1) || ReportAge > TimeSpan.FromDays(3_650))
            yield return $"Cluster:Inbox:ReportAge is {ReportAge}; give 1 to 3650 days.";
    }
}
