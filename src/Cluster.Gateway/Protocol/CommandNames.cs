namespace ActorCluster.Gateway;

/// <summary>The values of the field <c>cmd</c> in the client protocol (docs/client-protocol.md).</summary>
/// <remarks>
/// docs/reference/commands.md is generated from these comments. The summary is a command's effect, the value its
/// fields, and the result the fields of its <c>ok</c>. A command is ordered unless it is called a query or unordered.
/// </remarks>
internal static class CommandNames
{
    /// <summary>
    /// Makes the user a member, and starts the room's stream. It creates a public room, a direct conversation or a
    /// conference that does not exist, and joining again also succeeds. The stream starts after the user's join, even
    /// if the command is a retry. With <c>newest</c>, it starts with that many of the newest items that the user may
    /// read. A room that is already streaming on the connection continues where it is. With <c>ifMember</c>, the
    /// command only starts a chat room's stream: it fails with <c>NotInRoom</c> for a user who is not a member, and
    /// leaves a hidden conversation hidden. Use that for the rooms of a list, which may be older than a leave. With
    /// <c>unowned</c>, a chat room that the join creates has no owner.
    /// </summary>
    /// <value>A room; optional <c>newest</c> (0 to 500), <c>"ifMember":true</c> and <c>"unowned":true</c>.</value>
    /// <returns>
    /// <c>seq</c> is the item with which the user's current membership began, <c>head</c> is the room's newest item,
    /// and <c>members</c> is the number of members at that item. <c>after</c> is the <c>seq</c> after which the stream
    /// starts; it is present if the command had <c>newest</c>, unless the room was already streaming. <c>at</c> is the
    /// time of that item, for the next hello; it is present only if <c>after</c> equals <c>head</c> and the server
    /// knows the time. <c>stored</c> is the name that lists and read positions use, if the command spelled it
    /// differently.
    /// </returns>
    public const string Join = "join";

    /// <summary>
    /// Creates a room that the user owns, and starts its stream as <c>join</c> does. Fails with <c>RoomExists</c> if
    /// the name is taken.
    /// </summary>
    /// <value>
    /// A room; optional <c>title</c> (up to 100 characters), <c>topic</c> (up to 1,000), <c>type</c>, <c>data</c> and
    /// <c>"sharedHistory":true</c>, which lets the members of a private room read what precedes their join.
    /// </value>
    /// <returns><c>seq</c>, <c>members</c> and <c>head</c>, as for <c>join</c>.</returns>
    public const string Create = "create";

    /// <summary>
    /// Ends the membership or declines an invitation, and also succeeds for a non-member. The <c>ok</c> ends the
    /// stream, after all items up to the <c>seq</c> of the leave; the user's own <c>left</c> item may or may not
    /// precede it. A <c>leave</c> that is resent after a reconnect still delivers those items if the hello names the
    /// room. But if its first transmission had taken effect, it delivers them only for a public room that is not
    /// closed. A direct conversation is only hidden from the user's list, until the next message or the user's own
    /// <c>join</c>. Other items do not show it again, and neither does resuming its stream.
    /// </summary>
    /// <value>
    /// A room; optional <c>upTo</c>, the newest <c>seq</c> that the user has seen in a conversation, so that a delayed
    /// command cannot hide a newer message.
    /// </value>
    /// <returns>
    /// <c>seq</c>; <c>"cut":true</c> if items are missing, because the stream stalled for 4 s or the user could no
    /// longer read them.
    /// </returns>
    public const string Leave = "leave";

    /// <summary>
    /// Unordered. Ends a room's stream on this connection, and keeps the membership. Send it after the reply to the
    /// room's <c>join</c>.
    /// </summary>
    /// <value>A chat room.</value>
    public const string Unsubscribe = "unsubscribe";

