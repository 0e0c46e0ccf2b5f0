using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Gateway;

[assembly: CommandSet(typeof(MessageCommands))]

namespace ActorCluster.Gateway;

/// <summary>The commands for writing and changing messages.</summary>
internal static class MessageCommands
{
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
    public static readonly CommandBinding Say = new RoomBinding(
        CommandNames.Say,
        AddressRequirement.Room,
        BindSay,
        frame => frame.Text is null && !frame.Fields.IsStreamed ? "a text, which may be empty" : null
    )
    {
        Fields =
        [
            Field.Text,
            Field.Parsed("reply"),
            Field.Parsed("answers"),
            Field.Parsed("files"),
            Field.Type,
            Field.Data,
            Field.Parsed("streamed", FieldKind.Flag),
        ],
        ForGuests = GuestAccess.InTheirConference,
        Routes = [new("POST /{kind}/{name}/messages", "send", "Posts a message") { Body = "NewMessage" }],
    };

    /// <summary>
    /// Replaces the text of the user's own message, and its data if that is given, in the history too.
    /// </summary>
    /// <value>A chat room, the <c>seq</c> of the message, and <c>text</c>; optional <c>data</c>.</value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public static readonly CommandBinding Edit = new RoomBinding(
        "edit",
        AddressRequirement.ChatRoom,
        (user, frame) => new EditCommand(user, frame.Fields.Seq, frame.Text!) { Data = frame.Fields.Data },
        RequireSeqAndText
    )
    {
        Fields = [Field.Seq, Field.Text with { IsRequired = true }, Field.Data],
        DescribeIgnored = (_, name, _) =>
            name == "files" ? "files would be ignored; an edit keeps the message's files." : null,
        Routes =
        [
            new("PATCH /{kind}/{name}/messages/{seq}", "edit", "Edits a message")
            {
                Description = "Without data, the message keeps its data.",
                Body = "Edit",
            },
        ],
    };

    /// <summary>
    /// Erases a message's text, type and data, in the database too. Users may delete their own messages, and moderators
    /// any.
    /// </summary>
    /// <value>A room, and the <c>seq</c> of the message.</value>
    /// <returns><c>seq</c> of the change.</returns>
    public static readonly CommandBinding Delete = new RoomBinding(
        "delete",
        AddressRequirement.Room,
        (user, frame) => new DeleteCommand(user, frame.Fields.Seq),
        CommandBindings.RequireSeq
    )
    {
        Fields = [Field.Seq],
        ForGuests = GuestAccess.InTheirConference,
        Routes = [new("DELETE /{kind}/{name}/messages/{seq}", "deleteMessage", "Deletes a message")],
    };

    /// <summary>Adds or removes a reaction.</summary>
    /// <value>
    /// A chat room, the <c>seq</c> of the message, and <c>text</c> (one emoji, of up to 16 characters);
    /// <c>"off":true</c> to remove it.
    /// </value>
    /// <returns><c>seq</c> of the change, or 0 if nothing changed.</returns>
    public static readonly CommandBinding React = new RoomBinding(
        "react",
        AddressRequirement.ChatRoom,
        (user, frame) => new ReactCommand(user, frame.Fields.Seq, frame.Text!, frame.Fields.IsOff),
        RequireSeqAndText
    )
    {
        Fields = [Field.Seq, Field.Text, Field.Off],
        Routes =
        [
            new("PUT /{kind}/{name}/messages/{seq}/reactions/{emoji}", "react", "Adds a reaction") { Off = false },
            new("DELETE /{kind}/{name}/messages/{seq}/reactions/{emoji}", "unreact", "Removes a reaction")
            {
                Off = true,
            },
        ],
    };

    /// <summary>
    /// Unordered. Adds text to the user's streamed message. Number the pieces from 1, and wait for each reply. Sending
    /// a piece twice is harmless.
    /// </summary>
    /// <value>
    /// A chat room, the <c>seq</c> of the message, and <c>piece</c> (the number of this piece, 1 to 100,000); optional
    /// <c>text</c>, and <c>"last":true</c> to end the message.
    /// </value>
    public static readonly CommandBinding Append = new UnorderedBinding<Nothing>(
        "append",
        AddressRequirement.ChatRoom,
        (room, frame) =>
            new AppendRequest(
                room!,
                frame.Fields.Seq,
                frame.Number("piece") ?? 0,
                frame.Text ?? "",
                frame.Flag("last")
            ),
        describeMissing: CommandBindings.RequireSeq
    )
    {
        Fields =
        [
            Field.Seq,
            Field.Number("piece") with
            {
                Description = "1 for the first, and then one more each time.",
                IsRequired = true,
            },
            Field.Text,
            Field.Flag("last") with
            {
                Description = "The message is complete with it.",
            },
        ],
        Routes =
        [
            new("POST /{kind}/{name}/messages/{seq}/pieces", "append", "Adds text to a streamed message")
            {
                Description = "A piece may be repeated.",
                Body = "Piece",
            },
        ],
    };

    /// <summary>Ends a streamed message with its text so far.</summary>
    /// <value>A chat room, and the <c>seq</c> of the message.</value>
    /// <returns><c>seq</c> of the change, or 0 if the message was not open.</returns>
    public static readonly CommandBinding StopMessage = new RoomBinding(
        "stopMessage",
        AddressRequirement.ChatRoom,
        (user, frame) => new EndStreamCommand(user, frame.Fields.Seq, StreamState.Stopped),
        CommandBindings.RequireSeq
    )
    {
        Fields = [Field.Seq],
        Routes =
        [
            new(
                "POST /{kind}/{name}/messages/{seq}/stop",
                "stopMessage",
                "Stops a streamed message, which keeps its text so far"
            ),
        ],
    };

    /// <summary>
    /// Unordered. Returns a URL for uploading a file, which is valid for one minute more than the upload may take. It
    /// works even before a direct conversation exists. The server strips the path, control characters and bidirectional
    /// marks from <c>name</c>. A name that is then empty, or longer than 255 characters, gets <c>BadCommand</c>.
    /// </summary>
    /// <value>
    /// A chat room, <c>name</c>, and <c>bytes</c> (the size, from 1 to <c>limits.fileBytes</c> of the welcome).
    /// </value>
    /// <returns><c>url</c>.</returns>
    public static readonly CommandBinding Attach = new(CommandNames.Attach, AddressRequirement.ChatRoom, frame =>
        frame.Fields.Bytes < 0 ? "bytes, the length of the file" : null
    )
    {
        Fields = [Field.Parsed("name"), Field.Parsed("bytes")],
        Routes =
        [
            new OwnRoute("POST /{kind}/{name}/files", "upload", "Uploads a file", ApiFiles.UploadAsync)
            {
                Description =
                    "The body is the file, with Content-Length. The user may attach it to one message within "
                    + "a day.",
                Parameters = ["filename"],
                Reply = "File",
            },
        ],
    };

    /// <summary>
    /// Unordered. Returns a URL for downloading a file, which is valid for one minute. A <c>GET</c> of it returns the
    /// content if, at that moment, the user is in the room and may read the message. A request with one <c>Range</c>
    /// gets 206, also if it has the <c>ETag</c> in <c>If-Range</c>. Several ranges, or a malformed one, get the whole
    /// file. <c>HEAD</c> returns the headers alone, and a matching <c>If-None-Match</c> gets 304.
    /// </summary>
    /// <value>A chat room, and <c>file</c> (the id of an attachment).</value>
    /// <returns><c>url</c>.</returns>
    public static readonly CommandBinding File = new(CommandNames.File, AddressRequirement.ChatRoom, frame =>
        RoomFile.IsId(frame.Fields.File) ? null : "the id of one file, as given in the message that carries it"
    )
    {
        Routes =
        [
            new OwnRoute(
                "GET /{kind}/{name}/files/{file}",
                "download",
                "Downloads a file, or one range of it",
                ApiFiles.DownloadAsync
            )
            {
                Description = "HEAD, If-Match and If-None-Match work too.",
                Parameters = ["range"],
            },
        ],
    };

    private static SayCommand BindSay(string user, ClientFrame.Command frame) =>
        new(user, frame.Text ?? "")
        {
            Reply = frame.Fields.Reply,
            Answers = frame.Fields.Answers,
            IsInRoom = frame.Fields.IsInRoom,
            Files = frame.Fields.Files,
            Thumbnails = frame.Fields.Thumbnails,
            Type = frame.Fields.Type,
            Data = frame.Fields.Data,
            IsStreamed = frame.Fields.IsStreamed,
        };

    private static string? RequireSeqAndText(ClientFrame.Command frame) =>
        frame.Fields.Seq == 0 || frame.Text is null ? "the seq of a message, and a text" : null;
}
