using System.Text.Json;

namespace ActorCluster.Client;

// What takes effect once, in the order of the calls.
public sealed partial class ClusterClient
{
    private const int ListMax = 500;

    /// <summary>Creates a room with the user as its owner, and subscribes to it.</summary>
    /// <param name="room">Its name.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the creation.</returns>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.RoomExists"/>; nothing took effect, as a rule.</exception>
    /// <exception cref="ClientResetException">The outcome is unknown.</exception>
    public Task<long> CreateAsync(string room, CancellationToken cancel = default) =>
        SeqAsync(CommandKind.Create, room, default, cancel);

    /// <inheritdoc cref="CreateAsync(string, CancellationToken)" path="/*[not(self::param)]" />
    /// <param name="room">Its name.</param>
    /// <param name="title">What it is shown as, at most 100 characters; null for none.</param>
    /// <param name="topic">What it is about, at most 1,000 characters; null for none.</param>
    /// <param name="cancel">Stops only the wait.</param>
    public Task<long> CreateAsync(string room, string? title, string? topic, CancellationToken cancel = default) =>
        SeqAsync(CommandKind.Create, room, new() { Title = title, Topic = topic }, cancel);

    /// <summary>Creates a room with the application's type and data, with the user as its owner, and subscribes to it.</summary>
    /// <param name="room">Its name.</param>
    /// <param name="type">At most 64 characters; null for none.</param>
    /// <param name="data">Any JSON value but JSON's null, of at most 8,192 bytes and 16 levels; null for none.</param>
    /// <param name="title">At most 100 characters; null for none.</param>
    /// <param name="topic">At most 1,000 characters; null for none.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="CreateAsync(string, CancellationToken)" path="/returns|/exception" />
    public Task<long> CreateWithDataAsync(
        string room,
        string? type,
        JsonElement? data,
        string? title = null,
        string? topic = null,
        CancellationToken cancel = default
    ) =>
        SeqAsync(
            CommandKind.Create,
            room,
            new()
            {
                Title = title,
                Topic = topic,
                Type = type,
                Data = data,
            },
            cancel
        );

    /// <summary>Replaces a room's type and data. Moderators and owners may, and in a direct conversation both users.</summary>
    /// <param name="room">A chat room.</param>
    /// <param name="type">At most 64 characters; null clears it.</param>
    /// <param name="data">Any JSON value but JSON's null, of at most 8,192 bytes and 16 levels; null clears it.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the change.</returns>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.DataTooLarge"/>.</exception>
    /// <exception cref="ClientResetException">The outcome is unknown; a retry is safe.</exception>
    public Task<long> SetDataAsync(string room, string? type, JsonElement? data, CancellationToken cancel = default) =>
        SeqAsync(CommandKind.SetData, room, new() { Type = type, Data = data }, cancel);

    /// <summary>
    /// Makes the user a member of a room and subscribes to it, starting at the user's first join. A public room that does not
    /// exist is created. Joining again is harmless, but a restarted program then receives everything since that first join;
    /// <see cref="JoinNewestAsync"/> avoids this.
    /// </summary>
    /// <param name="room">The room.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The user's join. Items after it may be raised before the returned task has completed.</returns>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotInvited"/>; nothing took effect, as a rule.</exception>
    /// <exception cref="ClientResetException">The outcome is unknown; joining again is safe.</exception>
    public Task<Joined> JoinAsync(string room, CancellationToken cancel = default) =>
        FindAsync<Joined>(CommandKind.Join, Named(room), default, cancel);

    /// <summary>Works like <see cref="JoinAsync"/>, but the stream begins with the room's most recent items.</summary>
    /// <param name="room">The room.</param>
    /// <param name="newest">
    /// The maximum number of earlier items, 0 to 500. Use 0 if you show many rooms and read the history of one.
    /// </param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The user's join, and where the stream begins.</returns>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotInvited"/>; nothing took effect, as a rule.</exception>
    /// <exception cref="ClientResetException">The outcome is unknown; joining again is safe.</exception>
    public Task<Joined> JoinNewestAsync(string room, int newest, CancellationToken cancel = default)
    {
        if (newest is < 0 or > ListMax)
            throw new ArgumentOutOfRangeException(nameof(newest), newest, $"Give 0 to {ListMax} items.");
        return FindAsync<Joined>(CommandKind.Join, Named(room), new() { Newest = newest }, cancel);
    }

    /// <summary>Ends the user's membership and forgets the room; also fine if the user is no member.</summary>
    /// <param name="room">The room.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the leave.</returns>
    /// <exception cref="CommandRefusedException">Nothing took effect, as a rule.</exception>
    /// <exception cref="ClientResetException">The outcome is unknown; leaving again is safe.</exception>
    public Task<long> LeaveAsync(string room, CancellationToken cancel = default) =>
        SeqAsync(CommandKind.Leave, room, default, cancel);