    /// <summary>
    /// Posts a message. If it creates a direct conversation, it adds a <c>created</c> item before the message, and does
    /// not start a stream.
    /// </summary>
    /// <value>
    /// A room, and <c>text</c> (0 to 8,000 characters). Optional: <c>reply</c> (the <c>seq</c> of its thread's first
    /// message), <c>answers</c> (that of the message in the thread that it answers), <c>"inRoom":true</c> to show a
    /// reply in the room too, <c>files</c> (up to 10 file ids), their <c>thumbnails</c>, <c>type</c>, <c>data</c>,
    /// <c>"streamed":true</c> to continue it with <c>append</c>, and an outbox's <c>outboxKey</c>, <c>seenSeq</c> and
    /// <c>seenAt</c>.
    /// </value>
    /// <returns><c>seq</c> of the message.</returns>
    public const string Say = "say";

    /// <summary>
    /// Replaces the text of the user's own message, and its data if that is given, in the history too.
    /// </summary>
    /// <value>A chat room, the <c>seq</c> of the message, and <c>text</c>; optional <c>data</c>.</value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public const string Edit = "edit";

    /// <summary>
    /// Erases a message's text, type and data, in the database too. Users may delete their own messages, and moderators
    /// any.
    /// </summary>
    /// <value>A room, and the <c>seq</c> of the message.</value>
    /// <returns><c>seq</c> of the change.</returns>
    public const string Delete = "delete";

    /// <summary>Adds or removes a reaction.</summary>
    /// <value>
    /// A chat room, the <c>seq</c> of the message, and <c>text</c> (one emoji, of up to 16 characters);
    /// <c>"off":true</c> to remove it.
    /// </value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public const string React = "react";

    /// <summary>
    /// Unordered. Adds text to the user's streamed message. Number the pieces from 1, and wait for each reply. Sending
    /// a piece twice is harmless.
    /// </summary>
    /// <value>
    /// A chat room, the <c>seq</c> of the message, and <c>piece</c> (the number of this piece, 1 to 100,000); optional
    /// <c>text</c>, and <c>"last":true</c> to end the message.
    /// </value>
    public const string Append = "append";

    /// <summary>Ends a streamed message with its text so far.</summary>
    /// <value>A chat room, and the <c>seq</c> of the message.</value>
    /// <returns><c>seq</c> of the change, or 0 if the message was not open.</returns>
    public const string StopMessage = "stopMessage";

    /// <summary>
    /// Pins a message. Allowed for moderators, owners and both users of a direct conversation. A room can have
    /// 50 pins.
    /// </summary>
    /// <value>A chat room, and the <c>seq</c> of the message.</value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public const string PinMessage = "pinMessage";

    /// <summary>Unpins a message. Allowed for the same users as <c>pinMessage</c>.</summary>
    /// <value>A chat room, and the <c>seq</c> of the message.</value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public const string UnpinMessage = "unpinMessage";

    /// <summary>Query: the pinned messages that the user may read, the newest message first.</summary>
    /// <value>A chat room; optional <c>before</c>.</value>
    /// <returns><c>found</c> and <c>before</c>, as for <c>search</c>.</returns>
    public const string PinnedMessages = "pinnedMessages";

    /// <summary>
    /// Unordered. Returns a URL for uploading a file, which is valid for one minute more than the upload may take. It
    /// works even before a direct conversation exists. The server strips the path, control characters and bidirectional
    /// marks from <c>name</c>. A name that is then empty, or longer than 255 characters, gets <c>BadCommand</c>.
    /// </summary>
    /// <value>
    /// A chat room, <c>name</c>, and <c>bytes</c> (the size, from 1 to <c>limits.fileBytes</c> of the welcome).
    /// </value>
    /// <returns><c>url</c>.</returns>
    public const string Attach = "attach";

    /// <summary>
    /// Unordered. Returns a URL for downloading a file, which is valid for one minute. A <c>GET</c> of it returns the
    /// content if, at that moment, the user is in the room and may read the message. A request with one <c>Range</c>
    /// gets 206, also if it has the <c>ETag</c> in <c>If-Range</c>. Several ranges, or a malformed one, get the whole
    /// file. <c>HEAD</c> returns the headers alone, and a matching <c>If-None-Match</c> gets 304.
    /// </summary>
    /// <value>A chat room, and <c>file</c> (the id of an attachment).</value>
    /// <returns><c>url</c>.</returns>
    public const string File = "file";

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
    public const string History = "history";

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
    public const string Search = "search";

