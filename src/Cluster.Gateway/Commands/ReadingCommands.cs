using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Gateway;
using ActorCluster.Search;

[assembly: CommandSet(typeof(ReadingCommands))]

namespace ActorCluster.Gateway;

/// <summary>The commands for reading and finding messages.</summary>
internal static class ReadingCommands
{
    /// <summary>
    /// Query for members: the items after <c>after</c>, or the newest before <c>before</c>, in order. With
    /// <c>onlyMessages</c>, it returns up to 100 messages and no other items. To keep the frame small it may return
    /// fewer than <c>limit</c>, but at least one if any exist.
    /// </summary>
    /// <value>
    /// A room, either <c>after</c> (a <c>seq</c>, or 0) or <c>before</c> (a <c>seq</c>), and <c>limit</c> (1 to 500);
    /// optional <c>"onlyMessages":true</c>.
    /// </value>
    /// <returns>
    /// <c>items</c> and <c>head</c>. <c>begins</c> is the <c>seq</c> of the oldest item available; it is present only
    /// if the requested items have expired or precede what the user may read. <c>"stale":true</c> means that the
    /// database is unavailable, so newer items may be missing. The node has then replied from its cache, which it can
    /// do only for a room that this connection subscribes to.
    /// </returns>
    public static readonly CommandBinding History = new(
        CommandNames.History,
        AddressRequirement.Room,
        RequireHistoryRange
    )
    {
        Fields = [Field.Parsed("after"), Field.Before, Field.Limit, Field.Parsed("onlyMessages", FieldKind.Flag)],
        ForGuests = GuestAccess.InTheirConference,
        DescribeIgnored = FieldCheck.IgnoredFilter,
        Routes =
        [
            new OwnRoute("GET /{kind}/{name}/messages", "getHistory", "Reads the history", ApiQueries.HistoryAsync)
            {
                Description =
                    "It is paged backwards from the newest event or from before, or forwards from after. "
                    + "Within a page, the oldest event comes first. onlyMessages leaves out all other events.",
                Parameters = ["before", "cursor", "after", "limit", "onlyMessages"],
                Reply = "History",
            },
        ],
    };

    /// <summary>
    /// Query: matching messages, newest first, in one room or in all of the user's rooms. It needs <c>text</c>,
    /// <c>author</c> or <c>reply</c>.
    /// </summary>
    /// <value>
    /// <c>limit</c> (1 to 100); optional room, <c>text</c> (up to 100 characters), <c>author</c>, <c>since</c> and
    /// <c>until</c> (Unix time in ms), and <c>before</c>; with a room also <c>reply</c> (a <c>seq</c>).
    /// </value>
    /// <returns>
    /// <c>found</c>, with the room and <c>item</c> of each match; <c>before</c>, to send back for the next page, if
    /// there is more to search; possibly <c>partial</c>, if the search did not cover all messages.
    /// </returns>
    public static readonly CommandBinding Search = new UnorderedBinding<MessagePage>(
        CommandNames.Search,
        AddressRequirement.OptionalRoom,
        (room, frame) => new SearchRequest(room, BindSearchQuery(frame), frame.Limit, frame.Fields.Before),
        RoomFrames.WritePage
    )
    {
        HasLargeReply = true,
        Fields =
        [
            Field.Before,
            Field.Limit,
            Field.Text,
            Field.Parsed("reply"),
            Field.Since,
            Field.Until,
            Field.Parsed("author"),
        ],
        Routes =
        [
            new OwnRoute("GET /search", "search", "Searches all of the user's rooms", ApiQueries.SearchAsync)
            {
                Description = "It needs text or author. The times since and until are in ISO 8601.",
                Parameters = ["text", "author", "since", "until", "cursor", "limit"],
                Reply = "Found",
            },
            new OwnRoute("GET /{kind}/{name}/search", "searchRoom", "Searches one room", ApiQueries.SearchAsync)
            {
                Description = "With reply, it reads the replies to that message.",
                Parameters = ["text", "author", "since", "until", "reply", "before", "cursor", "limit"],
                Reply = "Found",
            },
        ],
    };

    /// <summary>
    /// Query: who has replied to some messages. A message that has expired, or that the user may not read, is left out.
    /// </summary>
    /// <value>A chat room, and <c>seqs</c> (1 to 50 messages).</value>
    /// <returns>
    /// <c>threads</c>, each with the message's <c>seq</c> and <c>user</c>, and its <c>writers</c>. A writer has
    /// <c>user</c>, <c>first</c> (their first reply) and <c>seqs</c> (their replies that are not deleted). A thread has
    /// <c>partial</c> if it may have more replies, as it does beyond 1,000.
    /// </returns>
    public static readonly CommandBinding Threads = new UnorderedBinding<IReadOnlyList<MessageThread>>(
        "threads",
        AddressRequirement.ChatRoom,
        (room, frame) => new ThreadsRequest(room!, frame.Fields.Seqs),
        (json, threads, _) => ThreadFrames.WriteThreads(json, threads)
    )
    {
        HasLargeReply = true,
    };

    /// <summary>Query: the answers that assistants have not finished, or have given up.</summary>
    /// <value>A chat room, and <c>seqs</c> (1 to 10 questions).</value>
    /// <returns>
    /// <c>answers</c>, each with the question's <c>seq</c>, the assistant as <c>user</c>, and <c>state</c>:
    /// <c>queued</c> (also while it is being written), <c>failed</c> or <c>cancelled</c>.
    /// </returns>
    public static readonly CommandBinding Answers = new UnorderedBinding<List<MissingAnswer>>(
        "answers",
        AddressRequirement.ChatRoom,
        (room, frame) => new AnswersRequest(room!, frame.Fields.Seqs),
        (json, answers, _) => ThreadFrames.WriteAnswers(json, answers)
    );