    /// <summary>Sends a message to a room that the user has joined.</summary>
    /// <param name="room">The room.</param>
    /// <param name="text">0 to 8,000 characters.</param>
    /// <param name="cancel">Stops the waiting only: the message may still be said.</param>
    /// <returns>The sequence number of the message, once it is on stable storage. It comes in the stream as well.</returns>
    /// <exception cref="ArgumentException">
    /// The text holds half of a surrogate pair, or is longer than a frame may be. Nothing was sent.
    /// </exception>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotInRoom"/>; nothing took effect, as a rule.</exception>
    /// <exception cref="ClientResetException">Whether it was said is unknown: look before saying it again.</exception>
    public Task<long> SayAsync(string room, string text, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(text);
        return SeqAsync(CommandKind.Say, room, new() { Text = text }, cancel);
    }

    /// <summary>As <see cref="SayAsync(string, string, CancellationToken)" />, in answer to a message.</summary>
    /// <param name="room">The room.</param>
    /// <param name="reply">The sequence number of the message that is answered.</param>
    /// <param name="text">0 to 8,000 characters.</param>
    /// <param name="cancel">Stops the waiting only: the message may still be said.</param>
    /// <returns>The sequence number of the new message.</returns>
    /// <exception cref="CommandRefusedException">
    /// Such as <see cref="ErrorCodes.NoSuchMessage"/>; nothing took effect, as a rule.
    /// </exception>
    /// <exception cref="ClientResetException">Whether it was said is unknown: look before saying it again.</exception>
    public Task<long> ReplyAsync(string room, long reply, string text, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(text);
        return SeqAsync(CommandKind.Say, room, new() { Text = text, Reply = From(1, reply) }, cancel);
    }

    /// <summary>Sends a message with the application's type and data.</summary>
    /// <param name="room">The room.</param>
    /// <param name="text">0 to 8,000 characters, for clients that do not know the type.</param>
    /// <param name="type">At most 64 characters; null for none.</param>
    /// <param name="data">Any JSON value but JSON's null, of at most 8,192 bytes and 16 levels; null for none.</param>
    /// <param name="reply">The sequence number of the message that is answered; 0 for none.</param>
    /// <param name="files">At most 10, which <see cref="AttachAsync"/> gave for this room; null for none.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="SayAsync(string, string, CancellationToken)" path="/returns|/exception" />
    public Task<long> SayWithDataAsync(
        string room,
        string text,
        string? type,
        JsonElement? data,
        long reply = 0,
        IReadOnlyCollection<RoomFile>? files = null,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(text);
        var fields = new CommandFields
        {
            Text = text,
            Type = type,
            Data = data,
            Reply = reply > 0 ? reply : null,
            Files = files is { Count: > 0 } ? [.. files.Select(file => file.Id)] : null,
        };
        return SeqAsync(CommandKind.Say, room, fields, cancel);
    }

    /// <summary>Replaces the text and the data of one of the user's messages. <see cref="EditAsync"/> keeps the data.</summary>
    /// <param name="room">The room.</param>
    /// <param name="seq">The sequence number of the message.</param>
    /// <param name="text">0 to 8,000 characters.</param>
    /// <param name="data">Any JSON value but null, of at most 8,192 bytes and 16 levels.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="EditAsync" path="/returns|/exception" />
    public Task<long> EditWithDataAsync(
        string room,
        long seq,
        string text,
        JsonElement data,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(text);
        return SeqAsync(
            CommandKind.Edit,
            room,
            new()
            {
                Seq = From(1, seq),
                Text = text,
                Data = data,
            },
            cancel
        );
    }

    /// <summary>Replaces the text of one of the user's messages, in earlier history pages too.</summary>
    /// <param name="room">The room.</param>
    /// <param name="seq">The sequence number of the message.</param>
    /// <param name="text">0 to 8,000 characters.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the change.</returns>
    /// <exception cref="CommandRefusedException">
    /// Such as <see cref="ErrorCodes.NoSuchMessage"/>; nothing took effect, as a rule.
    /// </exception>
    /// <exception cref="ClientResetException">The outcome is unknown; doing it again is safe.</exception>
    public Task<long> EditAsync(string room, long seq, string text, CancellationToken cancel = default)
    {
        ArgumentNullException.ThrowIfNull(text);
        return SeqAsync(CommandKind.Edit, room, new() { Seq = From(1, seq), Text = text }, cancel);
    }

    /// <summary>
    /// Deletes the text of a message, in the database too. Users can delete their own messages, and moderators any message.
    /// </summary>
    /// <param name="room">The room.</param>
    /// <param name="seq">The sequence number of the message.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the change.</returns>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotAllowed"/>; nothing took effect, as a rule.</exception>
    /// <exception cref="ClientResetException">The outcome is unknown; doing it again is safe.</exception>
    public Task<long> DeleteAsync(string room, long seq, CancellationToken cancel = default) =>
        SeqAsync(CommandKind.Delete, room, new() { Seq = From(1, seq) }, cancel);