    /// <summary>
    /// Query: who has replied to some messages. A message that has expired, or that the user may not read, is left out.
    /// </summary>
    /// <value>A chat room, and <c>seqs</c> (1 to 50 messages).</value>
    /// <returns>
    /// <c>threads</c>, each with the message's <c>seq</c> and <c>user</c>, and its <c>writers</c>. A writer has
    /// <c>user</c>, <c>first</c> (their first reply) and <c>seqs</c> (their replies that are not deleted). A thread has
    /// <c>partial</c> if it may have more replies, as it does beyond 1,000.
    /// </returns>
    public const string Threads = "threads";

    /// <summary>Query: the answers that assistants have not finished, or have given up.</summary>
    /// <value>A chat room, and <c>seqs</c> (1 to 10 questions).</value>
    /// <returns>
    /// <c>answers</c>, each with the question's <c>seq</c>, the assistant as <c>user</c>, and <c>state</c>:
    /// <c>queued</c> (also while it is being written), <c>failed</c> or <c>cancelled</c>.
    /// </returns>
    public const string Answers = "answers";

    /// <summary>Query: who has sent the user's open invitation to a room.</summary>
    /// <value>A chat room.</value>
    /// <returns><c>inviter</c>, which is empty if there is no invitation, or if its item has expired.</returns>
    public const string Inviter = "inviter";

    /// <summary>Query: the read and unread messages that mention the user, newest first.</summary>
    /// <value><c>limit</c> (1 to 100); optional <c>before</c>.</value>
    /// <returns><c>found</c> and <c>before</c>, as for <c>search</c>.</returns>
    public const string Mentions = "mentions";

    /// <summary>
    /// Query: the user's memberships and then their invitations, up to 1,000 in a reply. Repeated queries are delayed,
    /// so query only after a change or a reconnect. To refresh a list, send a fingerprint of each entry in
    /// <c>known</c>. The reply then has only the new and changed entries. Together with <c>same</c> they are the
    /// complete page, so drop all other entries, and sort by <c>at</c>. To compute a fingerprint, join these values
    /// with line feeds: the name of the field that addresses the room, its value, <c>title</c>, <c>type</c>,
    /// <c>role</c>, <c>since</c>, <c>head</c>, <c>read</c>, <c>unread</c>, <c>mentions</c> and <c>at</c>. An absent
    /// text is empty, and an absent number is <c>0</c>. Those that are present follow: <c>notify</c>,
    /// <c>mutedUntil</c>, and the <c>seq</c>, <c>text</c> and number of files of <c>last</c>. Hash the UTF-8 bytes with
    /// 64-bit FNV-1a, and write the result in hexadecimal. For example,
    /// <c>{"room":"raku","role":"member","since":12,"head":530,"read":500,"unread":21,"at":1641305640000}</c> gives
    /// <c>befa0984c183988a</c>.
    /// </summary>
    /// <value>
    /// Optional <c>after</c>, <c>"withLast":true</c> and <c>known</c>. The server compares the first 1,000
    /// fingerprints, and ignores those that match no entry.
    /// </value>
    /// <returns>
    /// <c>rooms</c>; <c>after</c>, to send back for the next page, if there are more; with <c>known</c> also
    /// <c>same</c>, the indexes (from 0) of the known entries that are still current. An entry names its room, and has
    /// <c>role</c>, <c>since</c> (the <c>seq</c> of the user's join), <c>head</c>, <c>read</c> (the read position),
    /// <c>at</c> (the time of the last activity) and <c>unread</c> (the number of messages after <c>read</c>, without
    /// the user's own and deleted ones). Where they apply, it has <c>title</c>, <c>type</c>, <c>"invited":true</c>,
    /// <c>mentions</c> (the number of unread messages that mention the user), <c>notify</c> and <c>mutedUntil</c> (see
    /// <c>notify</c>), and with <c>withLast</c> the last message's item as <c>last</c>. Both counts are as of the item
    /// <c>head</c>, and exact however long the user was away, unless a background task is more than 50,000 events
    /// behind. The query then examines the unprocessed events for at most 2 s for each count, so <c>unread</c> can be
    /// too high, and <c>mentions</c> too low.
    /// </returns>
    public const string Rooms = "rooms";