    /// <summary>Query: the read and unread messages that mention the user, newest first.</summary>
    /// <value><c>limit</c> (1 to 100); optional <c>before</c>.</value>
    /// <returns><c>found</c> and <c>before</c>, as for <c>search</c>.</returns>
    public static readonly CommandBinding Mentions = new UnorderedBinding<MessagePage>(
        "mentions",
        AddressRequirement.None,
        (_, frame) => new MentionsRequest(frame.Limit, frame.Fields.Before),
        RoomFrames.WritePage
    )
    {
        HasLargeReply = true,
        Fields = [Field.Before, Field.Limit],
        Routes =
        [
            new OwnRoute(
                "GET /mentions",
                "listMentions",
                "Lists the messages that mention the user, the newest first",
                ApiQueries.MentionsAsync
            )
            {
                Parameters = ["cursor", "limit"],
                Reply = "Found",
            },
        ],
    };

    /// <summary>
    /// Unordered. Advances the user's read position, which never moves back. Send it at most once in 2 s for a room,
    /// and at once when the user switches to another room or view. The <c>ok</c> comes when the position is stored. A
    /// busy node collects positions for up to 200 ms, so do not wait for the <c>ok</c> before you send the next
    /// command. A position that the node has received is also stored if the connection closes first, or if the node
    /// shuts down gracefully.
    /// </summary>
    /// <value>A room, and <c>seq</c>.</value>
    public static readonly CommandBinding Read = new UnorderedBinding<Nothing>(
        "read",
        AddressRequirement.Room,
        (room, frame) => new ReadUpToRequest(room!, frame.Fields.Seq),
        describeMissing: CommandBindings.RequireSeq
    )
    {
        Fields = [Field.Seq with { IsRequired = true }],
        Routes =
        [
            new("PUT /{kind}/{name}/read", "markRead", "Records how far the user has read") { Body = "ReadPosition" },
        ],
    };

    /// <summary>
    /// Query: how far the members have read. After its first such query, a connection gets frames such as
    /// <c>{"op":"receipt","room":"raku","user":"ann","read":7}</c> from the rooms from which it gets <c>typing</c>.
    /// </summary>
    /// <value>A chat room.</value>
    /// <returns><c>receipts</c>, each with <c>user</c> and <c>read</c>.</returns>
    public static readonly CommandBinding Receipts = new UnorderedBinding<IReadOnlyList<ReadReceipt>>(
        "receipts",
        AddressRequirement.ChatRoom,
        (room, _) => new ReceiptsRequest(room!),
        (json, receipts, _) => InboxFrames.WriteReceipts(json, receipts)
    )
    {
        Fields = [],
        Routes =
        [
            new OwnRoute(
                "GET /{kind}/{name}/receipts",
                "listReceipts",
                "Lists how far the members of a small room have read",
                ApiQueries.ReceiptsAsync
            )
            {
                Reply = "Receipts",
            },
        ],
    };

    /// <summary>Unordered. Chooses which of the room's messages cause notices, or mutes the room.</summary>
    /// <value>
    /// A chat room, and <c>level</c> (<c>all</c>, <c>mentions</c>, <c>none</c> or <c>default</c>), <c>until</c> (the
    /// end of a mute as Unix time in ms; 0 ends it now), or both.
    /// </value>
    public static readonly CommandBinding Notify = new UnorderedBinding<Nothing>(
        "notify",
        AddressRequirement.ChatRoom,
        InboxFrames.BindNotify,
        describeMissing: InboxFrames.RequireChoice
    )
    {
        Fields = [Field.Parsed("level"), Field.Until],
        Routes =
        [
            new("PATCH /{kind}/{name}/notify", "setNotify", "Chooses or mutes the user's notices") { Body = "Notify" },
        ],
    };

    /// <summary>
    /// Unordered. Sends <c>{"op":"typing","room":"raku","user":"ann"}</c> to the room's subscribers. Repeat it every 5
    /// s while the user types.
    /// </summary>
    /// <value>A chat room.</value>
    public static readonly CommandBinding Typing = new(CommandNames.Typing, AddressRequirement.ChatRoom)
    {
        Fields = [],
    };

    /// <summary>
    /// Unordered. From now on, this connection gets <c>typing</c> frames only from that room, or from no room. With
    /// <c>allRooms</c>, and until it sends <c>focus</c>, it gets them from all its rooms.
    /// </summary>
    /// <value>A room, or none; optional <c>"allRooms":true</c>.</value>
    public static readonly CommandBinding Focus = new(CommandNames.Focus, AddressRequirement.OptionalRoom)
    {
        Fields = [],
    };

    public static readonly Route Events = new OwnRoute(
        "GET /{kind}/{name}/events",
        "stream",
        "Streams the room's events as server-sent events",
        RoomEventStream.ServeAsync
    )
    {
        Parameters = ["withReceipts", "after", "lastEvent"],
    };

    private static MessageQuery BindSearchQuery(ClientFrame.Command frame) =>
        new(frame.Text ?? "")
        {
            Author = frame.Fields.Author,
            ReplyTo = frame.Fields.Reply,
            Since = frame.Fields.Since,
            Until = frame.Fields.Until,
        };

    private static string? RequireHistoryRange(ClientFrame.Command frame)
    {
        if (frame.Limit is < 1 or > GatewayLimits.ListMax)
            return $"a limit of 1 to {GatewayLimits.ListMax}";
        var hasAfter = frame.After >= 0;
        var hasBefore = frame.Fields.Before != 0;
        return hasAfter == hasBefore ? "an after of 0 or more, or a before of 1 or more" : null;
    }
}