    /// <summary>Adds or removes an emoji reaction to a message.</summary>
    /// <param name="room">The room.</param>
    /// <param name="seq">The sequence number of the message.</param>
    /// <param name="emoji">At most 16 characters.</param>
    /// <param name="off">Takes it back.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence number of the change, 0 where it was so already.</returns>
    /// <exception cref="CommandRefusedException">
    /// Such as <see cref="ErrorCodes.NoSuchMessage"/>; nothing took effect, as a rule.
    /// </exception>
    /// <exception cref="ClientResetException">The outcome is unknown; doing it again is safe.</exception>
    public Task<long> ReactAsync(
        string room,
        long seq,
        string emoji,
        bool off = false,
        CancellationToken cancel = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(emoji);
        return SeqAsync(
            CommandKind.React,
            room,
            new()
            {
                Seq = From(1, seq),
                Text = emoji,
                Off = off,
            },
            cancel
        );
    }

    /// <summary>
    /// Pins a message. Moderators and owners may, and in a direct conversation both users. A room keeps its 50 newest pins.
    /// </summary>
    /// <returns>The sequence number of the change; 0 if nothing changed.</returns>
    /// <exception cref="CommandRefusedException">
    /// Such as <see cref="ErrorCodes.NotAllowed"/> or <see cref="ErrorCodes.NotSupported"/>.
    /// </exception>
    /// <exception cref="ClientResetException">The outcome is unknown; a retry is safe.</exception>
    public Task<long> PinMessageAsync(string room, long seq, CancellationToken cancel = default) =>
        SeqAsync(CommandKind.Pin, room, new() { Seq = From(1, seq) }, cancel);

    /// <summary>Ends an open message with its text so far: the user's own, a reply to theirs, or as a moderator any.</summary>
    /// <inheritdoc cref="PinMessageAsync" path="/*[not(self::summary)]" />
    public Task<long> StopMessageAsync(string room, long seq, CancellationToken cancel = default) =>
        SeqAsync(CommandKind.StopMessage, room, new() { Seq = From(1, seq) }, cancel);

    /// <summary>Keeps another user from writing to this one directly and from inviting them, or ends that.</summary>
    /// <returns>The sequence number of the change in their conversation, or 0 if nothing changed.</returns>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.UnknownUser"/>.</exception>
    public Task<long> BlockAsync(string user, bool isOff = false, CancellationToken cancel = default) =>
        SeqAsync(CommandKind.Block, RoomAddress.Direct(user), new() { Off = isOff }, cancel);

    /// <summary>Unpins a message.</summary>
    /// <inheritdoc cref="PinMessageAsync" path="/*[not(self::summary)]" />
    public Task<long> UnpinMessageAsync(string room, long seq, CancellationToken cancel = default) =>
        SeqAsync(CommandKind.Unpin, room, new() { Seq = From(1, seq) }, cancel);

    /// <summary>Changes a room, or a user's rights in it.</summary>
    /// <param name="room">The room.</param>
    /// <param name="act">Such as <c>invite</c>, <c>ban</c> or <c>title</c> (docs/client-protocol.md, "Permissions").</param>
    /// <param name="whom">To whom; null where it concerns the room.</param>
    /// <param name="text">The new title or topic; null in all other acts.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <returns>The sequence of it, 0 where it was so already.</returns>
    /// <exception cref="CommandRefusedException">Such as <see cref="ErrorCodes.NotAllowed"/>; nothing took effect, as a rule.</exception>
    /// <exception cref="ClientResetException">The outcome is unknown; doing it again is safe.</exception>
    public Task<long> DoAsync(
        string room,
        string act,
        string? whom = null,
        string? text = null,
        CancellationToken cancel = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(act);
        return SeqAsync(
            CommandKind.Do,
            room,
            new()
            {
                Act = act,
                Whom = whom,
                Text = text,
            },
            cancel
        );
    }

    private async Task<long> SeqAsync(CommandKind kind, string room, CommandFields fields, CancellationToken cancel) =>
        (await RunAsync(kind, Named(room), fields, cancel).ConfigureAwait(false)).Seq;

    private async Task<T> FindAsync<T>(CommandKind kind, string room, CommandFields fields, CancellationToken cancel) =>
        (T)(await RunAsync(kind, room, fields, cancel).ConfigureAwait(false)).Found!;

    private static string Named(string room)
    {
        ArgumentException.ThrowIfNullOrEmpty(room);
        return room;
    }

    private static long From(long least, long seq)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(seq, least);
        return seq;
    }
}