    /// <summary>
    /// Unordered. Advances the user's read position, which never moves back. Send it at most once in 2 s for a room,
    /// and at once when the user switches to another room or view. The <c>ok</c> comes when the position is stored. A
    /// busy node collects positions for up to 200 ms, so do not wait for the <c>ok</c> before you send the next
    /// command. A position that the node has received is also stored if the connection closes first, or if the node
    /// shuts down gracefully.
    /// </summary>
    /// <value>A room, and <c>seq</c>.</value>
    public const string Read = "read";

    /// <summary>
    /// Query: how far the members have read. After its first such query, a connection gets frames such as
    /// <c>{"op":"receipt","room":"raku","user":"ann","read":7}</c> from the rooms from which it gets <c>typing</c>.
    /// </summary>
    /// <value>A chat room.</value>
    /// <returns><c>receipts</c>, each with <c>user</c> and <c>read</c>.</returns>
    public const string Receipts = "receipts";

    /// <summary>Unordered. Chooses which of the room's messages cause notices, or mutes the room.</summary>
    /// <value>
    /// A chat room, and <c>level</c> (<c>all</c>, <c>mentions</c>, <c>none</c> or <c>default</c>), <c>until</c> (the
    /// end of a mute as Unix time in ms; 0 ends it now), or both.
    /// </value>
    public const string Notify = "notify";

    /// <summary>
    /// Unordered. Reports a message or another member to the moderators. Repeating an open report with the same reason
    /// returns its id, unless the message has been edited since.
    /// </summary>
    /// <value>
    /// A chat room, either <c>seq</c> or <c>whom</c> (a user's id), and <c>reason</c> (1 to 1,000 characters).
    /// </value>
    /// <returns><c>report</c>, its id.</returns>
    public const string Report = "report";

    /// <summary>Query: the open reports that the user may decide, the newest first.</summary>
    /// <value><c>limit</c> (1 to 100). Optional: a chat room, and <c>before</c>.</value>
    /// <returns>
    /// <c>open</c> (their number), <c>admin</c>, <c>before</c> for the next page, and <c>reports</c>. Each has
    /// <c>report</c>, <c>at</c>, its room (<c>users</c> for a conversation), <c>title</c>, <c>user</c>,
    /// <c>reporter</c>, <c>reason</c>, the copy of a message as <c>item</c>, and <c>gone</c> if that was deleted.
    /// </returns>
    public const string Reports = "reports";

    /// <summary>Unordered. Decides an open report, and dismisses it if no flag is set.</summary>
    /// <value>
    /// <c>report</c>. Optional: the flags <c>delete</c>, <c>ban</c> and <c>remove</c>, a removal's <c>since</c> and
    /// <c>until</c> (Unix time in ms), and the <c>reason</c> that the reported user is told.
    /// </value>
    public const string Decide = "decide";

    /// <summary>Query: the newest 50 decisions of the user's reports, and against the user.</summary>
    /// <returns>
    /// <c>decisions</c>, each with <c>at</c>, its room, <c>title</c> and <c>user</c>. That of an own report has
    /// <c>report</c> and <c>upheld</c>. One against the user has the fields of <c>decide</c> except <c>report</c>, and
    /// the beginning of a deleted message as <c>item</c>.
    /// </returns>
    public const string Decisions = "decisions";

    /// <summary>
    /// Unordered. Sends <c>{"op":"typing","room":"raku","user":"ann"}</c> to the room's subscribers. Repeat it every 5
    /// s while the user types.
    /// </summary>
    /// <value>A chat room.</value>
    public const string Typing = "typing";

    /// <summary>
    /// Unordered. From now on, this connection gets <c>typing</c> frames only from that room, or from no room. With
    /// <c>allRooms</c>, and until it sends <c>focus</c>, it gets them from all its rooms.
    /// </summary>
    /// <value>A room, or none; optional <c>"allRooms":true</c>.</value>
    public const string Focus = "focus";

    /// <summary>Query for members and admins: describes a room.</summary>
    /// <value>A chat room.</value>
    /// <returns>
    /// <c>title</c>, <c>topic</c>, <c>type</c>, <c>members</c> (their number) and <c>head</c>; <c>data</c> if there is
    /// any. It has <c>"admin":true</c> if the user is an admin of the room; a client should then offer an owner's
    /// actions, whatever the user's role is.
    /// </returns>
    public const string Info = "info";

    /// <summary>Query for members and admins: the members, sorted by user id.</summary>
    /// <value>
    /// A room, and <c>limit</c> (1 to 500); optional <c>behind</c> (the last user id of the previous page), and
    /// <c>"invited":true</c> to list invited users instead. A moderator lists the banned ones with
    /// <c>"banned":true</c>.
    /// </value>
    /// <returns><c>members</c>, each with <c>user</c> and <c>role</c>.</returns>
    public const string Members = "members";

    /// <summary>Query: the public rooms. Fails with <c>NotAllowed</c> unless the server lists them.</summary>
    /// <value><c>limit</c> (1 to 100); optional <c>text</c>, and <c>behind</c> (where to continue).</value>
    /// <returns>
    /// <c>listed</c>, with <c>room</c> and the fields of <c>info</c> for each; <c>behind</c>, to send back for the next
    /// page, if there are more.
    /// </returns>
    public const string Directory = "directory";

    /// <summary>
    /// Performs an action: it invites, removes or bans a user, or changes a role or the room. Chat rooms and
    /// conferences have different actions, and a direct conversation has none.
    /// </summary>
    /// <value>
    /// A room, and <c>act</c> (the action); depending on the action, <c>whom</c> (the user that it concerns),
    /// <c>text</c> or <c>media</c>. In a conference, <c>whom</c> is the caller by default.
    /// </value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public const string Do = "do";

    /// <summary>
    /// Replaces a room's type and data; an absent field is cleared. Allowed for moderators, owners and both users of a
    /// direct conversation.
    /// </summary>
    /// <value>A chat room; optional <c>type</c> and <c>data</c>.</value>
    /// <returns><c>seq</c>.</returns>
    public const string SetData = "setData";

    /// <summary>
    /// Deletes a public or private room. Allowed for owners and admins, if <c>Cluster:Inbox:ClientsDeleteRooms</c> is
    /// true.
    /// </summary>
    /// <value>A chat room.</value>
    /// <returns><c>seq</c>.</returns>
    public const string DeleteRoom = "deleteRoom";

    /// <summary>
    /// Blocks the other user of a conversation, and both see a <c>blocked</c> item. The blocked user's messages, edits,
    /// reactions, pins and data there are rejected with <c>Blocked</c>, and their <c>typing</c> is dropped. They may
    /// still delete a message, remove a reaction or block in return, which neither shows a hidden conversation again
    /// nor changes its <c>at</c>. They also get <c>Blocked</c> for inviting the blocker, or for making the blocker a
    /// host of a conference in which the blocker is not present. Their earlier invitations are left out of the
    /// blocker's <c>rooms</c> until the block ends or another user invites the blocker. If retention has deleted an
    /// invitation's item, the inviter is unknown, and it is left out while any blocked user is a member of that room.
    /// Messages and <c>typing</c> in other rooms are still delivered.
    /// </summary>
    /// <value>A <c>direct</c> conversation; <c>"off":true</c> to unblock.</value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public const string Block = "block";

    /// <summary>Query: the users whom this user has blocked, up to 1,000.</summary>
    /// <returns><c>blocked</c>.</returns>
    public const string Blocked = "blocked";

    /// <summary>
    /// Query: describes these users, or searches the application's user directory. It leaves out users of whom nothing
    /// is known. The server tracks at least the last 1,000 users that a connection has asked about by id, and sends
    /// <c>{"op":"profiles","users":["u17"]}</c> when their profiles change. It sends that at most once a second, and
    /// names a user only once until the client asks about that user again. Guests of conferences do not get that frame.
    /// </summary>
    /// <value><c>users</c> (1 to 500), or <c>text</c> and <c>limit</c> (1 to 50).</value>
    /// <returns>
    /// <c>profiles</c>; possibly <c>unknown</c>, the names that the user directory does not know. A profile has
    /// <c>user</c>, <c>displayName</c> and an optional <c>avatarUrl</c>. <c>"locked":true</c> means that the user
    /// cannot sign in, though messages to them are accepted. <c>"bot":true</c> means that the user is a program.
    /// <c>"ambiguous":true</c> means that another user's name looks the same, so show the id beside the name, and
    /// mention the user by id. <c>"noAccount":true</c> means that the directory does not know the id, and
    /// <c>successor</c> is the id that a later import has given to that person.
    /// </returns>
    public const string Users = "users";

    /// <summary>Query: which of these users are connected to any node.</summary>
    /// <value><c>users</c> (1 to 500).</value>
    /// <returns><c>online</c>; possibly <c>unknown</c>, as for <c>users</c>.</returns>
    public const string Presence = "presence";

    /// <summary>
    /// Unordered. Replaces this connection's presence subscription. The server then sends the frame <c>presence</c>
    /// with all watched users, and from then on with those whose presence changes. Its list <c>people</c> has entries
    /// such as <c>{"user":"bob","online":true,"show":"busy","text":"writing"}</c> and
    /// <c>{"user":"eve","online":false,"seen":1641305640000}</c>. <c>seen</c> is when the user's last connection
    /// closed, or when they became invisible. A user who switches nodes or reconnects within 3 s stays online. If a
    /// node with more than 6,000 connections fails, reconnecting takes longer than that, and some users briefly appear
    /// offline. Some users of a failed node who do not return keep their previous <c>seen</c>, or have none, because
    /// only that node knew of their connections.
    /// </summary>
    /// <value><c>users</c> (up to 1,000).</value>
    /// <returns>Possibly <c>unknown</c>, as for <c>users</c>.</returns>
    public const string Watch = "watch";

    /// <summary>
    /// Unordered. Sets the user's status on all devices until it is changed. With <c>keepShow</c>, only the text
    /// changes, and with <c>keepText</c> only the availability.
    /// </summary>
    /// <value>
    /// <c>show</c> (<c>available</c>, <c>away</c>, <c>busy</c>, <c>doNotDisturb</c> or <c>invisible</c>); optional
    /// <c>text</c> (up to 100 characters), <c>"keepShow":true</c> and <c>"keepText":true</c>.
    /// </value>
    public const string Status = "status";

    /// <summary>
    /// Unordered. Replaces the connection's sign-in with a new access token. The server then asks the application's
    /// policy again, and ends the streams of the rooms that the new sign-in may not read. It fails with <c>NoUser</c>
    /// if the token is not accepted, with <c>OtherUser</c> if it is another user's, and with <c>Unavailable</c> if it
    /// could not be checked. After such a failure, the connection stays open until the old sign-in expires. It need not
    /// be resent after a reconnect.
    /// </summary>
    /// <value><c>accessToken</c>.</value>
    /// <returns><c>expiresInMs</c>, unless there is no expiry.</returns>
    public const string Renew = "renew";

    /// <summary>Unordered. The gateway replies at once.</summary>
    public const string Ping = "ping";

    /// <summary>
    /// Creates a conference with the user as host, without joining it. If the conference exists, the command fails with
    /// <c>RoomExists</c>. But if it has ended and the user is a host, the command begins a new meeting.
    /// </summary>
    /// <value>
    /// A conference; optional <c>starts</c> (Unix time in ms), <c>expected</c> (the expected number of participants),
    /// <c>peopleMax</c> (1 to 1,000), <c>lobby</c> (true by default), <c>webinar</c> and <c>media</c> (the kinds
    /// allowed).
    /// </value>
    /// <returns><c>seq</c>.</returns>
    public const string Schedule = "schedule";

    /// <summary>
    /// Moves the start, which adds a <c>scheduled</c> item. Allowed for hosts. Without <c>starts</c>, the conference
    /// opens at once.
    /// </summary>
    /// <value>A conference; optional <c>starts</c>.</value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public const string Reschedule = "reschedule";

    /// <summary>Query for participants and hosts: a conference's settings and participants.</summary>
    /// <value>A conference.</value>
    /// <returns><c>head</c>, <c>state</c>, and <c>iceServers</c> in the format of <c>RTCConfiguration</c>.</returns>
    public const string State = "state";

    /// <summary>
    /// Query for hosts: makes a guest link. Fails with <c>NoGuests</c> unless the server allows guests.
    /// </summary>
    /// <value>A conference; optional <c>until</c> (Unix time in ms).</value>
    /// <returns><c>token</c> and <c>until</c>.</returns>
    public const string GuestLink = "guestLink";

    /// <summary>
    /// Unordered. Starts sending media. A camera may have two simulcast encodings, the large one first. An offer from a
    /// new <c>RTCPeerConnection</c> replaces the previous connection.
    /// </summary>
    /// <value>
    /// A conference, <c>sdp</c> (an offer), and <c>kinds</c> (a list with <c>audio</c>, <c>camera</c> or <c>screen</c>
    /// for each media section of the offer).
    /// </value>
    /// <returns><c>sdp</c>, the answer.</returns>
    public const string Publish = "publish";

    /// <summary>Unordered. Starts receiving those of the wanted media streams that are being sent.</summary>
    /// <value>
    /// A conference, and <c>streams</c>: the full list of wanted streams, each like
    /// <c>{"user":"bob","kind":"camera"}</c>, with up to 9 video streams. In an entry, <c>"small":true</c> asks for the
    /// small picture of a camera.
    /// </value>
    /// <returns>
    /// <c>sdp</c> is an offer, and is absent if nothing changes. <c>new</c> says that the offer is for a new
    /// connection. <c>sections</c> has the <c>mid</c>, <c>user</c> and <c>kind</c> of each media section.
    /// </returns>
    public const string Subscribe = "subscribe";

    /// <summary>Unordered. Answers the offer that <c>subscribe</c> returned.</summary>
    /// <value>A conference, and <c>sdp</c>.</value>
    public const string Answer = "answer";

    /// <summary>Unordered. Adds ICE candidates to the sending or receiving connection.</summary>
    /// <value>
    /// A conference, <c>way</c> (<c>send</c> or <c>receive</c>), and <c>candidates</c> (up to 20 strings, each the
    /// <c>candidate</c> property of an <c>RTCIceCandidate</c>).
    /// </value>
    public const string Candidates = "candidates";

    /// <summary>Unordered. Stops sending media.</summary>
    /// <value>A conference.</value>
    public const string Stop = "stop";

    /// <summary>
    /// Sends a command to an entity, whose rules accept or reject it. It has no <c>prev</c>. If it is resent with the
    /// same id, it takes effect at most once. Retry it without resending later commands. While it is unanswered, send
    /// at most 255 later ones to that entity. Never resend it under a new client id, where it could take effect twice.
    /// </summary>
    /// <value>
    /// <c>kind</c>, <c>entity</c> (its id), and <c>name</c> (the command's); optional <c>data</c>, which is <c>{}</c>
    /// if absent.
    /// </value>
    /// <returns><c>seq</c> of the command's last event or, if it caused none, of the entity's newest event.</returns>
    public const string EntityCommand = "entityCommand";

    /// <summary>Query: an entity's state.</summary>
    /// <value><c>kind</c> and <c>entity</c>.</value>
    /// <returns><c>data</c> (the state) and <c>seq</c>.</returns>
    public const string EntityState = "entityState";

    /// <summary>
    /// Unordered. Opens a stream of an entity's events, whose frames have this command's <c>id</c>. Events come after
    /// the <c>ok</c>, without gaps. The stream ends with the connection, so send <c>follow</c> again after a reconnect.
    /// The database was rolled back if the <c>ok</c> has a lower <c>after</c> than the client sent, or if an event's
    /// <c>seq</c> is not above the client's cursor. The client then discards the events that it had received after that
    /// <c>after</c>, or from that <c>seq</c> on.
    /// </summary>
    /// <value>
    /// <c>kind</c>, <c>entity</c>, and <c>after</c> (the last <c>seq</c> that the client has, or 0); optional
    /// <c>at</c>, the time of that event.
    /// </value>
    /// <returns>
    /// <c>after</c>, the <c>seq</c> after which the stream begins, and possibly that event's <c>at</c>.
    /// </returns>
    public const string Follow = "follow";

    /// <summary>Unordered. Ends a stream of an entity's events, if it exists.</summary>
    /// <value><c>stream</c>, the id of the <c>follow</c> that opened it.</value>
    public const string Unfollow = "unfollow";
}
